/** Hook that tallies the outcomes of all claims over the first seeds as the runs finish. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { ClaimTally } from '../../../../sim-core/reports/sample.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { runSeeds } from '../../../session/worker-pool.ts';
import { useCachedState } from '../link/result-cache.ts';
import { countRuns } from './results.ts';

export const SEEDS = 10_000;

export interface Tallies {
  /** One tally per batch of runs, in seed order and without gaps. */
  readonly tallies: readonly ClaimTally[];
  readonly isRunning: boolean;
  readonly trouble: string | null;
}

/**
 * Runs those of the seeds from 1 to `seeds` that are not cached. Lower `seeds` to stop.
 * @param spec must not change while the component is mounted
 */
export function useTallies(spec: RunSpec, seeds: number): Tallies {
  const key = JSON.stringify(['tallies', { ...spec, seed: 0 }]);
  const [known, setKnown] = useCachedState<readonly ClaimTally[]>(key, []);
  const [trouble, setTrouble] = useState<string | null>(null);
  const tallies = takeRuns(known, seeds);
  const isRunning = trouble === null && countRuns(tallies) < seeds;
  const start = useEffectEvent((last: number) => {
    let all = tallies;
    return runSeeds('sample', [{ spec, first: countRuns(tallies) + 1, seeds: last }], {
      onResult: (tally) => setKnown((all = [...all, tally])),
      onDone: setTrouble,
    });
  });
  useEffect(() => (isRunning ? start(seeds) : undefined), [isRunning, seeds]);
  return { tallies, isRunning, trouble };
}

/** Returns the first batches that have at most this many runs together. */
function takeRuns(tallies: readonly ClaimTally[], runs: number): readonly ClaimTally[] {
  let total = 0;
  return tallies.filter((tally) => (total += tally.runs) <= runs);
}
