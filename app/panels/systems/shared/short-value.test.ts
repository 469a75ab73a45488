/** Short formatting of values. */
import { expect, it } from 'vitest';
import { formatShortValue } from './short-value.ts';

it.each([
  ['running', 'starting', 'running'],
  ['6 complete\n7 running\n', '6 complete\n', '+7 running'],
  ['10', '1', '+0'],
  ['abc', 'xy', 'abc'],
  ['abc', '', 'abc'],
  [null, 'a', 'removed'],
  ['', 'a', 'empty'],
  ['a very long value indeed', undefined, 'a very long val…'],
])('%j after %j is shown as %s', (value, before, words) => {
  expect(formatShortValue(value, before)).toBe(words);
});
