/** Properties of runs that one lesson can show. `testing/sweep/properties.ts` has the others. */
import { describe, expect, it } from 'vitest';
import type { Choices } from '../sim-core/base/random/choices.ts';
import { keyedRng } from '../sim-core/base/random/rng.ts';
import type { Cluster } from '../sim-core/lesson/scenario.ts';
import { buildCluster, run } from '../sim-core/run/run.ts';
import type { TraceEvent } from '../sim-core/trace/event.ts';
import { SCENARIOS } from './all.ts';
import {
  drop,
  formatDelivery,
  pick,
  runDeliveries,
  withDatagrams,
  withGossip,
} from './testing/deliveries.ts';
import { createSpec } from './testing/sweep/lesson-runs.ts';

describe('a run', () => {
  it('differs for each seed', () => {
    const fingerprints = new Set(
      Array.from({ length: 200 }, (_, seed) => {
        const scenario = SCENARIOS[0]!;
        return run(scenario, createSpec(scenario, 'both-update', seed)).fingerprint;
      }),
    );
    expect(fingerprints.size).toBe(200);
  });
});

it('gives every event to a wrapped monitor, unless its family declares its events', () => {
  const raft = SCENARIOS.find(({ lesson }) => lesson.id === 'raft/election');
  const variant = raft.lesson.variants[0].id;
  const spec = { scenario: 'raft/election', variant, parameters: {}, seed: 1, interventions: [] };
  const cluster = buildCluster(raft, spec);
  const claim = cluster.claims.find(({ name }) => name === 'election-safety');
  const countSends = (family) => {
    let sends = 0;
    const see = ({ kind }) => void (sends += kind === 'send' ? 1 : 0);
    const verdict = (end) => claim.monitor().verdict(end);
    const claims = [{ ...claim, monitor: () => ({ ...claim.monitor(), see, verdict }) }];
    run({ ...raft, family, build: () => ({ ...cluster, claims }) }, spec);
    return sends;
  };
  expect(countSends({ ...raft.family, declaresEvents: undefined })).toBeGreaterThan(0);
  expect(countSends(raft.family)).toBe(0);
});

describe('shared-value', () => {
  it('produces the same run regardless of its claims', () => {
    const scenario = SCENARIOS.find(({ lesson }) => lesson.id === 'store/shared-value')!;
    for (let seed = 1; seed <= 50; seed++) {
      const mine = run(scenario, createSpec(scenario, 'mine', seed));
      const newest = run(scenario, createSpec(scenario, 'newest', seed));
      expect(newest.fingerprint).toBe(mine.fingerprint);
    }
  });
});

describe('the keyed RNG', () => {
  it('leaves more deliveries unchanged than a single stream does', () => {
    const rates = {
      'an added message': [rateAfterAdding(keyedRng), rateAfterAdding(singleStream)],
      'a dropped message': [rateAfterDropping(keyedRng), rateAfterDropping(singleStream)],
    };
    for (const [change, [keyed, stream]] of Object.entries(rates)) {
      process.stdout.write(
        `Deliveries unchanged by ${change}: keyed ${keyed}%, stream ${stream}%\n`,
      );
      expect(keyed).toBeGreaterThan(stream! + 20);
    }
    expect(rates['an added message'][0]).toBe(100);
  });
});

/** Returns the percentage of deliveries that added gossip leaves unchanged, over 50 seeds. */
function rateAfterAdding(rng: (seed: number) => Choices): number {
  return computeUnchangedRate((cluster, seed) => ({
    before: runDeliveries(cluster, rng(seed)),
    after: runDeliveries(withGossip(cluster), rng(seed)),
  }));
}

/** Returns the percentage of other deliveries that one drop leaves unchanged, over 50 seeds. */
function rateAfterDropping(rng: (seed: number) => Choices): number {
  return computeUnchangedRate((cluster, seed) => {
    const before = runDeliveries(cluster, rng(seed));
    const dropped = pick(before, seed);
    const rest = before.filter((delivery) => delivery !== dropped);
    return { before: rest, after: runDeliveries(cluster, rng(seed), [drop(dropped)]) };
  });
}

interface RunPair {
  readonly before: readonly TraceEvent[];
  readonly after: readonly TraceEvent[];
}

function computeUnchangedRate(runPair: (cluster: Cluster, seed: number) => RunPair): number {
  const cluster = withDatagrams(
    buildCluster(SCENARIOS[0]!, { variant: 'both-update', parameters: {} }),
  );
  let all = 0;
  let same = 0;
  for (let seed = 1; seed <= 50; seed++) {
    const { before, after } = runPair(cluster, seed);
    const present = new Set(after.map(formatDelivery));
    all += before.length;
    same += before.filter((delivery) => present.has(formatDelivery(delivery))).length;
  }
  return Math.round((100 * same) / all);
}

/** A single random stream, as in most simulators: each caller gets the next number. */
function singleStream(seed: number): Choices {
  const rng = keyedRng(seed);
  let drawn = 0;
  return { u32: () => rng.u32('stream', 'one', drawn++) };
}
