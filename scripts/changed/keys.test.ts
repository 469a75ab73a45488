import { expect, it } from 'vitest';
import { readRepository } from '../tidy/repository.ts';
import { isSweep } from '../test/deep-files.ts';
import { computeKeys, isUnitTest, type Files } from './keys.ts';

function listAffected(tests: string[], files: Files, ...changed: string[]): string[] {
  const edits = changed.map((path) => [path, `${files.get(path)}\n`] as const);
  const before = computeKeys(tests, files, '');
  const after = computeKeys(tests, new Map([...files, ...edits]), '');
  return tests.filter((test) => before.get(test) !== after.get(test));
}

const FILES = new Map(
  Object.entries({
    'a.test.ts': `import './a.ts'; import type { B } from './b.ts';`,
    'a.ts': `import '#lightcone'; import './a.txt?raw';`,
    'a.txt': '',
    'b.test.ts': `await import('./b.ts');`,
    'b.ts': `export * from './engine.ts';`,
    'engine.ts': '',
    'reader.test.ts': `import './reader.ts';`,
    'reader.ts': `import 'node:fs';`,
    'sim-core/authoring/api/public.ts': `import '../../../engine.ts';`,
    'scripts/test/setup.ts': `import '../../guard.ts';`,
    'guard.ts': '',
  }),
);
const TESTS = [...FILES.keys()].filter(isUnitTest);

it.each([
  ['a.txt', ['a.test.ts', 'reader.test.ts']],
  ['b.ts', ['b.test.ts', 'reader.test.ts']],
  ['new.md', ['reader.test.ts']],
  ['engine.ts', TESTS],
  ['guard.ts', TESTS],
  ['package-lock.json', TESTS],
])('a change to %s affects %j', (changed, affected) => {
  expect(listAffected(TESTS, FILES, changed)).toEqual(affected);
});

it('keeps a key until a file or the environment changes', () => {
  expect(listAffected(TESTS, FILES)).toEqual([]);
  expect(computeKeys(TESTS, FILES, 'v20')).not.toEqual(computeKeys(TESTS, FILES, 'v22'));
});

it('a change to a family’s code or data affects only that family’s sweep', () => {
  const files = new Map(readRepository().map(({ path, source }) => [path, source]));
  const changed = ['scenarios/locks/lessons/lease/scenario.ts', 'scenarios/raft/fingerprints.txt'];
  expect(listAffected([...files.keys()].filter(isSweep), files, ...changed)).toEqual([
    'scenarios/locks/sweep.slow.test.ts',
    'scenarios/raft/sweep.slow.test.ts',
  ]);
});
