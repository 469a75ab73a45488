/** Build stamps: the changes that make a build stale, and those that leave it fresh. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isFresh, LIBRARY, PAGE, runStamped } from './build-stamp.js';

const SOURCE = 'sim-core/time.ts';
const STAMP = 'lib/.vite/stamp.json';
const FILES = [SOURCE, 'package-lock.json', 'scenarios/a/searched.json', 'docs/imported.txt'];

let root;
const at = (path) => join(root, path);
const remove = (path) => fs.rmSync(at(path), { recursive: true });

/** Every file gets the same mtime, and by default the same size, so neither reveals an edit. */
function write(path, text = 'new') {
  fs.mkdirSync(dirname(at(path)), { recursive: true });
  fs.writeFileSync(at(path), text);
  fs.utimesSync(at(path), 1000, 1000);
}

/** Waits for the file system's clock to advance, as it does during any real build. */
function tick() {
  const now = () => (write('.clock'), fs.statSync(at('.clock')).ctimeMs);
  for (const start = now(); now() === start;);
}

async function build(meanwhile = () => {}, target = LIBRARY) {
  await runStamped(root, target, async (addInput) => {
    addInput('docs/imported.txt');
    write(`${target.outDir}/chunk.js`, 'old');
    tick();
    meanwhile();
  });
}

beforeEach(async () => {
  root = fs.mkdtempSync(join(tmpdir(), 'lightcone-stamp-'));
  for (const path of FILES) write(path, 'old');
  await build();
  expect(isFresh(root, LIBRARY)).toBe(true);
});
afterEach(() => fs.rmSync(root, { recursive: true }));

test.each([
  ...FILES.map((path) => [`${path} is edited`, () => write(path)]),
  ['a source is replaced', () => (write('backup'), fs.renameSync(at('backup'), at(SOURCE)))],
  ['a source is deleted', () => remove(SOURCE)],
  ['a source is added', () => write('cli/new/command.ts')],
  ['packages are installed', () => write('node_modules/.package-lock.json')],
  ['an output is edited', () => write('lib/chunk.js')],
  ['an output is deleted', () => remove('lib/chunk.js')],
  ['the stamp is deleted', () => remove(STAMP)],
  ['the stamp is truncated', () => fs.truncateSync(at(STAMP), 50)],
  ['a source is edited during the build', () => build(() => write(SOURCE))],
  ['a source is added during the build', () => build(() => write('cli/new.ts'))],
  ['a source is deleted during the build', () => build(() => remove(SOURCE))],
  ['an edit is undone during the build', () => build(() => (write(SOURCE), write(SOURCE, 'old')))],
  ['the build fails', () => expect(build(() => remove('missing'))).rejects.toThrow('ENOENT')],
])('a build is stale after %s', async (_, change) => {
  await change();
  expect(isFresh(root, LIBRARY)).toBe(false);
});

test.each([
  'sim-core/time.test.ts',
  'sim-core/testing/tiny.ts',
  'scenarios/a/testdata/run.json',
  'scenarios/a/fingerprints.txt',
  'cli/.main.ts.swp',
  'docs/guide/explore.md',
  'app/main.tsx',
])('the library stays fresh after %s is written', (path) => {
  write(path);
  expect(isFresh(root, LIBRARY)).toBe(true);
});

test('every public file is an input of the page', async () => {
  await build(undefined, PAGE);
  expect(isFresh(root, PAGE)).toBe(true);
  write('public/robots.txt');
  expect(isFresh(root, PAGE)).toBe(false);
});

test('a copied checkout is fresh until its own sources change', ({ onTestFinished }) => {
  const copy = `${root}-copy`;
  fs.cpSync(root, copy, { recursive: true });
  onTestFinished(() => fs.rmSync(copy, { recursive: true }));
  expect(isFresh(copy, LIBRARY)).toBe(true);
  fs.writeFileSync(join(copy, SOURCE), 'new');
  expect([isFresh(root, LIBRARY), isFresh(copy, LIBRARY)]).toEqual([true, false]);
});

test.each(['sim-core/new.ts', 'scenarios/a/b/new.ts', 'cli/new.ts'])(
  'a build of folders that had not changed for a while is stale after %s is added',
  async (path) => {
    const later = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000);
    await build();
    later.mockRestore();
    expect(JSON.parse(fs.readFileSync(at(STAMP), 'utf8')).folders).not.toBeNull();
    expect(isFresh(root, LIBRARY)).toBe(true);
    write(path);
    expect(isFresh(root, LIBRARY)).toBe(false);
  },
);

test('an edit does not matter to a caller that does not use the file', () => {
  write(SOURCE);
  expect([/^sim-core/, /^cli/].map((unused) => isFresh(root, LIBRARY, unused))).toEqual([
    true,
    false,
  ]);
});
