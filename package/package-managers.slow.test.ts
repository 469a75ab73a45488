/**
 * The Playwright fixture in projects of Yarn and pnpm, from CommonJS and from an ES module. Yarn
 * keeps each package in an archive, and pnpm hides the packages that a project does not name.
 */
import { exec } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import playwright from '@playwright/test/package.json' with { type: 'json' };
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../scripts/tools/command.ts';
import { chooseShare } from '../sim-core/testing/depth.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-managers-'));
const env = { ...process.env };
const run = async (line, cwd) => (await promisify(exec)(line, { cwd, env })).stdout.trim();

const BODY = `
test('a protocol with an import is searched', async ({ scenario }) => {
  await scenario.open('./bank.ts', { show: false });
  expect(scenario).toAlwaysHold('applied at most once');
});
test('the library runs a lesson', async () => {
  expect((await run({ scenario: 'store/counter' })).events).toBeGreaterThan(0);
});`;
const IMPORTS = `import { run } from 'lightcone';
import { expect, test } from 'lightcone/playwright';`;
const REQUIRES = `const { run } = require('lightcone');
const { expect, test } = require('lightcone/playwright');`;

const STARTER = readFileSync(join(ROOT, 'examples/starter.ts'), 'utf8');
const OWN_TEST = "import { test } from './fixtures.cjs';";

const FILES = {
  'package.json': '{ "name": "shop" }',
  'title.ts': 'export const TITLE = "Bank";',
  'bank.ts': `import { TITLE } from './title.ts';
${STARTER.replace(/(?<=protocol<\w+>\()'[^']*'/, 'TITLE')}`,
  'plain.spec.ts': IMPORTS + BODY,
  'module.spec.mts': IMPORTS + BODY,
  'common.spec.cjs': REQUIRES + BODY,
  // A project's own fixtures may be CommonJS, although its tests are ES modules.
  'fixtures.cjs': "exports.test = require('lightcone/playwright').test;",
  'mixed.spec.mts': `${IMPORTS.replace(', test', '')}${OWN_TEST}${BODY}`,
};

let packed;
beforeAll(async () => {
  const name = (await run(`npm pack --pack-destination "${folder}"`, ROOT)).split('\n').at(-1);
  packed = `lightcone@file:../${name} @playwright/test@${playwright.version}`;
  env.YARN_NPM_REGISTRY_SERVER = await run('npm config get registry', ROOT);
});
afterAll(() => rmSync(folder, { recursive: true }));

test.each(
  chooseShare('package managers', [
    ['Yarn', 'npx --yes --package @yarnpkg/cli-dist@4 yarn', 'add'],
    ['pnpm', 'npx --yes pnpm@12', 'add --allow-build=esbuild'],
  ]),
)('the fixture and the library load under %s', async (name, manager, add) => {
  const home = mkdtempSync(join(folder, name));
  for (const [file, text] of Object.entries(FILES)) writeFileSync(join(home, file), text);
  await run(`${manager} ${add} ${packed}`, home);
  const report = await run(`${manager} exec playwright test --workers 1 --reporter json`, home);
  expect(JSON.parse(report)).toMatchObject({ errors: [], stats: { expected: 8, unexpected: 0 } });
});
