/** Where the editor opens in a student's file, and what it folds. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findGap, findGraderPart } from './find-gap.ts';

const GRADER = '  // The grader uses its own copy of everything below.';
const STARTER = ['a', 'on(() => {', '  // Your code: a hint', '});', GRADER, 'b'].join('\n');

test('finds the line below the comment, or else the place that the comment had', () => {
  expect(findGap(`\r\n${STARTER}`, STARTER)).toBe(5);
  const solved = STARTER.replace(/\/\/ Your code.*/, 'mine();');
  expect(findGap(`helper();\n${solved}`, STARTER)).toBe(4);
  expect(findGap(solved.replace('on(()', 'on((me)'), STARTER)).toBe(2);
  expect(findGap('', STARTER)).toBe(1);
});

test('folds the grader’s part, unless the student has to work in it', () => {
  expect(findGraderPart(STARTER, 3)).toBe(5);
  expect(findGraderPart(`${STARTER}\n// Your code`, 3)).toBeNull();
  expect(findGraderPart(STARTER, 6)).toBeNull();
  expect(findGraderPart('// Your code', 1)).toBeNull();
});

test('opens a released draft at its gap, although its first line differs', () => {
  const folder = 'compatibility/testdata/files-9150c62/starters';
  const released = readFileSync(`${folder}/two-phase-commit.ts.txt`, 'utf8');
  const draft = released.replace(/\/\/ Your code.*/, 'mine();');
  expect(draft.split('\n')[findGap(draft, `// New\n${released}`) - 1]).toContain('mine();');
});
