/** Full-text search of the manual's passages, with prefixes and misspellings. */
import MiniSearch, { type SearchOptions, type SearchResult } from 'minisearch';
import type { Passage } from './manual.ts';

interface Match {
  readonly passage: Passage;
  /** A part of the passage. Its pieces at odd positions are the words that matched. */
  readonly excerpt: readonly string[];
}

export type Search = (query: string) => readonly Match[];

export function createSearch(passages: readonly Passage[]): Search {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    tokenize: listWords,
    searchOptions: {
      boost: { page: 2, heading: 4 },
      combineWith: 'AND',
      prefix: (word) => word.length > 3,
      // Users look for a guide or the reference more often than for the internals.
      boostDocument: (id: number) => (passages[id]?.path.startsWith('internals/') ? 0.5 : 1),
    },
  });
  index.addAll(
    passages.map(({ page, heading, text }, id) => {
      return { id, page, heading: heading?.text ?? page, text };
    }),
  );
  return (query) => {
    let found: readonly SearchResult[] = [];
    for (const options of ATTEMPTS) if (found.length === 0) found = index.search(query, options);
    return found.slice(0, MAX_MATCHES).flatMap(({ id, terms }) => {
      const passage = passages[id as number];
      return passage ? [{ passage, excerpt: cutExcerpt(passage.text, terms) }] : [];
    });
  };
}

/** From the strictest to the loosest. No passage has all the words of a question. */
const ATTEMPTS: readonly SearchOptions[] = [
  {},
  { prefix: true },
  { fuzzy: 0.35, maxFuzzy: 2 },
  { combineWith: 'OR' },
];
const MAX_MATCHES = 20;
const EXCERPT_LENGTH = 200;
const WORD = /[\p{L}\p{N}]+/gu;

function listWords(text: string): string[] {
  return text.match(WORD) ?? [];
}

/** Cuts the stretch that has the most of the terms, and of those the first. */
function cutExcerpt(text: string, terms: readonly string[]): string[] {
  const pattern = new RegExp(
    String.raw`(?<![\p{L}\p{N}])(${terms.join('|')})(?![\p{L}\p{N}])`,
    'giu',
  );
  const cut = (at: number): string => {
    const start = at < 60 ? 0 : text.lastIndexOf(' ', at - 40) + 1;
    const end = text.indexOf(' ', start + EXCERPT_LENGTH);
    return `${start > 0 ? '… ' : ''}${end < 0 ? text.slice(start) : `${text.slice(start, end)} …`}`;
  };
  const countTerms = (excerpt: string) => new Set(excerpt.toLowerCase().match(pattern)).size;
  const excerpts = [...text.matchAll(pattern)].map(({ index }) => cut(index));
  const [best = cut(0)] = excerpts.toSorted((a, b) => countTerms(b) - countTerms(a));
  return best.split(pattern);
}
