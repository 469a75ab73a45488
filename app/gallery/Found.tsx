/** Search results, best match first. Shows suggestions if nothing matches. */
import { useEffect, useState } from 'react';
import { printable } from '../../sim-core/base/quoted.ts';
import { CARDS } from '../../scenarios/cards.ts';
import { load } from '../page/loads.ts';
import { Card } from './Card.tsx';
import { ALL, isSearched, wanted, type Wanted } from '../session/wanted.ts';
import styles from './gallery.module.css';
import controls from '../style/controls.module.css';
import { breakDown } from '../failures/broken.ts';

type Searching = typeof import('./search.ts');

/** The search module is large, so it is loaded with the first query. */
const fetchSearching = load(() => import('./search.ts'));

/** Returns null if the query is empty or the search module has not loaded yet. */
export function useFinding(wanted: Wanted): Finding | null {
  const [searching, setSearching] = useState<Searching | null>(null);
  const isWanted = isSearched(wanted);
  const { words } = wanted;
  useEffect(() => {
    // Retries a failed load on each keystroke.
    if (isWanted && !searching) fetchSearching().then(setSearching).catch(breakDown);
  }, [isWanted, searching, words]);
  if (!isWanted || !searching) return null;
  const found = searching.search(CARDS, wanted);
  return { found, suggestions: found.length === 0 ? searching.suggest(CARDS, wanted) : [] };
}

export interface Finding {
  readonly found: ReturnType<Searching['search']>;
  /** Suggested queries that have results. */
  readonly suggestions: readonly string[];
}

export interface FoundProps {
  readonly wanted: Wanted;
  readonly finding: Finding;
}

export function Found({ wanted, finding: { found, suggestions } }: FoundProps) {
  if (found.length === 0) return <Nothing wanted={wanted} suggestions={suggestions} />;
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

interface NothingProps {
  readonly wanted: Wanted;
  readonly suggestions: readonly string[];
}

function Nothing({ wanted: { words, theme }, suggestions }: NothingProps) {
  return (
    <div className={styles['nothing']}>
      <p>
        No lesson{theme === null ? '' : ' in this theme'} matches <bdi>“{printable(words)}”</bdi>.
      </p>
      <p className={styles['tries']}>
        Try{' '}
        {suggestions.map((one) => (
          <button
            key={one}
            type="button"
            className={controls['button']}
            onClick={() => wanted.setState({ words: one, theme: null })}
          >
            {one}
          </button>
        ))}
      </p>
      <button type="button" className={controls['button']} onClick={() => wanted.setState(ALL)}>
        Show all lessons
      </button>
    </div>
  );
}
