/**
 * A Playwright test that a released page saved, against the built package. It checks the
 * linearizability of writes alone, so it runs unchanged only without `strict`.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { BROWSER_ARGS } from '../scripts/tools/browser.ts';
import { ROOT, tool } from '../scripts/tools/command.ts';
import { copyReleasedFiles } from './testing/released-folder.ts';

const folder = copyReleasedFiles();
afterAll(() => rmSync(folder, { recursive: true }));

test('the saved test of a live cluster passes without “strict”', () => {
  const launchOptions = { args: BROWSER_ARGS, executablePath: process.env['LIGHTCONE_BROWSER'] };
  // Playwright would compile the linked package, because its real path is outside `node_modules`.
  const build = { external: ['**/*.js'] };
  const use = { launchOptions, strict: false };
  const config = { timeout: 15 * 60_000, reporter: 'json', build, use };
  writeFileSync(join(folder, 'playwright.config.mjs'), `export default ${JSON.stringify(config)};`);
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(ROOT, join(folder, 'node_modules/lightcone'), 'junction');

  const { args } = tool('playwright', 'test');
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(0);
  expect(JSON.parse(stdout).stats).toMatchObject({ expected: 1, skipped: 0 });
});
