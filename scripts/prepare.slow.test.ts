/**
 * Tests the real build script and launcher in a tiny checkout whose CLI prints where it runs from.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ROOT } from './tools/command.ts';

const COPIED = [
  'lightcone.js',
  'cli/help.js',
  'scripts/prepare.js',
  'cli/build-stamp.js',
  'scripts/build/stage.js',
];
const WRITTEN = {
  'package.json': '{ "type": "module" }',
  'index.html': '<title>Page</title>',
  'vite.config.ts': 'export default {};',
  'scripts/build/library.ts': "export { default } from '../options.ts';",
  'scripts/options.ts': `export default {
    build: { ssr: true, outDir: 'lib', rolldownOptions: { input: { command: 'cli/main.ts' } } },
  };`,
  'cli/main.ts': `import word from '../elsewhere/word.ts';
    process.stdout.write(word + ' ' + import.meta.url.split('/').at(-2));`,
  'elsewhere/word.ts': "export default 'old';",
};

let checkout;

beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), 'lightcone-prepare-'));
  for (const path of COPIED) cpSync(join(ROOT, path), join(checkout, path));
  for (const [path, text] of Object.entries(WRITTEN)) write(path, text);
});
afterEach(() => rmSync(checkout, { recursive: true }));

test('without packages, the build and the launcher say how to install them', () => {
  expect(node(['scripts/prepare.js'])).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/^Lightcone is not built\. Its build tools are missing/),
  });
  expect(node(['lightcone', 'list'])).toMatchObject({
    status: 70,
    stderr: expect.stringContaining('Run “npm ci”'),
  });
});

test('the launcher uses a fresh lib/, and prepare rebuilds a stale one', () => {
  install();
  expect(launch()).toBe('old cli');
  expect(
    prepare()
      .match(/built .*/g)
      .toSorted(),
  ).toEqual(['built the command and the library', 'built the page']);
  expect(launch()).toBe('old lib');
  expect(prepare()).toBe('');
  write('elsewhere/word.ts', "export default 'new';");
  expect(launch()).toBe('new cli');
  expect(prepare()).toMatch(/^Building/);
  expect(launch()).toBe('new lib');
  write('scripts/options.ts', `${WRITTEN['scripts/options.ts']}\n`);
  expect(launch()).toBe('new cli');
});

test('an outside family runs on the sources although lib/ is fresh', () => {
  install();
  prepare();
  expect(launch()).toBe('old lib');
  expect(launch(['--family', 'mine'])).toBe('old cli');
  expect(launch(['--family=mine'])).toBe('old cli');
  expect(launch([], { LIGHTCONE_FAMILY: 'mine' })).toBe('old cli');
});

function write(path, text) {
  mkdirSync(dirname(join(checkout, path)), { recursive: true });
  writeFileSync(join(checkout, path), text);
}

function install() {
  symlinkSync(join(ROOT, 'node_modules'), join(checkout, 'node_modules'), 'junction');
}

function prepare() {
  const { status, stdout, stderr } = node(['scripts/prepare.js']);
  expect(status, stderr).toBe(0);
  return stdout;
}

function launch(args = [], env = {}) {
  return node(['lightcone', 'list', ...args], env).stdout;
}

function node(args, env = {}) {
  const options = { cwd: checkout, env: { ...process.env, ...env }, encoding: 'utf8' };
  return spawnSync(process.execPath, args, options);
}
