/** A family written outside the repository for an earlier release still works, unchanged. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../scripts/command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-outside-'));

beforeAll(() => {
  const family = join(ROOT, 'compatibility/testdata/outside-family');
  cpSync(family, join(folder, 'twopc'), { recursive: true });
  symlinkSync(ROOT, join(folder, 'clone'), 'junction');
});
afterAll(() => rmSync(folder, { recursive: true }));

test('check passes, in worker threads', () => {
  const { status, stdout } = lightcone('check twopc/crash --family twopc --cores 2');
  expect(stdout).toMatch(/\nAll 4 expectations are met\.\n$/);
  expect(status).toBe(0);
});

test('explore finds the bug in no-log', () => {
  const { status, stdout } = lightcone(
    'explore twopc/crash --variant no-log --family=twopc --json',
  );
  expect(JSON.parse(stdout).claims).toContainEqual(
    expect.objectContaining({ claim: 'split-decision', outcome: 'violated' }),
  );
  expect(status).toBe(1);
});

test('explore finds 804 states and no bug in log', () => {
  const env = { LIGHTCONE_FAMILY: join(folder, 'twopc') };
  const { status, stdout } = lightcone('explore twopc/crash --variant log --json', env);
  expect(JSON.parse(stdout)).toMatchObject({ reach: 'all', states: 804 });
  expect(status).toBe(0);
});

function lightcone(line, env = {}) {
  const options = { cwd: folder, env: { ...process.env, ...env }, encoding: 'utf8' };
  const result = spawnSync(process.execPath, ['clone/lightcone.js', ...line.split(' ')], options);
  expect(result.stderr).toBe('');
  return result;
}
