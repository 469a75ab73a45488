/** Help and version output. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { USUAL_BUDGET } from '../sim-core/checkers/search/problem.ts';
import { COMMANDS, toldAtOnce } from './help.js';

const root = fileURLToPath(new URL('..', import.meta.url));

test('every form of help lists every command', () => {
  const whole = toldAtOnce([]);
  for (const command of COMMANDS) expect(whole).toContain(`\n  lightcone ${command} `);
  for (const line of ['help', '--help', '-h', 'help nothing', 'nothing --help']) {
    expect(toldAtOnce(line.split(' '))).toBe(whole);
  }
});

test.each(COMMANDS)('help on %s describes only that command', (command) => {
  const told = toldAtOnce(['help', command]) ?? '';
  expect(told).toMatch(new RegExp(`^lightcone ${command} `));
  expect(told).toMatch(/\n\nExit status: 0/);
  expect(told.match(/^lightcone /gm)).toHaveLength(1);
  expect(toldAtOnce([command, '--help'])).toBe(told);
  expect(toldAtOnce([command, 'store/counter', '-h'])).toBe(told);
});

test('a command without a help flag prints no help', () => {
  expect(toldAtOnce(['run', 'store/counter'])).toBe(null);
  expect(toldAtOnce(['chek'])).toBe(null);
});

test('help states the actual default budget', () => {
  expect(toldAtOnce(['help', 'judge'])).toContain(`(default ${USUAL_BUDGET})`);
});

test('--version prints the package version', () => {
  const { version } = JSON.parse(readFileSync(`${root}/package.json`, 'utf8'));
  const { status, stdout } = node('lightcone', '--version');
  expect([status, stdout]).toEqual([0, `${version}\n`]);
});

test('help needs neither packages nor any other source file', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-help-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const path of ['package.json', 'lightcone.js', 'cli/help.js']) {
    cpSync(join(root, path), join(folder, path));
  }
  const { status, stdout } = node(join(folder, 'lightcone.js'), 'help');
  expect([status, stdout]).toEqual([0, `${toldAtOnce([])}\n`]);
});

function node(...args: readonly string[]) {
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}
