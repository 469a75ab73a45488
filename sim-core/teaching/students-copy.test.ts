/** The students' copy of a source. */
import { expect, test } from 'vitest';
import { joinSource } from '../spec/protocol-source.ts';
import { readStarter, toStarter, toStudentsCopy } from './students-copy.ts';

const SOLVED = '// BEGIN SOLUTION\nsolve();\n// END SOLUTION';

test('a solution becomes a gap, with its hint and its starter', () => {
  const source =
    'a\n  // BEGIN SOLUTION: Do it: now.\n  secret\n  // STARTER:   b\n  // END SOLUTION\nc';
  const copy = 'a\n  // Your code: Do it: now.\n    b\nc';
  expect(toStarter(source).value).toBe(copy);
  expect(readStarter(copy).value).toBe(copy);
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
  ['// Your code goes here\nsecret', /not marked/],
  ['/* BEGIN SOLUTION */ send({ a: secret });\n// END SOLUTION', /^Line 1.*line of their own/],
  [`${SOLVED}\n// BEGIN MODEL SOLUTION\nsecret`, /^Line 4.*no marker/],
  [`${SOLVED}\n//#region solution\nsecret`, /^Line 4.*no marker/],
  [`${SOLVED}\n/*\n * BEGIN SOLUTION\n */`, /^Line 5.*no marker/],
  [`// solve()\n${SOLVED}`, /^Line 1.*repeats the solution/],
  [`${SOLVED}\n//# sourceMappingURL=data:application/json;base64,e30=`, /^Line 4.*source map/],
])('refuses %j', (source, error) => expect(toStarter(source).error).toMatch(error));

test('prose about a solution is no marker', () => {
  const source =
    '// The solution starts with a lock.\n// STARTERS get a bonus.\n// Solution starts here';
  expect(toStudentsCopy(source.replace(/\n.*$/, '')).value).toBe(source.replace(/\n.*$/, ''));
  expect(toStarter(source.replace(/.*$/, SOLVED)).ok).toBe(true);
  expect(toStudentsCopy(source).error).toMatch(/^Line 3/);
});

function withFiles(main, texts) {
  const imports = Object.fromEntries(Object.keys(texts).map((name) => [`./${name}`, name]));
  const files = Object.entries(texts).map(([name, text]) => ({ name, text, imports: {} }));
  return joinSource(main, { imports, files, packages: null });
}

test('removes the solution of an imported file, which cannot be a gap', () => {
  const source = withFiles("import { a } from './a';\na();", { a: SOLVED });
  expect(toStudentsCopy(source).value).not.toContain('solve');
  expect(toStarter(source).error).toMatch(/edit only the main file/);
});

test('removes a file that only the solution uses', () => {
  const main = `import { a as solve } from './a';\nimport { b } from './b';\nb();\n${SOLVED}`;
  const copy = toStarter(withFiles(main, { a: 'secret', b: 'public' })).value;
  expect(copy).toBe(withFiles("import { b } from './b';\nb();\n// Your code", { b: 'public' }));
});
