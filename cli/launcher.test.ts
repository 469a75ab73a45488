/** The launcher, `lightcone.js`, when its output cannot be written or its build is missing. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  cpSync,
  existsSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { getHelpText } from './help.js';

const root = fileURLToPath(new URL('..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-launcher-'));
const output = join(folder, 'output.txt');
afterAll(() => rmSync(folder, { recursive: true }));

test('output to a file is complete, and follows what the file already holds', async () => {
  const file = openSync(output, 'w');
  writeSync(file, 'first\n');
  const options = { cwd: root, encoding: 'utf8', stdio: ['ignore', file, 'pipe'] };
  const result = spawnSync(process.execPath, ['lightcone.js', 'help'], options);
  closeSync(file);
  expect(result).toMatchObject({ status: 0, stderr: '' });
  expect(readFileSync(output, 'utf8')).toBe(`first\n${await getHelpText([])}\n`);
});

test('a closed pipe is not an error', async () => {
  const child = spawn(process.execPath, ['lightcone.js', 'help'], { cwd: root });
  child.stdout.destroy();
  expect(await Promise.all([text(child.stderr), once(child, 'close')])).toEqual(['', [0, null]]);
});

test.each([
  ['npm with --ignore-scripts', []],
  ['Bun, which keeps the sources', ['cli/main.ts', 'cli/build-stamp.js']],
])('an unbuilt install by %s says how to get a built one', (_, sources) => {
  const installed = join(mkdtempSync(join(folder, 'project-')), 'node_modules/lightcone');
  const packed = ['package.json', 'lightcone.js', 'cli/help.js', 'docs/guide/install.md'];
  for (const path of [...packed, ...sources]) cpSync(join(root, path), join(installed, path));
  const args = [join(installed, 'lightcone.js'), 'run', 'store/counter'];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(status).toBe(70);
  expect(stderr).toMatch(/^Lightcone was installed without being built\..*“npm pack”/s);
  expect(existsSync(/^See (.*)$/m.exec(stderr)?.[1] ?? '')).toBe(true);
});
