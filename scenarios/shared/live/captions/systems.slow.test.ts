/** Captions of random runs, with any size and bugs, are checked against an ordinary replay. */
import { expect, test } from 'vitest';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import type { Caption } from '../../../../sim-core/run/live/captions/caption.ts';
import { run } from '../../../../sim-core/run/run.ts';
import { byDepth } from '../../../../sim-core/testing/depth.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { SCENARIOS } from '../../../live-scenarios.ts';
import { createDraw, playAtRandom, repairAll, startLive, unwrap } from '../testing/play.ts';
import { flattenEvents, RunPast, type Statement } from '../testing/run-past.ts';
import { PRESENT, STATEMENTS } from '../testing/system-statements.ts';

const RUNS = byDepth(20, 300);
const ACTIONS = 14;

/** Starts with a part of a suggestion, because random actions seldom set up a race. */
function play(scenario: Scenario, seed: number) {
  const draw = createDraw(seed);
  const { variants, parameters } = scenario.lesson;
  const [{ least, most }] = parameters;
  const variant = variants[draw(2) * draw(variants.length)].id;
  const size = least + draw(most - least + 1);
  const player = startLive(scenario, { seed, variant, parameters: { size } });
  const { suggestions, pace } = player.setup;
  const history = new Map<number, Caption>();
  const shown: Caption[] = [];
  const look = (): void => {
    const { narration, ends } = player.view;
    for (const caption of narration.history) history.set(caption.id, caption);
    if (narration.current) shown.push({ ...narration.current, at: ends });
  };
  for (const { lines, takes } of suggestions[draw(suggestions.length)].steps.slice(0, draw(3))) {
    player.act(lines.join('; '));
    unwrap(player.advance(draw(2 * takes)));
  }
  playAtRandom(player, draw, ACTIONS, () => {
    look();
    return true;
  });
  if (draw(2) === 0) repairAll(player);
  for (let wait = 0; wait < 5; wait++) {
    unwrap(player.advance(4 * pace));
    look();
  }
  return { spec: player.spec, history: [...history.values()], shown };
}

test.each(Object.entries(STATEMENTS))('no caption of the live %s is false', (id, statements) => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === `live/${id}`);
  const used = new Set<RegExp>();
  const wrong: string[] = [];
  for (let seed = 1; seed <= RUNS; seed++) {
    const { spec, history, shown } = play(scenario, seed);
    const trace = openTrace(run(scenario, spec, { record: true }).trace);
    const events = flattenEvents(trace);
    const check = ({ at, text, reason }: Caption, all: readonly Statement[]): void => {
      const caption = `${text} ${reason}`;
      // Only the names of commands may have underscores.
      expect(caption.replaceAll(/get_update|compare_and_swap/g, '')).not.toMatch(
        /undefined|null|NaN|\[object|_|E[A-Z]{4}| -\d/,
      );
      if (reason === '') wrong.push(`seed ${seed} at ${at}: ${text} has no reason`);
      for (const [pattern, isTrue] of all) {
        const words = pattern.exec(caption)?.slice(1);
        if (!words) continue;
        used.add(pattern);
        if (!isTrue(new RunPast(trace, events, at), words))
          wrong.push(`seed ${seed} at ${at}: ${caption} ${pattern}`);
      }
    };
    for (const caption of history) check(caption, [...statements, ...PRESENT]);
    for (const caption of shown) check(caption, PRESENT);
  }
  expect(wrong).toEqual([]);
  // A reworded sentence must not escape its check.
  const unused = statements.filter(([pattern]) => !used.has(pattern));
  expect(unused.length).toBeLessThanOrEqual(byDepth(4, 1));
});
