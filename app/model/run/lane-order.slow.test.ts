import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { SCENARIOS as LIVE } from '../../../scenarios/live-scenarios.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { runForDisplay } from '../../../sim-core/run/display/display-run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { defaultArrangement } from './arrangement.ts';

it.each([
  ['live/kvs', 'B rank2 rank0 rank1 A'],
  ['live/store', 'A server B'],
  ['kvs/stale-follower', 'A rank1 rank0 rank2 B'],
  ['classics/snapshot-isolation', 'Alice database Bob'],
  ['raft/election', 'S1 S2 S3 S4 S5'],
])('draws %s as %s', (id, expected) => {
  const scenario = [...SCENARIOS, ...LIVE].find(({ lesson }) => lesson.id === id)!;
  expect(listLanes(scenario, {}).join(' ')).toBe(expected);
});

it.each(SCENARIOS)('$lesson.id keeps its order in another variant, seed and length', (scenario) => {
  const first = listLanes(scenario, {});
  const variant = scenario.lesson.variants.at(-1)!.id;
  const other = listLanes(scenario, { variant, seed: 77, ends: 1000 });
  const hasSameNodes = other.toSorted().join() === first.toSorted().join();
  expect(other).toEqual(hasSameNodes ? first : listLanes(scenario, { variant }));
});

function listLanes(scenario: Scenario, changes: Partial<RunSpec>): string[] {
  const { id, seed, variants } = scenario.lesson;
  const spec = { scenario: id, variant: variants[0]!.id, seed, parameters: {}, interventions: [] };
  // A copy of the scenario has no cached order.
  const options = { asks: false, isFrozen: false };
  const run = runForDisplay([{ ...scenario }], { ...spec, ...changes }, options);
  assert(run.ok, 'the spec is valid');
  const trace = openTrace(run.value.trace);
  return defaultArrangement(trace).lanes.map(({ lane }) => trace.nodes[lane]!.name);
}
