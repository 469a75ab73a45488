/** Every lesson as a live run: its verdicts after Finish, and its derived settings. */
import { expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { isBound } from '../../../sim-core/kernel/run-world.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { run } from '../../../sim-core/run/run.ts';
import { withoutEdits } from '../../../sim-core/spec/spec.ts';
import { chooseLessons } from '../../../sim-core/testing/depth.ts';
import { SCENARIOS } from '../../all.ts';
import { createDraw, startLive, unwrap } from './testing/play.ts';

const LESSONS = chooseLessons(SCENARIOS, ({ lesson }) => lesson.id);
const find = (id) => SCENARIOS.find(({ lesson }) => lesson.id === id);
const summarise = ({ verdicts }) => verdicts.map(({ claim, outcome }) => `${claim} ${outcome}`);

test.each(LESSONS)('each variant of $lesson.id finishes as its ordinary run', (scenario) => {
  const draw = createDraw(scenario.lesson.seed);
  for (const { id: variant } of scenario.lesson.variants) {
    for (const seed of [scenario.lesson.seed, 1000 + draw(9000)]) {
      const player = startLive(scenario, { variant, seed });
      const ordinary = run(scenario, withoutEdits(player.spec));
      if (seed !== scenario.lesson.seed) unwrap(player.advance(draw(ordinary.ends + 1)));
      const finished = unwrap(player.finish());
      const name = `${variant}, seed ${seed}`;
      expect(summarise(finished), name).toEqual(summarise(ordinary));
      expect(finished.fingerprint, name).toBe(ordinary.fingerprint);
      const seconds = ordinary.ends / player.setup.pace;
      expect(seconds, name).toBeLessThanOrEqual(40);
      if (seed === scenario.lesson.seed) expect(seconds, name).toBeGreaterThan(3);
    }
  }
});

test.each(LESSONS)('$lesson.id goes live with an edit that is still to come', (scenario) => {
  const { spec, setup, view } = startLive(scenario);
  const edited = view.status.nodes
    .map(({ name }) => [{ do: 'fault', at: setup.scriptEnds >> 2, fault: crash(name) }])
    .map((interventions) => ({ ...withoutEdits(spec), interventions }))
    .filter((one) => prepareRun([scenario], one).ok);
  expect(edited).not.toEqual([]);
  for (const one of edited.slice(0, 3)) {
    const player = startLive(scenario, { ...one, ends: 0, open: true });
    expect(player.setup.pace).toBe(setup.pace);
    const finished = unwrap(player.finish());
    const ordinary = run(scenario, one);
    // The lab cuts off endless polling and leaves its claims unknown. Finish decides them.
    const isCut = isBound(ordinary.ended);
    const verdicts = ordinary.verdicts.filter(({ claim, outcome }) => {
      return !isCut || (outcome !== 'unknown' && claim !== 'run-is-bounded');
    });
    expect(summarise(finished)).toEqual(expect.arrayContaining(summarise({ verdicts })));
    if (ordinary.ended !== 'time') expect(finished.ends).toBe(ordinary.ends);
    if (!isCut) expect(finished.fingerprint).toBe(ordinary.fingerprint);
  }
});

test('a fault after a lesson’s end gets time to recover', () => {
  const player = startLive(find('raft/election'));
  const { scriptEnds } = player.setup;
  unwrap(player.advance(scriptEnds + ms(1)));
  unwrap(player.act('timeout S1'));
  expect(unwrap(player.finish()).ends).toBeGreaterThanOrEqual(2 * scriptEnds);
});

test('a link keeps the restart of a node that has exited by itself', () => {
  const scenario = find('kvs/broker-dies');
  const player = startLive(scenario, { variant: 'mid-commit', seed: 1 });
  const isDown = () => player.view.status.nodes.find(({ name }) => name === 'rank3').is === 'down';
  while (!isDown()) unwrap(player.advance(player.view.nextAt - player.view.ends));
  unwrap(player.act('restart rank3'));
  expect(unwrap(prepareRun([scenario], player.spec)).skipped).toEqual([]);
});

test('only the nodes that talk are wired', () => {
  const { wiring } = startLive(find('locks/lease')).setup;
  const pairs = wiring.map((pair) => pair.toSorted().join(' '));
  expect(pairs.toSorted()).toEqual(['A Redis', 'A file', 'B Redis', 'B file']);
});

test('only a lesson with long waits slows down for its messages', () => {
  const { pace, messagePace } = startLive(find('queries/run-it-again')).setup;
  expect(messagePace).toBeLessThan(pace / 10);
  expect(startLive(find('store/counter')).setup.messagePace).toBeUndefined();
});
