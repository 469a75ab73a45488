/** A family outside the repository runs in the commands, with `--family`. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../scripts/tools/command.ts';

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

test('a swarm finds the bug in no-log, in a worker thread', () => {
  const { status, stdout } = lightcone(
    'explore twopc/crash --variant no-log --family=twopc --swarm --claim split-decision --cores 1',
  );
  expect(stdout).toMatch(/✕ +split-decision /);
  expect(status).toBe(1);
});

test('explore is not green for a claim with a misspelt event kind', () => {
  cpSync(join(folder, 'twopc'), join(folder, 'misspelt'), { recursive: true });
  const file = join(folder, 'misspelt/claims.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace("['decided']", "['decide']"));
  const args = ['clone/lightcone.js', 'explore', 'twopc/crash', '--family', 'misspelt', '--json'];
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  expect(JSON.parse(stdout).claims).toMatchObject([
    { outcome: 'holds', exercised: false, hint: expect.stringContaining('“decided”') },
  ]);
  expect(status).toBe(2);
});

test('explore finds 804 states and no bug in log', () => {
  const env = { LIGHTCONE_FAMILY: join(folder, 'twopc') };
  const { status, stdout } = lightcone('explore twopc/crash --variant log --json', env);
  expect(JSON.parse(stdout)).toMatchObject({ reach: 'all', states: 804 });
  expect(status).toBe(0);
});

test.each([
  {
    command: 'run twopc/crash',
    file: 'protocol.ts',
    before: 'c.votes.length ===',
    insert: 'Math.random() < 2 && ',
    call: 'Math.random',
  },
  {
    // A rule that catches the error, in a worker thread.
    command: 'check twopc/crash --cores 2',
    file: 'claims.ts',
    before: 'first ??=',
    insert: 'try { Date.now(); } catch {} ',
    call: 'Date.now',
  },
  {
    command: 'explore twopc/crash',
    file: 'scenarios.ts',
    before: 'const lesson',
    insert: "import { randomUUID as id } from 'node:crypto'; export const ID = id(); ",
    call: 'crypto.randomUUID',
  },
])('$command rejects $call and names its line', ({ command, file, before, insert, call }) => {
  const family = command.split(' ')[0];
  cpSync(join(folder, 'twopc'), join(folder, family), { recursive: true });
  const path = join(folder, family, file);
  const source = readFileSync(path, 'utf8');
  writeFileSync(path, source.replace(before, insert + before));
  const line = source.slice(0, source.indexOf(before)).split('\n').length;
  const { status, stdout, stderr } = spawn(`${command} --family ${family}`);
  expect(stderr).toContain(`The family calls ${call} at ${join(family, file)}:${line}, so`);
  expect(stderr).toContain('Declare reads:');
  expect(stderr).not.toContain('internal error');
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
});

function lightcone(line, env = {}) {
  const result = spawn(line, env);
  expect(result.stderr).toBe('');
  return result;
}

function spawn(line, env = {}) {
  const options = { cwd: folder, env: { ...process.env, ...env }, encoding: 'utf8' };
  return spawnSync(process.execPath, ['clone/lightcone.js', ...line.split(' ')], options);
}
