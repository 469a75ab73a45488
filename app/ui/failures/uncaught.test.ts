import { expect, it } from 'vitest';
import { isOwnError } from './uncaught.ts';

const BASE_URL = 'https://example.org/lightcone/assets/';

it.each([
  [
    'Chromium',
    `Error: broken\n    at step (${BASE_URL}index-1.js:1:2)\n    at chrome-extension://a/b.js:1:2`,
  ],
  ['Firefox', `step@${BASE_URL}index-1.js:1:2\nrun@moz-extension://a/b.js:1:2`],
  ['Safari', `step@${BASE_URL}index-1.js:1:2\n@https://example.org/other.js:1:2`],
])('recognises a Lightcone error in %s by its top stack frame', (_, stack) => {
  expect(isOwnError(thrown(stack), '', BASE_URL)).toBe(true);
});

it.each([
  [
    'an extension',
    `Error: broken\n    at run (chrome-extension://a/b.js:1:2)\n    at ${BASE_URL}index-1.js:1:2`,
  ],
  [
    'an extension that mentions our URL',
    `Error: no ${BASE_URL}index-1.js\n    at run (chrome-extension://a/b.js:1:2)`,
  ],
  ['a host script', 'run@https://example.org/analytics.js:1:2'],
  ['an inline script', 'Error: broken\n    at https://example.org/lightcone/:3:4'],
  ['the console', 'Error: broken\n    at <anonymous>:1:7'],
])('ignores an error thrown by %s', (_, stack) => {
  expect(isOwnError(thrown(stack), '', BASE_URL)).toBe(false);
});

it('falls back to the reported file name when there is no stack', () => {
  expect(isOwnError('a word', `${BASE_URL}index-1.js`, BASE_URL)).toBe(true);
  expect(isOwnError('a word', '', BASE_URL)).toBe(false);
});

function thrown(stack: string): Error {
  return Object.assign(new Error('broken'), { stack });
}
