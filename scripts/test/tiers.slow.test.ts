/** The tiers: CI runs every test file once, and the deep tier finds every long loop. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT, tool } from '../tools/command.ts';
import { readRepository } from '../tidy/repository.ts';
import { selectTests } from './select.ts';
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

it('gives every test file to exactly one stage of CI', () => {
  const stages = [...TIERS.quick.stages, ...TIERS.slow.stages];
  const tests = readRepository().filter(({ path }) => /\.test\.tsx?$/.test(path));
  for (const { path } of tests) {
    expect(
      stages.filter(({ pattern }) => pattern?.test(path)),
      path,
    ).toHaveLength(1);
  }
});

it('runs every file with two depths in the deep tier', () => {
  const users = readRepository().filter(({ path, source }) => {
    const isMechanism =
      /^(?:sim-core\/testing\/depth|scripts\/(?!.*\.test\.)|scenarios\/testing\/sweep\/)/;
    const usesDepth = /from '[\w./-]*\/depth\.ts'/;
    return /\.tsx?$/.test(path) && !isMechanism.test(path) && usesDepth.test(source);
  });
  const [{ stages }] = selectTests(['deep']).value.tiers;
  const files = stages.flatMap((stage) => stage.files ?? []);
  expect(users.length).toBeGreaterThan(5);
  for (const { path, source } of users) {
    expect(files).toContain(path);
    if (path.startsWith('e2e/')) expect(source, path).toContain('@deep');
  }
});
