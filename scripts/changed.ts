/**
 * Runs the unit tests of both tiers, except those that have passed with the same inputs. CI and the
 * tiers never read this cache.
 *
 *     npm run test:changed               every test file that a change can affect
 *     npm run test:changed -- sweep      only those with one of these words in their paths
 *     npm run test:changed -- --list     names the files, and runs nothing
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { startVitest } from 'vitest/node';
import { count } from '../sim-core/base/text/format.ts';
import { DEPTH } from '../sim-core/testing/depth.ts';
import { computeKeys, isUnitTest } from './changed/keys.ts';
import { ROOT } from './tools/command.ts';
import { findDeepFiles } from './test/deep-files.ts';
import { parseReport } from './test/tally.ts';

/** For each test file, the key with which it last passed. */
const CACHE = join(ROOT, '.cache/passed-tests.json');

const args = process.argv.slice(2);
const words = args.filter((word) => word !== '--list');
const keys = readKeys();
const tests = [...keys.keys()];
const unknown = words.find((word) => !tests.some((test) => test.includes(word)));
if (unknown !== undefined) {
  process.stderr.write(`No test file matches “${unknown}”. Give part of a path, or --list.\n`);
  process.exit(2);
}

const stored = existsSync(CACHE) ? readFileSync(CACHE, 'utf8') : null;
const cache = parseReport<Record<string, string | undefined>>(stored) ?? {};
const affected = tests.filter((test) => cache[test] !== keys.get(test));
const selected = affected.filter(
  (test) => words.length === 0 || words.some((word) => test.includes(word)),
);

print(`${count(selected.length, 'test file')} to run.`);
if (args.includes('--list')) selected.forEach(print);
else if (selected.length > 0) storePasses(await runTests(selected));
print('Left out:');
print(`  ${count(tests.length - affected.length, 'test file')} that passed with the same inputs`);
if (words.length > 0) print(`  ${affected.length - selected.length} others that you did not name`);
print('  the static checks and the browser tests, which “npm test -- long” runs');

function readKeys(): Map<string, string> {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const paths = execFileSync('git', list, { cwd: ROOT, encoding: 'utf8' })
    .split('\0')
    .filter((path) => statSync(join(ROOT, path), { throwIfNoEntry: false })?.isFile());
  const files = new Map(paths.map((path) => [path, readFileSync(join(ROOT, path))]));
  const environment = `${process.version} ${process.env['LIGHTCONE_SEED']}`;
  const found = computeKeys(paths.filter(isUnitTest), files, environment);
  for (const test of findDeepFiles().filter(isUnitTest))
    found.set(test, `${found.get(test)} ${DEPTH}`);
  return found;
}

/** Returns the files in which every test passed. Vitest sets the exit code. */
async function runTests(paths: readonly string[]): Promise<string[]> {
  // These folders test the built command and library.
  if (paths.some((path) => /^(?:cli|compatibility|package)\//.test(path))) {
    execFileSync(process.execPath, ['scripts/prepare.js'], { cwd: ROOT, stdio: 'inherit' });
  }
  const { state } = await startVitest(
    'test',
    paths.map((path) => join(ROOT, path)),
    { root: ROOT, watch: false, update: 'none', reporters: ['minimal'] },
  );
  // Such an error belongs to no file, so any of them may be at fault.
  if (state.getUnhandledErrors().length > 0) return [];
  return state
    .getTestModules()
    .filter((file) => file.state() === 'passed' && file.children.allTests('skipped').next().done)
    .map((file) => file.relativeModuleId);
}

/** A pass does not count if the test's inputs were edited while it ran. */
function storePasses(passed: readonly string[]): void {
  const current = readKeys();
  for (const test of passed) if (current.get(test) === keys.get(test)) cache[test] = keys.get(test);
  mkdirSync(dirname(CACHE), { recursive: true });
  writeFileSync(CACHE, JSON.stringify(cache));
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
