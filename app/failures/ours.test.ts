import { expect, it } from 'vitest';
import { isOurs } from './ours.ts';

const HOME = 'https://example.org/lightcone/assets/';

it.each([
  [
    'Chromium',
    `Error: broken\n    at step (${HOME}index-1.js:1:2)\n    at chrome-extension://a/b.js:1:2`,
  ],
  ['Firefox', `step@${HOME}index-1.js:1:2\nrun@moz-extension://a/b.js:1:2`],
  ['Safari', `step@${HOME}index-1.js:1:2\n@https://example.org/other.js:1:2`],
])('recognises a Lightcone error in %s by its top stack frame', (_, stack) => {
  expect(isOurs(thrown(stack), '', HOME)).toBe(true);
});

it.each([
  [
    'an extension',
    `Error: broken\n    at run (chrome-extension://a/b.js:1:2)\n    at ${HOME}index-1.js:1:2`,
  ],
  [
    'an extension that mentions our URL',
    `Error: no ${HOME}index-1.js\n    at run (chrome-extension://a/b.js:1:2)`,
  ],
  ['a host script', 'run@https://example.org/analytics.js:1:2'],
  ['an inline script', 'Error: broken\n    at https://example.org/lightcone/:3:4'],
  ['the console', 'Error: broken\n    at <anonymous>:1:7'],
])('ignores an error thrown by %s', (_, stack) => {
  expect(isOurs(thrown(stack), '', HOME)).toBe(false);
});

it('falls back to the reported file name when there is no stack', () => {
  expect(isOurs('a word', `${HOME}index-1.js`, HOME)).toBe(true);
  expect(isOurs('a word', '', HOME)).toBe(false);
});

function thrown(stack: string): Error {
  return Object.assign(new Error('broken'), { stack });
}
