/** Search results, best first. If nothing matches, offers related lessons or other queries. */
import { useEffect, useState } from 'react';
import { printable } from '../../../sim-core/base/quoted.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { CARDS } from '../../../scenarios/cards.ts';
import { reportPageError } from '../../ui/failures/page-error.ts';
import { load } from '../../ui/page/loads.ts';
import { NO_FILTER, galleryFilter, type GalleryFilter } from '../../session/gallery-filter.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Card } from './Card.tsx';
import type { SearchMatch, SearchResult } from './search.ts';
import cardStyles from './card.module.css';
import styles from './gallery.module.css';
import controls from '../../ui/style/controls.module.css';

type SearchModule = typeof import('./search.ts');

/** The search module is large, so it is loaded with the first query. */
const loadSearch = load(() => import('./search.ts'));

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

export interface SearchResultsProps {
  readonly filter: GalleryFilter;
  readonly outcome: SearchOutcome;
}

export function SearchResults({ filter, outcome }: SearchResultsProps) {
  const { found, related, suggestions } = outcome;
  if (found.length > 0) {
    return (
      <section aria-labelledby="found" className={styles['results']}>
        <h3 id="found" className={controls['hidden']}>
          Found
        </h3>
        <Matches matches={found} />
      </section>
    );
  }
  const scope = filter.theme === null && filter.system === null ? '' : ' within these filters';
  const query = <bdi>“{printable(filter.words)}”</bdi>;
  if (related.length === 0) {
    return (
      <NoResults suggestions={suggestions}>
        No lesson matches {query}
        {scope}.
      </NoResults>
    );
  }
  return (
    <>
      <NoResults suggestions={[]}>
        There is no lesson on {query}
        {scope}.
      </NoResults>
      <section aria-labelledby="related" className={styles['results']}>
        <h3 id="related">Related lessons</h3>
        <Matches matches={related} />
      </section>
    </>
  );
}

function Matches({ matches }: { readonly matches: readonly SearchMatch[] }) {
  return (
    <ul className={cardStyles['cards']}>
      {matches.map(({ lesson, claim }) => (
        <Card key={lesson.id} lesson={lesson} claim={claim} />
      ))}
    </ul>
  );
}

export interface NoResultsProps {
  /** The sentence that says what was not found. */
  readonly children: React.ReactNode;
  readonly suggestions: readonly string[];
}

export function NoResults({ children, suggestions }: NoResultsProps) {
  return (
    <div className={styles['nothing']}>
      <p>{children}</p>
      {suggestions.length > 0 && (
        <p className={styles['tries']}>
          Try{' '}
          {suggestions.map((words) => (
            <Button
              key={words}

              onClick={() => galleryFilter.setState({ ...NO_FILTER, words })}
            >
              {words}
            </Button>
          ))}
        </p>
      )}
      <Button onClick={() => galleryFilter.setState(NO_FILTER)}>Show all lessons</Button>
    </div>
  );
}
