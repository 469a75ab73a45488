/** The results of a search. This module loads the manual's whole text. */
import { useMemo } from 'react';
import { PASSAGES } from '../../../docs/README.md?passages';
import { count } from '../../../sim-core/base/text/format.ts';
import { toManualHash } from '../../ui/page/manual-address.ts';
import { createSearch } from './search.ts';
import styles from './docs.module.css';

const search = createSearch(PASSAGES);

export function SearchResults({ query }: { readonly query: string }) {
  const matches = useMemo(() => search(query), [query]);
  return (
    <>
      <h1>Search results</h1>
      <p role="status" className={styles['lead']}>
        {matches.length === 0
          ? 'Nothing in the manual matches. Try another word.'
          : `Showing ${count(matches.length, 'section')}, the best match first.`}
      </p>
      <ol className={styles['results']}>
        {matches.map(({ passage: { path, page, heading }, excerpt }) => {
          const href = toManualHash(heading ? `${path}#${heading.id}` : path);
          return (
            <li key={href}>
              <a href={href}>{heading ? `${page} › ${heading.text}` : page}</a>
              <p>
                {excerpt.map((text, at) => (at % 2 === 1 ? <mark key={at}>{text}</mark> : text))}
              </p>
            </li>
          );
        })}
      </ol>
    </>
  );
}
