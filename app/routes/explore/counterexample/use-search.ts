/**
 * Hook that runs a job in dedicated workers and returns its partial results. Stopping
 * terminates them, which is immediate and frees their memory. The results are cached by
 * request, so they survive Back.
 */
import { useEffect, useEffectEvent, useState } from 'react';
import { canonical, type Json } from '../../../../sim-core/base/json.ts';
import type { JobName, JobRequest, JobResult } from '../../../../sim-core/jobs/schemas.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { runInWorkers } from '../../../worker/run-in-workers.ts';
import { classifyLoadError, FetchError, trackPending } from '../../../ui/page/loads.ts';
import type { JobExtras } from '../../../worker/job-messages.ts';
import { nextWorker } from '../../../worker/start-worker.ts';
import type { WorkerResponse } from '../../../worker/messages.ts';
import { results } from '../link/result-cache.ts';

export type SearchRequest<Kind extends JobName> = JobRequest<Kind> & { readonly spec: RunSpec };

/** Empty until the first result arrives. */
export type SearchUpdate<Kind extends JobName> = Partial<JobResult<Kind> & JobExtras>;

export interface SearchState<Kind extends JobName> {
  /** The request that this state belongs to. */
  readonly search: SearchRequest<Kind> | null;
  readonly found: SearchUpdate<Kind>;
  readonly is: 'unasked' | 'running' | 'over' | 'stopped';
  /** Error message for the user, or null. */
  readonly trouble: string | null;
  readonly stop: () => void;
}

interface State<Kind extends JobName> extends Omit<SearchState<Kind>, 'stop'> {
  readonly failure: Error | null;
}

/**
 * Throws if the worker fails to load or crashes. The enclosing section shows the error.
 * @param search a new object restarts the search, unless an equal request has finished before
 */
export function useSearch<Kind extends JobName>(
  search: SearchRequest<Kind> | null,
  workerCount = 1,
): SearchState<Kind> {
  const [state, setState] = useState(() => restoreState<Kind>(search));
  if (state.search !== search) {
    const restored = restoreState<Kind>(search);
    setState(restored.is === 'over' ? restored : createState<Kind>(search));
  }
  useEffect(() => {
    if (state.search && !state.failure && state.trouble === null) {
      results.set(toKey(state.search), { found: state.found, is: state.is });
    }
  }, [state]);
  const isRunning = state.is === 'running';
  useEffect(() => {
    if (!isRunning) return;
    const markDone = trackPending();
    const workers = Array.from({ length: workerCount }, () => nextWorker(search?.spec.code));
    const change = (update: (before: State<Kind>) => Partial<State<Kind>>): void =>
      setState((before) => {
        const isWanted = before.search === search && before.is === 'running';
        return isWanted ? { ...before, ...update(before) } : before;
      });
    // The cast widens one job's request to the union of all requests.
    const stop = runInWorkers(search as JobRequest, workers, (one) => change(handleResponse(one)));
    return () => {
      stop();
      markDone();
    };
  }, [search, isRunning, workerCount]);
  if (state.failure) throw state.failure;
  return { ...state, stop: () => setState((before) => ({ ...before, is: 'stopped' })) };
}

/** A place at which a search was stopped. */
export interface StopPoint<Kind extends JobName> {
  /** The request that ends at this place by itself. */
  readonly search: SearchRequest<Kind>;
  /** Puts the place in the link. */
  readonly write: () => void;
}

/**
 * Records in the link how far a stopped search got. The link then names another request, and the
 * results so far are cached as that request's, so nothing is searched again.
 */
export function useStopPoint<Kind extends JobName>(
  { search: stopped, found, is }: SearchState<Kind>,
  findStopPoint: () => StopPoint<Kind>,
): void {
  const record = useEffectEvent(() => {
    const { search, write } = findStopPoint();
    if (stopped) forgetSearch(stopped);
    results.set(toKey(search), { found, is: 'over' });
    write();
  });
  useEffect(() => (is === 'stopped' ? record() : undefined), [is]);
}

/** Removes a request's results from the cache, so that the search runs again. */
export function forgetSearch<Kind extends JobName>(search: SearchRequest<Kind>): void {
  results.set(toKey(search), undefined);
}

/**
 * The searches that start by themselves, or that have no partial result. If the user leaves one
 * unfinished, Back repeats it.
 */
const AUTOMATIC: readonly JobName[] = ['shrink', 'failure', 'models', 'liveness'];

/** Any other search that the user left unfinished counts as stopped, if it has results. */
function restoreState<Kind extends JobName>(search: SearchRequest<Kind> | null): State<Kind> {
  const state = createState<Kind>(search);
  if (!search) return state;
  // The cast is safe because the key includes the kind of search.
  const cached = results.get(toKey(search)) as Pick<State<Kind>, 'found' | 'is'> | undefined;
  if (!cached || Object.keys(cached.found).length === 0) return state;
  const isAbandoned = cached.is === 'running' && !AUTOMATIC.includes(search.job);
  return { ...state, found: cached.found, is: isAbandoned ? 'stopped' : cached.is };
}

/** A request has only plain data, and `canonical` ignores the order of its fields. */
function toKey(search: object): string {
  return canonical(JSON.parse(JSON.stringify(search)) as Json);
}

function createState<Kind extends JobName>(search: SearchRequest<Kind> | null): State<Kind> {
  return { search, found: {}, is: search ? 'running' : 'unasked', trouble: null, failure: null };
}

function handleResponse<Kind extends JobName>(response: WorkerResponse) {
  return ({ found }: State<Kind>): Partial<State<Kind>> => {
    if (response.type === 'inputError') return { is: 'over', trouble: response.error };
    // A worker that failed to load gives no message.
    if (response.type === 'internalError')
      return { failure: response.error ? classifyLoadError(response.error) : new FetchError() };
    if (response.type !== 'job' || !response.result) return {};
    const { result, milliseconds, counterexamples = found.counterexamples, isOver } = response;
    return {
      found: { ...found, ...result, milliseconds, counterexamples },
      is: isOver ? 'over' : 'running',
    };
  };
}
