/**
 * Version consistency tests. XState must be pinned, because the kernel's fast path copies private
 * fields of its snapshots. The page bundles XState and `lib/` imports it, so only an exact version
 * gives both the same code.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../package.json' with { type: 'json' };
import { ROOT } from './tools/command.ts';

interface Lock {
  readonly version: string;
  readonly packages: Readonly<Record<string, { readonly version: string }>>;
}

const lock = readJson('package-lock.json') as Lock;

test('XState is pinned to the version that is locked and installed', () => {
  const { xstate } = manifest.dependencies;
  expect(xstate).toMatch(/^\d+\.\d+\.\d+$/);
  expect(lock.packages['']).toMatchObject({ dependencies: { xstate } });
  expect(lock.packages['node_modules/xstate']).toMatchObject({ version: xstate });
  expect(readJson('node_modules/xstate/package.json')).toMatchObject({ version: xstate });
});

test('the lock file has the version of the package', () => {
  expect([lock.version, lock.packages['']?.version]).toEqual([manifest.version, manifest.version]);
});

test('the install guide names the tarball of this version', () => {
  const text = readFileSync(join(ROOT, 'docs/guide/install.md'), 'utf8');
  const names = new Set(text.match(/lightcone-[\d.]+tgz/g));
  expect([...names]).toEqual([`lightcone-${manifest.version}.tgz`]);
});

function readJson(path: string): unknown {
  return JSON.parse(readFileSync(join(ROOT, path), 'utf8'));
}
