/** The share of the long loops that a commit's hash chooses. */
import { expect, it } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { chooseShare, isDue, listDeepLessons } from './depth.ts';
import { findFamilies } from './repository.ts';

const ALL = CATALOGUE.map(({ id }) => id).toSorted();
const ofFamily = (ids, family) => ids.filter((id) => id.startsWith(`${family}/`));

it.each(findFamilies())('a hash chooses an eighth of %s, and its name chooses all', (family) => {
  const lessons = ofFamily(ALL, family);
  expect(ofFamily(listDeepLessons('1a2b3c4'), family)).toHaveLength(Math.ceil(lessons.length / 8));
  expect(listDeepLessons(family)).toEqual(lessons);
});

it('chooses every lesson at full depth, and within a hundred commits', () => {
  const chosen = Array.from({ length: 100 }, (_, n) => listDeepLessons(`${1_000_000 + n}`));
  expect([...new Set(chosen.flat())].toSorted()).toEqual(ALL);
  expect(listDeepLessons('all')).toEqual(ALL);
});

it('chooses the same items for a short hash and the whole one', () => {
  expect(chooseShare('ids', ALL, '1a2b3c4d5e6f')).toEqual(chooseShare('ids', ALL, '1a2b3c4'));
});

it('runs a single case in about an eighth of the commits, and at full depth', () => {
  const hashes = Array.from({ length: 800 }, (_, n) => `${1_000_000 + n}`);
  expect(hashes.filter((hash) => isDue('case', hash)).length / 800).toBeCloseTo(1 / 8, 1);
  expect(isDue('case', 'all')).toBe(true);
});
