/** Runs each step of the protocol tutorial. `documented.slow.test.ts` runs its commands. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { loadProtocol, run, trace } from '../../package/index.ts';
import { listTutorialSteps } from '../../scripts/manual/examples.ts';
import { listCodeBlocks, parseMarkdown } from '../../scripts/manual/markdown.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-tutorial-'));
afterAll(() => rmSync(folder, { recursive: true }));

const tutorial = readFileSync(join(root, 'docs/guide/writing-protocols.md'), 'utf8');
const versions = [
  ...new Set(listTutorialSteps(parseMarkdown(tutorial)).map(({ source }) => source)),
];

function runNode(...args) {
  return execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
}

writeFileSync(join(folder, 'copy.ts'), versions.at(-1));
mkdirSync(join(folder, 'node_modules'));
symlinkSync(root, join(folder, 'node_modules/lightcone'), 'junction');

test.for(versions)('the code so far exchanges messages without an error: %#', async (source) => {
  const protocol = await loadProtocol(source);
  const { events } = await trace(protocol);
  const { verdicts } = await run(protocol);
  expect(events.filter(({ kind }) => kind === 'deliver').length).toBeGreaterThan(1);
  expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
});

test('the guides’ protocols pass a strict type check against the published types', () => {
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
  const others = ['lessons', 'assignments'].map((guide) => {
    const page = readFileSync(join(root, `docs/guide/writing-${guide}.md`), 'utf8');
    const [{ name, text }] = listCodeBlocks(parseMarkdown(page));
    writeFileSync(join(folder, name), text);
    return name;
  });
  expect(runNode(tsc, ...flags, 'copy.ts', 'bare.ts', ...others)).toBe('');
});

test('the test that the tutorial links to passes', () => {
  const page = readFileSync(join(root, 'docs/reference/api.md'), 'utf8');
  const [, example] = /^```js mine\.test\.mjs\n(.*?)^```$/ms.exec(page);
  writeFileSync(join(folder, 'mine.test.mjs'), example);
  runNode(join(root, 'lightcone.js'), 'init');
  expect(runNode('--test-reporter=tap', 'mine.test.mjs')).toContain('# pass 2');
});
