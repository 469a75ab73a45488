/**
 * Hook that runs a search in a dedicated worker and returns its partial results. Stopping
 * terminates the worker, which is immediate and frees its memory.
 */
import { useEffect, useState } from 'react';
import { classifyLoadError, FetchError, trackPending } from '../../page/loads.ts';
import { nextWorker } from '../../worker/start-worker.ts';
import type { WorkerRequest, WorkerResponse } from '../../worker/messages.ts';
import type { SearchUpdate, SearchRequest, Searches } from '../../worker/search-messages.ts';

export interface SearchState<Kind extends keyof Searches> {
  readonly found: SearchUpdate<Kind>;
  readonly is: 'unasked' | 'running' | 'over' | 'stopped';
  /** Error message for the user, or null. */
  readonly trouble: string | null;
  readonly stop: () => void;
}

interface State<Kind extends keyof Searches> extends Omit<SearchState<Kind>, 'stop'> {
  /** The request that this state belongs to. */
  readonly search: SearchRequest<Kind> | null;
  readonly failure: Error | null;
}

/**
 * Throws if the worker fails to load or crashes. The enclosing section shows the error.
 * @param search a new object restarts the search
 */
export function useSearch<Kind extends keyof Searches>(
  search: (SearchRequest<Kind> & { readonly for: Kind }) | null,
): SearchState<Kind> {
  const [state, setState] = useState(createState<Kind>(search));
  if (state.search !== search) setState(createState<Kind>(search));
  const isRunning = state.is === 'running';
  useEffect(() => {
    if (!isRunning) return;
    const markDone = trackPending();
    const worker = nextWorker(search?.spec.code);
    const change = (update: (before: State<Kind>) => Partial<State<Kind>>): void =>
      setState((before) => {
        const isWanted = before.search === search && before.is === 'running';
        return isWanted ? { ...before, ...update(before) } : before;
      });
    worker.addEventListener('message', ({ data }: MessageEvent<WorkerResponse>) =>
      change(handleResponse(data)),
    );
    worker.addEventListener('error', ({ message }) => {
      change(() => ({ failure: message ? new Error(message) : new FetchError() }));
    });
    // The cast widens one kind of search to the union of all kinds.
    worker.postMessage({
      type: 'search',
      id: 0,
      search: search as SearchRequest,
    } satisfies WorkerRequest);
    return () => {
      worker.terminate();
      markDone();
    };
  }, [search, isRunning]);
  if (state.failure) throw state.failure;
  return { ...state, stop: () => setState((before) => ({ ...before, is: 'stopped' })) };
}

function createState<Kind extends keyof Searches>(search: SearchRequest<Kind> | null): State<Kind> {
  return { search, found: {}, is: search ? 'running' : 'unasked', trouble: null, failure: null };
}

function handleResponse<Kind extends keyof Searches>(response: WorkerResponse) {
  return ({ found }: State<Kind>): Partial<State<Kind>> => {
    if (response.type === 'inputError') return { is: 'over', trouble: response.error };
    if (response.type === 'internalError') return { failure: classifyLoadError(response.error) };
    if (response.type !== 'search') return {};
    return { found: { ...found, ...response.found }, is: response.isOver ? 'over' : 'running' };
  };
}
