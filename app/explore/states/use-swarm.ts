/** Hook that runs a swarm in two workers and returns its result so far. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { SwarmClaim } from '../../../sim-core/explore/swarm/conclusion.ts';
import type { SwarmTally } from '../../../sim-core/explore/swarm/report.ts';
import type { CounterexampleRun } from '../../worker/search-messages.ts';
import { useSearch } from '../counterexample/use-search.ts';
import { sumInOrder, type SwarmRequests } from './swarm-requests.ts';

export interface SwarmState {
  readonly tally: SwarmTally;
  readonly claims: readonly SwarmClaim[];
  readonly counterexamples: readonly CounterexampleRun[];
  readonly isRunning: boolean;
  readonly trouble: string | null;
  readonly stop: () => void;
}

/**
 * @param initial the requests. Later changes are ignored.
 * @param onStopped receives the number of finished searches if the swarm ends before its limit
 */
export function useSwarm(
  initial: SwarmRequests,
  limit: number,
  onStopped: (searches: number) => void,
): SwarmState {
  const [requests] = useState(initial);
  const workers = [useSearch<'swarm'>(requests[0]), useSearch<'swarm'>(requests[1])];
  const shards = workers.map(({ found }) => found.tallies ?? []);
  const tally = sumInOrder(shards, limit);
  const isComplete = tally.violations.length > 0 || tally.searches === limit;
  const getWorker = (search: number) => workers[(search - 1) % workers.length];
  const isRunning = !isComplete && getWorker(tally.searches + 1)?.is === 'running';
  const trouble = workers.find((one) => one.trouble !== null)?.trouble ?? null;
  const stop = (): void => {
    for (const worker of workers) if (worker.is === 'running') worker.stop();
  };
  const end = useEffectEvent(() => {
    stop();
    if (!isComplete && trouble === null) onStopped(tally.searches);
  });
  useEffect(() => (isRunning ? undefined : end()), [isRunning]);
  const finder = tally.violations.length > 0 ? getWorker(tally.searches) : undefined;
  return {
    tally,
    claims: workers[0]?.found.claims ?? [],
    counterexamples: finder?.found.violations ?? [],
    isRunning,
    trouble,
    stop,
  };
}
