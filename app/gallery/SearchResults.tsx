/** Search results, best match first. Shows suggestions if nothing matches. */
import { useEffect, useState } from 'react';
import { printable } from '../../sim-core/base/quoted.ts';
import { CARDS } from '../../scenarios/cards.ts';
import { load } from '../page/loads.ts';
import { Card } from './Card.tsx';
import {
  NO_FILTER,
  hasSearchQuery,
  galleryFilter,
  type GalleryFilter,
} from '../session/gallery-filter.ts';
import styles from './gallery.module.css';
import controls from '../style/controls.module.css';
import { reportPageError } from '../failures/page-error.ts';

type SearchModule = typeof import('./search.ts');

/** The search module is large, so it is loaded with the first query. */
const loadSearch = load(() => import('./search.ts'));

/** Returns null if the query is empty or the search module has not loaded yet. */
export function useSearch(wanted: GalleryFilter): SearchOutcome | null {
  const [searching, setSearching] = useState<SearchModule | null>(null);
  const hasQuery = hasSearchQuery(wanted);
  const { words } = wanted;
  useEffect(() => {
    // Retries a failed load on each keystroke.
    if (hasQuery && !searching) loadSearch().then(setSearching).catch(reportPageError);
  }, [hasQuery, searching, words]);
  if (!hasQuery || !searching) return null;
  const found = searching.search(CARDS, wanted);
  return { found, suggestions: found.length === 0 ? searching.suggest(CARDS, wanted) : [] };
}

export interface SearchOutcome {
  readonly found: ReturnType<SearchModule['search']>;
  /** Suggested queries that have results. */
  readonly suggestions: readonly string[];
}

export interface SearchResultsProps {
  readonly wanted: GalleryFilter;
  readonly finding: SearchOutcome;
}

export function SearchResults({ wanted, finding: { found, suggestions } }: SearchResultsProps) {
  if (found.length === 0) return <NoResults wanted={wanted} suggestions={suggestions} />;
  return (
    <section aria-label="Found" className={styles['shelf']}>
      <ul className={styles['cards']}>
        {found.map(({ lesson, claim }) => (
          <Card key={lesson.id} lesson={lesson} claim={claim} />
        ))}
      </ul>
    </section>
  );
}

interface NoResultsProps {
  readonly wanted: GalleryFilter;
  readonly suggestions: readonly string[];
}

function NoResults({ wanted: { words, theme }, suggestions }: NoResultsProps) {
  return (
    <div className={styles['nothing']}>
      <p>
        No lesson{theme === null ? '' : ' in this theme'} matches <bdi>“{printable(words)}”</bdi>.
      </p>
      <p className={styles['tries']}>
        Try{' '}
        {suggestions.map((suggestion) => (
          <button
            key={suggestion}
            type="button"
            className={controls['button']}
            onClick={() => galleryFilter.setState({ words: suggestion, theme: null })}
          >
            {suggestion}
          </button>
        ))}
      </p>
      <button
        type="button"
        className={controls['button']}
        onClick={() => galleryFilter.setState(NO_FILTER)}
      >
        Show all lessons
      </button>
    </div>
  );
}
