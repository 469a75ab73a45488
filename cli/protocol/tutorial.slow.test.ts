/** Runs each step of the protocol tutorial. `documented.slow.test.ts` runs its commands. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { loadProtocol, run, trace } from '../../package/index.ts';
import { listTutorialSteps } from '../../scripts/manual/examples.ts';
import { parseMarkdown } from '../../scripts/manual/markdown.ts';
import { loadSource } from '../../sim-core/testing/user-protocol.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-tutorial-'));
afterAll(() => rmSync(folder, { recursive: true }));

const tutorial = readFileSync(join(root, 'docs/guide/writing-protocols.md'), 'utf8');
const versions = [
  ...new Set(listTutorialSteps(parseMarkdown(tutorial)).map(({ source }) => source)),
];

const reference = readFileSync(join(root, 'docs/reference/protocol-api.md'), 'utf8');
const [, job] = /^```ts job\.ts\n(.*?)^```$/ms.exec(reference);
const [, bookings] = /^```ts bookings\.ts\n(.*?)^```$/ms.exec(reference);

function runNode(...args) {
  return execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
}

writeFileSync(join(folder, 'copy.ts'), versions.at(-1));
mkdirSync(join(folder, 'node_modules'));
symlinkSync(root, join(folder, 'node_modules/lightcone'), 'junction');
symlinkSync(join(root, 'node_modules/xstate'), join(folder, 'node_modules/xstate'), 'junction');

test.for(versions)('the code so far exchanges messages without an error: %#', async (source) => {
  const protocol = await loadProtocol(source);
  const [{ events }, { verdicts }] = [await trace(protocol), await run(protocol)];
  expect(events.filter(({ kind }) => kind === 'deliver').length).toBeGreaterThan(1);
  expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
});

test('the protocol passes a strict type check against the published types', () => {
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  const flags = [
    '--strict',
    '--noEmit',
    '--skipLibCheck',
    '--module',
    'preserve',
    '--target',
    'es2023',
  ];
  // An operation without a model may have no arguments.
  writeFileSync(
    join(folder, 'bare.ts'),
    versions[0].replace("'write', { value: 1 });", "'read');"),
  );
  writeFileSync(join(folder, 'bookings.ts'), bookings);
  writeFileSync(join(folder, 'job.ts'), job);
  expect(runNode(tsc, ...flags, 'copy.ts', 'bare.ts', 'bookings.ts', 'job.ts')).toBe('');
});

test('the test that the tutorial links to passes', () => {
  const page = readFileSync(join(root, 'docs/reference/api.md'), 'utf8');
  const [, example] = /^```js mine\.test\.mjs\n(.*?)^```$/ms.exec(page);
  writeFileSync(join(folder, 'mine.test.mjs'), example);
  runNode(join(root, 'lightcone.js'), 'init');
  expect(runNode('--test-reporter=tap', 'mine.test.mjs')).toContain('# pass 2');
});

test('check finds the lost update of the reference’s served requests, and proves the lock', () => {
  const [locked, unlocked] = ['main', 'no-lock'].map((variant) =>
    loadSource(bookings, variant)
      .check()
      .find(({ claim }) => claim === 'both-bookings-count'),
  );
  expect(locked.search).toMatchObject({ outcome: 'holds', isComplete: true });
  expect(unlocked.search.outcome).toBe('violated');
});

test('the reference’s machine can abandon a job that runs', () => {
  const protocol = loadSource(job);
  expect(protocol.find('no-errors').outcome).toBe('holds');
  expect(protocol.find('it-runs-anyway').outcome).toBe('violated');
});

test('the reference names every member of the API', () => {
  const members = ['sim', 'node', 'role', 'machine'].flatMap((file) => {
    const source = readFileSync(join(root, `sim-core/authoring/api/${file}.ts`), 'utf8');
    return [...source.matchAll(/^ {2}(?:readonly )?(\w+)\??[(<:]/gm)].map(([, name]) => name);
  });
  const code = reference.match(/`[^`\n]+`/g).join(' ');
  const missing = members.filter((name) => !new RegExp(`\\b${name}\\b`).test(code));
  expect(members.length).toBeGreaterThan(60);
  expect([...new Set(missing)]).toEqual(['getInitialSnapshot']);
});
