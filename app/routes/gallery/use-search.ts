/** The gallery's search, whose code loads with the first query. */
import { useEffect, useState } from 'react';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { CARDS } from '../../../scenarios/cards.ts';
import { reportPageError } from '../../ui/failures/page-error.ts';
import { load } from '../../ui/page/loads.ts';
import type { SearchResult } from './search.ts';

type SearchModule = typeof import('./search.ts');

/** The search module is large, so it is loaded with the first query, as is the view. */
const loadSearch = load(async () => {
  const [module] = await Promise.all([import('./search.ts'), import('./SearchResults.tsx')]);
  return module;
});

/** The loaded module. With it, results are there at once when the user comes back from a lesson. */
let loaded: SearchModule | null = null;

export interface SearchOutcome extends SearchResult {
  /** Suggested queries that have results. */
  readonly suggestions: readonly string[];
}

/** Returns null if the query is empty or the search module has not loaded yet. */
export function useSearch(lessons: readonly LessonCard[], query: string): SearchOutcome | null {
  const [searching, setSearching] = useState(loaded);
  const hasQuery = query.trim() !== '';
  useEffect(() => {
    const keep = (module: SearchModule): void => {
      loaded = module;
      setSearching(module);
    };
    // Retries a failed load on each keystroke.
    if (hasQuery && !searching) loadSearch().then(keep).catch(reportPageError);
  }, [hasQuery, searching, query]);
  if (!hasQuery || !searching) return null;
  const result = searching.search(lessons, query);
  const isEmpty = result.found.length + result.related.length === 0;
  return { ...result, suggestions: isEmpty ? searching.suggest(CARDS, query) : [] };
}
