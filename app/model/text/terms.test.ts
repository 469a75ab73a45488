import { expect, it } from 'vitest';
import { FAMILIES } from '../../../scenarios/families.ts';
import { splitAtTerm, findNewTerms, findTerms } from './terms.ts';

const TERMS = { rank: 'A number.', lwj: 'A directory.', WATCH: 'A flag.' };
const names = (text: string) => findTerms(text, TERMS).map(([name]) => name);

it('matches a term alone, numbered or as a key prefix, not inside a name', () => {
  expect(names('rank0 reads `lwj.7.state`')).toEqual(['rank', 'lwj']);
  expect(names('WATCH_FULL and kvs-rank are others')).toEqual([]);
  expect(names('WATCH’s')).toEqual(['WATCH']);
});

it('explains a term only at its first occurrence', () => {
  const [first, second] = findNewTerms(['A rank.', 'rank1 has a WATCH.'], TERMS);
  expect([first, second]).toEqual([{ rank: TERMS.rank }, { WATCH: TERMS.WATCH }]);
});

it('splits a text at a term', () => {
  expect(splitAtTerm('Ask rank1 again', 'rank')).toEqual(['Ask ', 'rank1', ' again']);
  expect(splitAtTerm('Ask again', 'rank')).toBe(null);
});

it.each(FAMILIES)('defines the terms of $id in whole sentences', ({ guide: { terms = {} } }) => {
  expect(Object.values(terms).filter((about) => !/^[A-Z“].*\.$/.test(about))).toEqual([]);
});
