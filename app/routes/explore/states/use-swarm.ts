/** Hook that runs a swarm in two workers and returns its result so far. */
import { useMemo, useState } from 'react';
import {
  NO_SEARCHES,
  type SwarmClaim,
  type SwarmTally,
} from '../../../../sim-core/reports/swarm.ts';
import type { Budgets } from '../../../../sim-core/lesson/budgets.ts';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { useSearch, useStopPoint, type SearchRequest } from '../counterexample/use-search.ts';
import { SWARM_WORKERS } from './swarm-requests.ts';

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
 * @param initial the request. Later changes are ignored.
 * @param limit the number of searches. A swarm with another limit has its own cached results.
 * @param onStopped receives the number of finished searches if the swarm ends before its limit
 */
export function useSwarm(
  initial: SearchRequest<'swarm'>,
  limit: number,
  onStopped: (searches: number) => void,
): SwarmState {
  const [full] = useState(initial);
  const request = useMemo(() => ({ ...full, searches: limit }), [full, limit]);
  const state = useSearch<'swarm'>(request, SWARM_WORKERS);
  const { tally = NO_SEARCHES, claims = [], budgets = null, counterexamples = [] } = state.found;
  const { searches } = tally;
  useStopPoint(state, () => ({ search: { ...full, searches }, write: () => onStopped(searches) }));
  return { ...state, tally, claims, budgets, counterexamples, isRunning: state.is === 'running' };
}
