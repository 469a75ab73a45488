/** Tests of which pack URLs are allowed. They fetch nothing. */
import { expect, test } from 'vitest';
import { resolveSameOrigin } from './same-origin.ts';

const PAGE = 'https://example.org/lightcone/index.html';

test.each([
  ['courses/mine.json', 'https://example.org/lightcone/courses/mine.json'],
  ['/other/mine.json', 'https://example.org/other/mine.json'],
  ['https://example.org/mine.json', 'https://example.org/mine.json'],
])('%s is on the page’s own host', (path, address) => {
  expect(resolveSameOrigin(path, PAGE)?.href).toBe(address);
});

test.each([
  'https://example.com/mine.json',
  '//example.com/mine.json',
  '\\\\example.com/mine.json',
  'http://example.org/mine.json',
  'https://example.org:8443/mine.json',
  'data:application/json,{}',
  'blob:https://example.com/1',
  'https://',
])('%s is rejected', (path) => {
  expect(resolveSameOrigin(path, PAGE)).toBeNull();
});

test('a page that is opened as a file has no host', () => {
  expect(resolveSameOrigin('mine.json', 'file:///index.html')).toBeNull();
});
