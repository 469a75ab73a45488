/** Hook that tallies the outcomes of all claims over many seeds as the runs finish. */
import { useEffect, useState } from 'react';
import type { Tally } from '../../../sim-core/explore/tally.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { runSeeds } from '../../session/worker-pool.ts';

export const SEEDS = 10_000;

export interface Tallies {
  /** One tally per batch of runs. */
  readonly tallies: readonly Tally[];
  readonly isRunning: boolean;
  readonly trouble: string | null;
  readonly stop: () => void;
}

/** @param spec must not change while the component is mounted */
export function useTallies(spec: RunSpec): Tallies {
  const [tallies, setTallies] = useState<readonly Tally[]>([]);
  const [end, setEnd] = useState<Pick<Tallies, 'trouble'> | null>(null);
  useEffect(() => {
    if (end) return;
    const pool = runSeeds('tally', [{ spec, seeds: SEEDS }], {
      onResult: (_, { tally }) => setTallies((before) => [...before, tally]),
      onDone: (trouble) => setEnd({ trouble }),
    });
    return pool.stop;
  }, [spec, end]);
  const stop = (): void => setEnd({ trouble: null });
  return { tallies, isRunning: end === null, trouble: end?.trouble ?? null, stop };
}
