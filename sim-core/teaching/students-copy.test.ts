/** The students' copy of a source. */
import { expect, test } from 'vitest';
import { joinSource } from '../spec/protocol-source.ts';
import { toStarter, toStudentsCopy } from './students-copy.ts';

test('a solution becomes a gap, with its hint and its starter', () => {
  const source =
    'a\n  // BEGIN SOLUTION: Do it: now.\n  secret\n  // STARTER:   b\n  // END SOLUTION\nc';
  const copy = 'a\n  // Your code: Do it: now.\n    b\nc';
  expect(toStarter(source).value).toBe(copy);
  expect(toStarter(copy).value).toBe(copy);
});

test.each([
  ['//begin solution', '//end solution'],
  ['/* BEGIN SOLUTION */', '/* END SOLUTION */'],
  ['// Solution start', '// Solution end'],
  ['// --- BEGIN_SOLUTION ---', '// ### End of solution'],
  ['// BEGIN SOLUTION\r', '// END SOLUTION\r'],
])('%s is a marker', (begin, end) => {
  const region = `${begin}\nsecret\n${end}\n`;
  expect(toStudentsCopy(`${region}a\n${region}`).value).toBe('// Your code\na\n// Your code\n');
});

test.each([
  ['// BEGIN SOLUTION\nsecret', /^Line 1.*no END/],
  ['// BEGIN SOLUTION\n// BEGIN SOLUTION\n// END SOLUTION', /^Line 1.*no END/],
  ['// BEGIN SOLUTON\nsecret\n// END SOLUTION', /^Line 3.*no BEGIN/],
  ['secret // BEGIN SOLUTION\n// END SOLUTION', /^Line 1.*line of their own/],
  ['// STARTER: a', /^Line 1: STARTER belongs/],
  ['secret', /not marked/],
])('refuses %j', (source, error) => expect(toStarter(source).error).toMatch(error));

test('prose about a solution is no marker', () => {
  const source =
    '// The solution starts with a lock.\n// STARTERS get a bonus.\n// Solution starts here';
  expect(toStudentsCopy(source.replace(/\n.*$/, '')).value).toBe(source.replace(/\n.*$/, ''));
  expect(toStudentsCopy(source).error).toMatch(/^Line 3/);
});

test('removes the solutions of imported files', () => {
  const files = [{ name: 'a.ts', text: '// BEGIN SOLUTION\nsecret\n// END SOLUTION', imports: {} }];
  const copy = toStarter(joinSource('main', { imports: {}, files, packages: null })).value;
  expect(copy).toMatch(/^main\n.*Your code/);
  expect(copy).not.toContain('secret');
});
