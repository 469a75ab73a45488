/**
 * Checks that the quick tier, which runs the tests tagged `@smoke`, leaves out no file by
 * accident. A file without a smoke test must be named `*.slow.test.ts`. Such a file is a broad
 * sweep, runs long searches, or tests a feature that has a smoke test in another file.
 */
import { expect } from '@playwright/test';
import { readdirSync, readFileSync } from 'node:fs';
import { plainTest } from './fixtures.ts';

plainTest('a test file has a smoke test unless it is named slow', { tag: '@smoke' }, () => {
  const files = readdirSync('e2e').filter((file) => file.endsWith('.test.ts'));
  const untagged = files.filter(
    (file) => !/tag: '@smoke'/.test(readFileSync(`e2e/${file}`, 'utf8')),
  );
  expect(untagged).toEqual(files.filter((file) => file.endsWith('.slow.test.ts')));
});
