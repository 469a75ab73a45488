/** Help and version output. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { DEFAULT_BUDGET } from '../sim-core/checkers/search/problem.ts';
import { COMMANDS, getHelpText } from './help.js';

const root = fileURLToPath(new URL('..', import.meta.url));

test('every form of help lists every command', () => {
  const whole = getHelpText([]);
  for (const command of COMMANDS) expect(whole).toContain(`\n  lightcone ${command} `);
  for (const line of ['help', '--help', '-h', 'help nothing', 'nothing --help']) {
    expect(getHelpText(line.split(' '))).toBe(whole);
  }
});

test.each(COMMANDS)('help on %s describes only that command', (command) => {
  const text = getHelpText(['help', command]) ?? '';
  expect(text).toMatch(new RegExp(`^lightcone ${command} `));
  expect(text).toMatch(/\n\nExit status: 0/);
  expect(text.match(/^lightcone /gm)).toHaveLength(1);
  expect(getHelpText([command, '--help'])).toBe(text);
  expect(getHelpText([command, 'store/counter', '-h'])).toBe(text);
});

test('a command without a help flag prints no help', () => {
  expect(getHelpText(['run', 'store/counter'])).toBe(null);
  expect(getHelpText(['chek'])).toBe(null);
});

test('help states the actual default budget', () => {
  expect(getHelpText(['help', 'judge'])).toContain(`(default ${DEFAULT_BUDGET})`);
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
  expect([status, stdout]).toEqual([0, `${getHelpText([])}\n`]);
});

function node(...args: readonly string[]) {
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}
