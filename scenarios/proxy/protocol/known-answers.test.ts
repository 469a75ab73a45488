/**
 * Known-answer tests against MARO's real proxy. `testdata/calls.jsonl` has one case per line.
 * `built` is the result of v0.3, and `v01` is present where v0.1 differs. The proxy is `master_1`,
 * with three workers. Its sessions are s1, s2 ... in opening order. A message that `arrives` is
 * ready to be read.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCase } from './testing/case.ts';

const CASES = readFileSync(join(import.meta.dirname, './testdata/calls.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

test.each(CASES)('v0.3: $case', ({ steps, built }) => {
  expect(runCase(steps, 'v0.3')).toEqual(built);
});

test.each(CASES)('v0.1: $case', ({ steps, built, v01 }) => {
  expect(runCase(steps, 'v0.1')).toEqual(v01 ?? built);
});

test('there are 32 cases', () => {
  expect(CASES).toHaveLength(32);
});
