/** Follows the tutorial in `docs/guide/writing-protocols.md`, with its own code and commands. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-tutorial-'));
afterAll(() => rmSync(folder, { recursive: true }));

const manual = readFileSync(join(root, 'docs/guide/writing-protocols.md'), 'utf8');

const tutorial = manual.slice(0, manual.indexOf('## Reference'));

function listBlocks(language) {
  return [...tutorial.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'))].map(
    ([, code]) => code,
  );
}

function runNode(...args) {
  return execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
}

const [skeleton, ...additions] = listBlocks('ts');
writeFileSync(
  join(folder, 'copy.ts'),
  skeleton.replace(/\}\);\n$/, () => `${additions.join('\n')}});\n`),
);
mkdirSync(join(folder, 'node_modules'));
symlinkSync(root, join(folder, 'node_modules/lightcone'), 'junction');

const squeeze = (text) => text.replace(/\s+/g, ' ').trim();

test.for(listBlocks('console'))('a command prints what the tutorial quotes: %#', (block) => {
  const [command, ...quoted] = block.trim().split('\n');
  const args = command.replace('$ npx lightcone ', '').split(' ');
  const output = squeeze(runNode(join(root, 'lightcone.js'), ...args));
  expect(quoted.length).toBeGreaterThan(0);
  for (const line of quoted) expect(output).toContain(squeeze(line));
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
  expect(runNode(tsc, ...flags, 'copy.ts')).toBe('');
});

test('the test at the end of the tutorial passes', () => {
  writeFileSync(join(folder, 'copy.test.mjs'), listBlocks('js')[0]);
  expect(runNode('--test-reporter=tap', 'copy.test.mjs')).toContain('# pass 1');
});

test('the reference names every member of the API', () => {
  const members = ['sim', 'node', 'role', 'machine'].flatMap((file) => {
    const source = readFileSync(join(root, `sim-core/authoring/api/${file}.ts`), 'utf8');
    return [...source.matchAll(/^ {2}(?:readonly )?(\w+)\??[(<:]/gm)].map(([, name]) => name);
  });
  const reference = manual.slice(manual.indexOf('## Reference'));
  const code = reference.match(/`[^`\n]+`/g).join(' ');
  const missing = members.filter((name) => !new RegExp(`\\b${name}\\b`).test(code));
  expect(members.length).toBeGreaterThan(60);
  expect([...new Set(missing)]).toEqual(['getInitialSnapshot']);
});
