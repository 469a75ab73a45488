/** Random live screens agree with their runs: in counts, in causes, and in the caption's events. */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { toScenario } from '../../../../scenarios/shared/live/system.ts';
import {
  createDraw,
  drawParameters,
  playAtRandom,
  startLive,
  unwrap,
} from '../../../../scenarios/shared/live/testing/play.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { chooseLessons, chooseShare } from '../../../../sim-core/testing/depth.ts';
import { listDisagreements } from './testing/agreement.ts';
import { look, play, SYSTEMS } from './testing/watch.ts';

const SCREENS = 5;

/** Looks at a random variant at random times, between random actions. */
function checkScreens(scenario: Scenario, seed: number, isSystem: boolean): string[] {
  const draw = createDraw(seed);
  const { variants } = scenario.lesson;
  const variant = variants[draw(variants.length)].id;
  const parameters = isSystem ? drawParameters(scenario, draw) : {};
  const player = startLive(scenario, { seed, variant, parameters });
  const { pace, scriptEnds = 20 * pace } = player.setup;
  return range(SCREENS).flatMap((screen) => {
    if (isSystem || screen % 2 === 1) playAtRandom(player, draw, isSystem ? 3 : 1);
    unwrap(player.advance(1 + draw(Math.ceil(scriptEnds / 2))));
    return listDisagreements(player).map((text) => `${variant}, screen ${screen}: ${text}`);
  });
}

const RUNS = Object.keys(SYSTEMS).flatMap((id) =>
  chooseShare(`agreement of ${id}`, range(1, 25)).map((seed) => ({ id, seed })),
);

it.each(RUNS)('live $id agrees with its run, with seed $seed', ({ id, seed }) => {
  expect(checkScreens(toScenario(SYSTEMS[id]), seed, true)).toEqual([]);
});

const LESSONS = chooseLessons(SCENARIOS, ({ lesson }) => lesson.id).map((scenario) => ({
  id: scenario.lesson.id,
  scenario,
}));

it.each(LESSONS)('$id agrees with its run', ({ id, scenario }) => {
  expect(checkScreens(scenario, id.length, false)).toEqual([]);
});

it.each([
  ['pubsub/slow-subscriber', 'drop', 1],
  ['locks/readers-writer', 'none', 6],
  ['proxy/fast-worker', 'count', 3],
])('%s agrees with its run after its script', (id, variant, seed) => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id);
  const player = startLive(scenario, { variant, seed });
  unwrap(player.advance(player.setup.scriptEnds));
  expect(listDisagreements(player)).toEqual([]);
});

it.each(chooseShare('first elections', range(1, 65)))('opens on five logs with seed %i', (seed) => {
  const texts = look(play('raft', [], { seed })).arrows.flatMap(({ label }) => label?.text ?? []);
  expect(texts.findLast((text) => /on \d|\d\/\d/.test(text))).toMatch(/(?: on 5 of 5|: 5\/5)$/);
});
