/** Each margin is checked by experiment: the run is repeated with the first arrival delayed. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { SCENARIOS as LIVE } from '../../../scenarios/live-scenarios.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { formatMargin } from '../../../sim-core/base/time.ts';
import { runForDisplay, type RunPayload } from '../../../sim-core/run/display/display-run.ts';
import { run as simulate } from '../../../sim-core/run/run.ts';
import type { Intervention, RunSpec } from '../../../sim-core/spec/spec.ts';
import { openRun, type OpenRun } from '../run/open-run.ts';
import { truncateRun } from '../run/question-state.ts';
import { getFigure } from './figure.ts';
import { getFrames } from './frames/frames.ts';
import { openFrame } from './frames/open-frame.ts';
import { findRaceMargin } from './race-margin.ts';

const BY_ID = new Map([...SCENARIOS, ...LIVE].map((one) => [one.lesson.id, one]));
const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);

it.each([
  ['kvs/watch-chaining', 'chained', ['too early', 'too late']],
  ['kvs/watch-chaining', 'waitcreate', ['too late']],
  ['kvs/watch-chaining', 'touch-point', []],
  ['kvs/stale-follower', 'plain-get', ['too early']],
  ['kvs/out-of-order-lookups', 'by-arrival', ['too early']],
  ['store/put-versus-update', 'both-update', ['too late']],
  ['store/put-versus-update', 'a-put-b-update', ['later', 'too late']],
  ['store/put-versus-update', 'compare-and-swap', ['later']],
  ['store/last-seat', 'put-per-seat', ['later']],
  ['store/split-ring', 'quorum', []],
])('in %s %s, only a delay beyond the margin changes the verdict', (id, variant, kinds) => {
  const found = SEEDS.flatMap((seed) => {
    const run = openRun(display(id, { variant, seed }));
    const race = findRaceMargin(run);
    if (!race) return [];
    const { trace, verdicts } = run;
    const { first, second, claim } = race;
    const gap = trace.at(second) - trace.at(first);
    const { sentence } = verdicts.find((one) => one.claim === claim)!;
    expect(judgeDelayed(run, first, gap - 1, claim)).toBe(sentence);
    expect(judgeDelayed(run, first, gap + 1, claim)).not.toBe(sentence);
    const drawn = [first, second].filter((one) => getFigure(trace)!.near.has(trace.cause(one)));
    expect(drawn).toEqual([first, second]);
    return race.kind;
  });
  expect([...new Set(found)].sort()).toEqual(kinds);
});

it.each(['kvs/watch-chaining', 'store/put-versus-update'])(
  '%s shows the answer’s number, and not before its time',
  (id) => {
    const payload = display(id, {}, true);
    const run = openRun(payload);
    const { first, second } = getFigure(run.trace)!.race!;
    const gap = formatMargin(run.trace.at(second) - run.trace.at(first));
    expect(payload.question?.answer.because).toContain(gap);
    expect(getFigure(truncateRun(run, second + 1).trace)?.race).toBeUndefined();
    const frames = getFrames(run).filter((one) => getFigure(openFrame(run, one).trace)?.race);
    expect(frames[0]).toBe(getFrames(run).find(({ last }) => last >= second));
  },
);

it.each([
  ['live/kvs', 1, ['A chain', 'B launch'], '24.4 ms too late'],
  ['live/store', 2, ['A put car red', 'B update car blue'], '1.9 ms later'],
  // This call fails in either order.
  ['live/store', 2, ['A cas car red green', 'B update car blue'], undefined],
])('%s with seed %i and %j has the margin %s', (id, seed, lines, expected) => {
  const interventions = toCommands(lines);
  const { trace } = openRun(display(id, { seed, interventions }));
  const race = getFigure(trace)?.race;
  const text = race && `${formatMargin(trace.at(race.second) - trace.at(race.first))} ${race.kind}`;
  expect(text).toBe(expected);
});

// A delayed announcement would hold up the rest of its connection, so the commit is delayed.
it.each(SEEDS)('in the live KVS, seed %i, a commit that is later by the margin loses', (seed) => {
  const run = openRun(
    display('live/kvs', { seed, interventions: toCommands(['A chain', 'B launch']) }),
  );
  const { trace } = run;
  const { first, second, claim } = findRaceMargin(run)!;
  const gap = trace.at(second) - trace.at(first);
  let commit = trace.cause(first);
  while (trace.kind(commit) !== 'deliver') commit = trace.cause(commit);
  // Messages on one connection wait for each other, for up to the spread of the latency.
  const spread = 4000;
  expect(judgeDelayed(run, commit, gap - spread, claim)).toContain('never saw');
  expect(judgeDelayed(run, commit, gap + spread, claim)).not.toContain('never saw');
});

function toCommands(lines: readonly string[]): Intervention[] {
  return lines.map((line, index) => {
    const [node = '', name = '', ...args] = line.split(' ');
    return { do: 'command', at: 20_001 + index, node, name, args };
  });
}

function display(id: string, changes: Partial<RunSpec>, asks = false): RunPayload {
  const scenario = BY_ID.get(id)!;
  const { seed, variants } = scenario.lesson;
  const spec = { scenario: id, variant: variants[0]!.id, seed, parameters: {}, interventions: [] };
  const shown = runForDisplay([scenario], { ...spec, ...changes }, { asks, isFrozen: false });
  assert(shown.ok, 'the spec is valid');
  return shown.value;
}

function judgeDelayed({ trace, spec }: OpenRun, arrival: number, by: number, claim: string) {
  const { peer: from, node: to, type, n, copy } = trace.event(arrival);
  const interventions = [
    ...spec.interventions,
    { do: 'delay', by, from, to, type, n, copy },
  ] as const;
  const { verdicts } = simulate(BY_ID.get(spec.scenario)!, { ...spec, interventions });
  return verdicts.find((one) => one.claim === claim)?.sentence;
}
