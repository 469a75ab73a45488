/**
 * Hook that searches events. A short search finishes at once, and a long one is spread over frames.
 */
import { useEffect, useMemo, useReducer } from 'react';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { onEveryFrame } from '../../ui/page/frames.ts';
import type { Query } from './query.ts';
import { startSearch, type Search } from './search.ts';

/** Time budget per frame, in milliseconds. */
const SLICE = 8;
/** Number of events between checks of the clock. */
const EVENTS = 500;

export interface SearchProgress {
  readonly search: Search;
  /** Number of matches so far. The list itself grows in place. */
  readonly count: number;
  readonly over: boolean;
}

export function useSearch(
  trace: Trace,
  find: Query,
  all: boolean,
  selected: number | null,
): SearchProgress {
  const search = useMemo(() => {
    const started = startSearch(trace, { find, all, selected });
    advanceFor(started, SLICE);
    return started;
  }, [trace, find, all, selected]);
  const [, rerender] = useReducer((version: number) => version + 1, 0);
  useEffect(() => {
    if (search.done === 1) return;
    return onEveryFrame(() => {
      const over = advanceFor(search, SLICE);
      rerender();
      return !over;
    });
  }, [search]);
  return { search, count: search.found.length, over: search.done === 1 };
}

function advanceFor(search: Search, millis: number): boolean {
  const until = performance.now() + millis;
  while (performance.now() < until) if (search.advance(EVENTS)) return true;
  return false;
}
