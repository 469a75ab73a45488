/**
 * Faults injected by the user. No client may wait forever for a commit, whichever broker crashes.
 */
import { describe, expect, it } from 'vitest';
import { assert } from '../../sim-core/base/assert.ts';
import { ms, seconds, type Micros } from '../../sim-core/base/time.ts';
import type { Intervention } from '../../sim-core/kernel/schedule/interventions.ts';
import { crash, restart, type Fault } from '../../sim-core/network/faults.ts';
import { EACH_COMMIT_ANSWERED_ONCE } from './protocol/claims/words/claim-words.ts';
import { OTHERS_ARE_CUT_OFF } from './protocol/claims/words/outage-claim-words.ts';
import { getExceededBound, buildCluster, run } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { isDeep } from '../../sim-core/testing/depth.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import { SCENARIOS } from './scenarios.ts';

/** Fault times, one per seed, starting with seed 1. */
const FAULT_TIMES = [ms(5), ms(30), ms(50)];

/**
 * Delays of the reset after the first message between ranks 0 and 1, which opens their connection.
 */
const RESET_DELAYS = [ms(1), ms(5), ms(20)];
const RESET = 'the connection of ranks 0 and 1 is reset';
const PERMANENT_CRASH = 'rank 1 is down permanently';

/** In this lesson no broker notices a broken connection, so a commit may get no response. */
const EXCLUDED_LESSON = 'kvs/lost-setroot';

type FaultPlan = (at: Micros, ranks: readonly string[]) => readonly Intervention[];

const FAULT_PLANS: Readonly<Record<string, FaultPlan>> = {
  'a leaf is down for 100 ms': (at, ranks) => outage(ranks.at(-1) ?? '', at, ms(100)),
  'rank 0 is down for 50 ms': (at) => outage('rank0', at, ms(50)),
  [PERMANENT_CRASH]: (at) => [faultAt(at, crash('rank1'))],
  [RESET]: (at) => [faultAt(at, { type: 'reset', between: ['rank0', 'rank1'] })],
};

function outage(rank: string, at: Micros, length: Micros): readonly Intervention[] {
  return [faultAt(at, crash(rank)), faultAt(at + length, restart(rank))];
}

function faultAt(at: Micros, fault: Fault): Intervention {
  return { do: 'fault', at, fault };
}

const scenarios = SCENARIOS.filter(({ lesson }) => lesson.id !== EXCLUDED_LESSON);

/** Some lessons have only one broker. */
function hasRank1(scenario: Scenario): boolean {
  const [variant] = scenario.lesson.variants;
  const { nodes } = buildCluster(scenario, { variant: variant?.id ?? '', parameters: {} });
  return nodes.some(({ name }) => name === 'rank1');
}

describe.each(Object.keys(FAULT_PLANS))('if %s', (name) => {
  const applicable =
    name === RESET || name === PERMANENT_CRASH ? scenarios.filter(hasRank1) : scenarios;
  it.each(applicable.map((scenario) => [scenario.lesson.id, scenario] as const))(
    'every commit gets a response or an error in %s',
    (_id, scenario) => {
      const runs = scenario.lesson.variants.flatMap(({ id }) => runWithFaults(scenario, id, name));
      expect(runs.filter(({ verdict }) => verdict?.outcome === 'violated')).toEqual([]);
      // The descendants of a permanently crashed broker notice after 300 s. Other brokers notice
      // quickly.
      const limit = name === PERMANENT_CRASH ? seconds(700) : seconds(10);
      expect(
        runs.filter((result) => getExceededBound(result) !== null || result.ends > limit),
      ).toEqual([]);
      expect(runs.filter(({ notApplied }) => notApplied.length > 0)).toEqual([]);
    },
  );
});

function runWithFaults(scenario: Scenario, variant: string, name: string) {
  const plan = FAULT_PLANS[name]!;
  const spec = { scenario: scenario.lesson.id, variant, parameters: {} };
  const nodes = buildCluster(scenario, spec).nodes.map(({ name }) => name);
  const ranks = nodes.filter((name) => name.startsWith('rank'));
  const times = isDeep(scenario.lesson.id) ? FAULT_TIMES : FAULT_TIMES.slice(0, 1);
  return times.map((moment, index) => {
    const seed = index + 1;
    const at =
      name === RESET
        ? findFirstMessageTime(scenario, { ...spec, seed, interventions: [] }) +
          RESET_DELAYS[index]!
        : moment;
    const interventions = plan(at, ranks);
    const result = run(scenario, { ...spec, seed, interventions });
    const { verdicts, ended, ends, notApplied } = result;
    const verdict = verdicts.find(({ claim }) => claim === EACH_COMMIT_ANSWERED_ONCE.name);
    return { variant, seed, at, verdict, ended, ends, notApplied };
  });
}

function findFirstMessageTime(scenario: Scenario, spec: RunSpec): Micros {
  const pair = ['rank0', 'rank1'];
  let first: Micros | null = null;
  const event = ({ kind, node, peer, at }: TraceEvent) => {
    if (kind === 'send' && pair.includes(node) && pair.includes(peer)) first ??= at;
  };
  run(scenario, spec, { recorder: { event } });
  assert(first !== null, 'ranks 0 and 1 exchange a message');
  return first;
}

it.each([75, 100, 130])('blames no broker when a client connection breaks at %i ms', (moment) => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === 'kvs/broker-dies')!;
  const spec = { scenario: 'kvs/broker-dies', variant: 'leaf', parameters: {}, seed: 1 };
  const reset = faultAt(ms(moment), { type: 'reset', between: ['A', 'rank3'] });
  const { verdicts, notApplied } = run(scenario, { ...spec, interventions: [reset] });
  expect(notApplied).toEqual([]);
  expect(verdicts.find(({ claim }) => claim === OTHERS_ARE_CUT_OFF.name)?.outcome).toBe('holds');
});

it('ignores a duplicate response whose handler has already exited', () => {
  const message = { from: 'rank0', to: 'rank1', type: 'jobs.running', n: 0, copy: 0 } as const;
  const spec = { scenario: 'kvs/blocked-reactor', variant: 'coroutine', parameters: { think: 0 } };
  const duplicated = { ...spec, seed: 6203376, interventions: [{ do: 'duplicate', ...message }] };
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === spec.scenario)!;
  expect(run(scenario, duplicated).verdicts.map(({ outcome }) => outcome)).toContain('holds');
});
