/** Hook that runs a swarm in two workers and returns its result so far. */
import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { SwarmClaim } from '../../../../sim-core/reports/swarm.ts';
import type { SwarmTally } from '../../../../sim-core/explore/swarm/report.ts';
import type { Budgets } from '../../../../sim-core/lesson/budgets.ts';
import type { CounterexampleRun } from '../../../worker/search-messages.ts';
import { useSearch, useStopPoint } from '../counterexample/use-search.ts';
import { limitSearches, sumInOrder, type SwarmRequests } from './swarm-requests.ts';

export interface SwarmState {
  readonly tally: SwarmTally;
  readonly claims: readonly SwarmClaim[];
  /** No search exceeds these budgets. Null until the first search has finished. */
  readonly budgets: Budgets | null;
  readonly counterexamples: readonly CounterexampleRun[];
  readonly isRunning: boolean;
  readonly trouble: string | null;
  readonly stop: () => void;
}

/**
 * @param initial the requests. Later changes are ignored.
 * @param limit the number of searches. A swarm with another limit has its own cached results.
 * @param onStopped receives the number of finished searches if the swarm ends before its limit
 */
export function useSwarm(
  initial: SwarmRequests,
  limit: number,
  onStopped: (searches: number) => void,
): SwarmState {
  const [full] = useState(initial);
  const requests = useMemo(() => limitSearches(full, limit), [full, limit]);
  const first = useSearch<'swarm'>(requests[0]);
  const second = useSearch<'swarm'>(requests[1]);
  const workers = [first, second];
  const shards = workers.map(({ found }) => found.tallies ?? []);
  const tally = sumInOrder(shards, limit);
  const isComplete = tally.violations.length > 0 || tally.searches === limit;
  const getWorker = (search: number) => workers[(search - 1) % workers.length];
  const isRunning = !isComplete && getWorker(tally.searches + 1)?.is === 'running';
  const trouble = workers.find((one) => one.trouble !== null)?.trouble ?? null;
  const stop = (): void => {
    for (const worker of workers) if (worker.is === 'running') worker.stop();
  };
  const hasSpareWorker = !isRunning && workers.some(({ is }) => is === 'running');
  const stopSpareWorker = useEffectEvent(stop);
  useEffect(() => (hasSpareWorker ? stopSpareWorker() : undefined), [hasSpareWorker]);
  // The stop point belongs to the whole swarm, so it is recorded only once no worker runs.
  const isStopped = !isRunning && !hasSpareWorker && !isComplete && trouble === null;
  const is = isStopped ? 'stopped' : 'running';
  const stopped = limitSearches(full, tally.searches);
  useStopPoint({ ...first, is }, () => ({ search: stopped[0], write: () => undefined }));
  useStopPoint({ ...second, is }, () => {
    return { search: stopped[1], write: () => onStopped(tally.searches) };
  });
  const finder = tally.violations.length > 0 ? getWorker(tally.searches) : undefined;
  return {
    tally,
    claims: first.found.claims ?? [],
    budgets: first.found.budgets ?? null,
    counterexamples: finder?.found.violations ?? [],
    isRunning,
    trouble,
    stop,
  };
}
