/** Search results, best first. If nothing matches, offers related lessons or other queries. */
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { NO_FILTER, galleryFilter, type GalleryFilter } from '../../session/gallery-filter.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Card } from './Card.tsx';
import type { SearchMatch } from './search.ts';
import type { SearchOutcome } from './use-search.ts';
import cardStyles from './card.module.css';
import styles from './gallery.module.css';
import controls from '../../ui/style/controls.module.css';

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
