/** The two tiers: every test file is in one, CI runs both, and arguments select stages. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT, tool } from '../command.ts';
import { readRepository } from '../tidy/repository.ts';
import { selectTiers } from './select.ts';
import { TIERS } from './stages.ts';

it('puts every Vitest file into exactly one project, by its name', () => {
  const { program, args } = tool('vitest', 'list', '--filesOnly', '--json');
  const listed = JSON.parse(execFileSync(program, args, { cwd: ROOT, encoding: 'utf8' }));
  const found = listed.map(({ file, projectName }) => {
    return `${projectName.replace('-isolated', '')} ${relative(ROOT, file).replaceAll(sep, '/')}`;
  });
  const expected = readRepository()
    .filter(({ path }) => /\.test\.tsx?$/.test(path) && !path.startsWith('e2e/'))
    .map(({ path }) => `${path.includes('.slow.test.') ? 'slow' : 'quick'} ${path}`);
  expect(found.toSorted()).toEqual(expected.toSorted());
});

it('runs both tiers in CI', () => {
  const script = readFileSync(join(ROOT, '.ci/run'), 'utf8');
  expect(script.match(/^npm (?:test|run test:slow)$/gm)).toEqual(['npm test', 'npm run test:slow']);
});

it.each([
  [[], ['quick']],
  [['slow'], ['slow']],
  [['long'], ['quick', 'slow']],
])('runs whole tiers for %j', (args, names) => {
  expect(selectTiers(args, TIERS).value).toEqual(TIERS.filter(({ name }) => names.includes(name)));
});

it('runs only the stages that a word names, and rejects a word that names none', () => {
  const { value } = selectTiers(['lint', 'format'], TIERS);
  expect(value.flatMap(({ stages }) => stages.map(({ name }) => name))).toEqual(['lint', 'format']);
  expect(selectTiers(['lint', 'tpyes'], TIERS).error).toMatch(/^No stage matches “tpyes”/);
});
