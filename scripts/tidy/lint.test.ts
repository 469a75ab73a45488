/** Checks that lint reports each ban with our message, and that sim-core cannot use host APIs. */
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ROOT, runCommand, tool } from '../tools/command.ts';

/** A temporary repository of violations, with our lint configuration. */
let badRepository = '';

beforeAll(() => {
  badRepository = mkdtempSync(join(tmpdir(), 'lightcone-tidy-'));
  cpSync(join(ROOT, '.oxlintrc.json'), join(badRepository, '.oxlintrc.json'));
});

afterAll(() => rmSync(badRepository, { recursive: true, force: true }));

describe('lint', () => {
  const LONG = 'say();\n'.repeat(80);
  const MISTAKES: readonly (readonly [path: string, source: string, said: string])[] = [
    ['sim-core/a.ts', 'export const a = Date.now();', 'Virtual time only'],
    ['sim-core/b.ts', 'export const a = performance.now();', 'Virtual time only'],
    ['sim-core/c.ts', 'setTimeout(() => {});', 'The engine is synchronous'],
    [
      'sim-core/d.ts',
      'export const a = new WeakRef({});',
      'Garbage collection is nondeterministic',
    ],
    [
      'sim-core/e.ts',
      'new FinalizationRegistry(() => {});',
      'Garbage collection is nondeterministic',
    ],
    ['sim-core/f.ts', 'export const a = new Intl.Collator();', 'No locale'],
    ['scenarios/g.ts', 'export const a = Math.random();', 'Only exact functions'],
    ['sim-core/l.ts', 'export const a = Math.log(2);', 'Only exact functions'],
    ['sim-core/m.ts', 'export const { pow } = Math;', 'Only exact functions'],
    ['sim-core/n.ts', 'export const a = globalThis.a;', 'The engine uses no host APIs'],
    ['sim-core/o.ts', 'export const a = crypto.randomUUID();', 'Seeded randomness only'],
    ['scenarios/load.ts', 'export const a = Date.now();', 'Virtual time only'],
    ['scenarios/h.ts', "export { a } from '../app/a.ts';", 'The engine must not import the page'],
    ['sim-core/i.ts', "import 'react';", 'The engine must not import the page'],
    ['sim-core/j.ts', "import 'zustand';", 'The engine must not import the page'],
    ['sim-core/k.ts', "import 'd3-array';", 'The engine must not import the page'],
    ['app/a.ts', 'export const a = (b: any) => b;', 'no-explicit-any'],
    ['app/b.ts', '// @ts-ignore\nexport const a = 1;', 'ban-ts-comment'],
    ['app/l.ts', '// @ts-nocheck\nexport const a = 1;', 'ban-ts-comment'],
    ['app/c.ts', `export function a() {\n${LONG}}`, 'max-lines-per-function'],
    ['app/d.tsx', `export function A() {\n${LONG.slice(0, 65 * 7)}}`, 'max-lines-per-function'],
    ['app/e.ts', 'say();\n'.repeat(401), '(max-lines)'],
    ['app/f.ts', 'export const a = (b, c, d, e, f) => [b, c, d, e, f];', 'max-params'],
    ['app/g.ts', "import { h } from './h.ts';\nexport const g = h;", 'no-cycle'],
    ['app/h.ts', "import { g } from './g.ts';\nexport const h = g;", 'no-cycle'],
    ['app/i.tsx', 'export function A(p) {\n if (p.b) useState(1);\n}', 'rules-of-hooks'],
    ['app/j.ts', 'export const a = (b) => b == 1;', 'eqeqeq'],
    ['app/m.ts', "import 'node:fs';", 'no-nodejs-modules'],
    ['app/n.ts', 'export const a = process.argv;', 'no-restricted-globals'],
    ['app/k.ts', 'const a = 1;', 'no-unused-vars'],
  ];

  const messages = new Map<string, string>();

  beforeAll(async () => {
    for (const [path, source] of MISTAKES) {
      mkdirSync(dirname(join(badRepository, path)), { recursive: true });
      writeFileSync(join(badRepository, path), source);
    }
    const lint = tool(
      'oxlint',
      '--format=json',
      '--config',
      join(badRepository, '.oxlintrc.json'),
      badRepository,
    );
    const { diagnostics } = JSON.parse((await runCommand(lint)).output) as Report;
    for (const { filename, code, message, help } of diagnostics) {
      const path = filename.replaceAll('\\', '/').split('/').slice(-2).join('/');
      messages.set(path, `${messages.get(path) ?? ''}${code} ${message} ${help ?? ''}\n`);
    }
  });

  it.each(MISTAKES)('in %s catches %s', (path, _, message) => {
    expect(messages.get(path)).toContain(message);
  });
});

describe('the compiler', () => {
  const UNKNOWN = [
    ['setTimeout(() => {}, 1);', 'TS2304'],
    ['performance.now();', 'TS2304'],
    ["console.log('');", 'TS2584'],
    ['document.title;', 'TS2584'],
    ['window.name;', 'TS2304'],
    ["fetch('');", 'TS2304'],
    ['crypto.subtle;', 'TS2304'],
    ['new TextEncoder();', 'TS2304'],
    ["new URL('');", 'TS2304'],
    ['process.argv;', 'TS2591'],
  ] as const;

  it.each(['sim-core', 'scenarios'])('rejects host APIs in %s', async (folder) => {
    const project = join(badRepository, `leak-${folder}`);
    mkdirSync(project);
    const lines = UNKNOWN.map(([line]) => line);
    writeFileSync(join(project, 'leak.ts'), `export {};\n${lines.join('\n')}\n`);
    const settings = { extends: join(ROOT, folder, 'tsconfig.json'), include: ['leak.ts'] };
    writeFileSync(join(project, 'tsconfig.json'), JSON.stringify(settings));
    const { output } = await runCommand(tool('tsc', '-p', project, '--pretty', 'false'));
    const codes = [...output.matchAll(/leak\.ts\((\d+),\d+\): error (TS\d+)/g)];
    expect(codes.map(([, line, code]) => [lines[Number(line) - 2], code])).toEqual(UNKNOWN);
  });
});

interface Report {
  readonly diagnostics: readonly {
    readonly filename: string;
    readonly code: string;
    readonly message: string;
    readonly help?: string;
  }[];
}
