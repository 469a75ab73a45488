/**
 * Hook that runs a search in a dedicated worker and returns its partial results. Stopping
 * terminates the worker, which is immediate and frees its memory.
 */
import { useEffect, useState } from 'react';
import { failureOf, NotFetched, wait } from '../../page/loads.ts';
import { nextWorker } from '../../worker/begin.ts';
import type { Ask, Tell } from '../../worker/messages.ts';
import type { Found, SearchAsk, Searches } from '../../worker/search-messages.ts';

export interface Searching<Kind extends keyof Searches> {
  readonly found: Found<Kind>;
  readonly is: 'unasked' | 'running' | 'over' | 'stopped';
  /** Error message for the user, or null. */
  readonly trouble: string | null;
  readonly stop: () => void;
}

interface State<Kind extends keyof Searches> extends Omit<Searching<Kind>, 'stop'> {
  /** The request that this state belongs to. */
  readonly search: SearchAsk<Kind> | null;
  readonly failure: Error | null;
}

/**
 * Throws if the worker fails to load or crashes. The enclosing section shows the error.
 * @param search a new object restarts the search
 */
export function useSearch<Kind extends keyof Searches>(
  search: (SearchAsk<Kind> & { readonly for: Kind }) | null,
): Searching<Kind> {
  const [state, setState] = useState(begun<Kind>(search));
  if (state.search !== search) setState(begun<Kind>(search));
  const isRunning = state.is === 'running';
  useEffect(() => {
    if (!isRunning) return;
    const isOver = wait();
    const worker = nextWorker();
    const change = (how: (before: State<Kind>) => Partial<State<Kind>>): void =>
      setState((before) => {
        const isWanted = before.search === search && before.is === 'running';
        return isWanted ? { ...before, ...how(before) } : before;
      });
    worker.addEventListener('message', ({ data }: MessageEvent<Tell>) => change(heard(data)));
    worker.addEventListener('error', ({ message }) => {
      change(() => ({ failure: message ? new Error(message) : new NotFetched() }));
    });
    // The cast widens one kind of search to the union of all kinds.
    worker.postMessage({ ask: 'search', id: 0, search: search as SearchAsk } satisfies Ask);
    return () => {
      worker.terminate();
      isOver();
    };
  }, [search, isRunning]);
  if (state.failure) throw state.failure;
  return { ...state, stop: () => setState((before) => ({ ...before, is: 'stopped' })) };
}

function begun<Kind extends keyof Searches>(search: SearchAsk<Kind> | null): State<Kind> {
  return { search, found: {}, is: search ? 'running' : 'unasked', trouble: null, failure: null };
}

function heard<Kind extends keyof Searches>(told: Tell) {
  return ({ found }: State<Kind>): Partial<State<Kind>> => {
    if (told.tell === 'wrong') return { is: 'over', trouble: told.error };
    if (told.tell === 'broken') return { failure: failureOf(told.error) };
    if (told.tell !== 'search') return {};
    return { found: { ...found, ...told.found }, is: told.isOver ? 'over' : 'running' };
  };
}
