/** Three-way merges of lists and texts. */
import { expect, test } from 'vitest';
import { mergeFields } from './merge.ts';
import { mergeLists } from './merge-lists.ts';
import { mergeText } from './merge-text.ts';

/** A letter is an item, and its capital is the same item after a change. */
test.each([
  ['ab', 'abc', 'abd', 'abdc'],
  ['abc', 'ac', 'abcd', 'acd'],
  ['abc', 'cab', 'abcd', 'cabd'],
  ['abc', 'aBc', 'cba', 'cBa'],
  ['abc', 'aBc', 'ac', 'aBc'],
  ['ac', 'abc', 'acd', 'abcd'],
])('the list %s, changed to %s and to %s, merges to %s', (base, mine, theirs, merged) => {
  const items = mergeLists(base.split(''), mine.split(''), theirs.split(''), {
    keyOf: (item) => item.toLowerCase(),
    resolve: (_, item) => item,
  });
  expect(items.join('')).toBe(merged);
});

test.each([
  ['one two', 'one two three', 'zero one two', 'zero one two three'],
  ['a b c', 'A b c', 'a b C', 'A b C'],
  ['', 'mine', 'more', 'more mine'],
  ['a b c', 'a x c', 'a y c', 'a y x c'],
  ['typed', '', 'typed more', ' more'],
  ['a', 'b', 'b', 'b'],
  ['', 'Ada Lovelace', 'Ada', 'Ada Lovelace'],
  ['', 'a long x text', 'a long y text', 'a long y x text'],
])('the text "%s", changed to "%s" and to "%s", merges to "%s"', (base, mine, theirs, merged) => {
  expect(mergeText(base, mine, theirs)).toBe(merged);
});

test('fields are changed, added and removed independently', () => {
  const merged = mergeFields<Record<string, number>>(
    { a: 1, b: 1 },
    { a: 2, b: 1 },
    { a: 1, c: 3 },
  );
  expect(merged).toEqual({ a: 2, c: 3 });
});
