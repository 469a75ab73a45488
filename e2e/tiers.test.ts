/**
 * Keeps every feature in the quick tier, which runs the tests tagged `@smoke`. A file without such
 * a test is named `*.slow.test.ts`: it is a sweep, or another file has its feature's smoke test.
 */
import { expect, test } from '@playwright/test';
import { readdirSync, readFileSync } from 'node:fs';

test('a test file has a smoke test unless it is named slow', { tag: '@smoke' }, () => {
  const files = readdirSync('e2e').filter((file) => file.endsWith('.test.ts'));
  const untagged = files.filter(
    (file) => !/tag: '@smoke'/.test(readFileSync(`e2e/${file}`, 'utf8')),
  );
  expect(untagged).toEqual(files.filter((file) => file.endsWith('.slow.test.ts')));
});
