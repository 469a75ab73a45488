/** Protocols that import files and packages, in Node and in QuickJS. */
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { loadProtocol } from '../../package/index.ts';
import { loadProtocolSource } from '../../quickjs/load-source.ts';
import { whyQuickJS } from '../../sim-core/authoring/source/load-trusted.ts';
import { runJob } from '../../sim-core/jobs/execute.ts';
import { toSeedSpec } from '../../sim-core/run/steps/example.ts';
import { run } from '../../sim-core/run/run.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import { packCode, unpackCode } from '../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import { readRunFile, writeRunFile } from '../../sim-core/spec/run-file.ts';
import { loadProtocolScenario } from '../protocol/load.ts';
import { readProtocolFile, readSource } from '../protocol/read-source.ts';
import { ProtocolWatcher } from '../protocol/watcher.ts';
import { createProject, writeProtocol as write } from './testing/project.ts';

/** Returns the error or the first violation, or null. Both engines must agree on it. */
async function findFailure(source) {
  const [direct, isolated] = await Promise.all(
    [true, false].map(async (isTrusted) => {
      const loaded = await loadProtocolSource(source, undefined, isTrusted);
      if (!loaded.ok) return { sentence: loaded.error, line: loaded.line, file: loaded.file };
      const { verdicts } = run(loaded.value, toSeedSpec(loaded.value, 'main', 1));
      const failed = verdicts.filter(({ outcome }) => outcome === 'violated');
      const { sentence, line, file } = failed.find(({ code }) => code) ?? failed[0] ?? {};
      return sentence ? { sentence, line, file } : null;
    }),
  );
  expect(isolated).toEqual(direct);
  return direct;
}

const bundle = (imports, value, files, inside?) =>
  readSource(createProject(write(imports, value), files, inside)).value;

const PACKAGE = 'node_modules/p/index.js';

test.each([
  [
    'a second file',
    `import { majority } from './lib/quorum.ts';`,
    'majority(5)',
    { 'lib/quorum.ts': 'export const majority = (n: number) => (n >> 1) + 1;' },
  ],
  [
    'zod, whose schemas fill caches',
    `import { z } from 'zod'; const S = z.object({ n: z.number().min(1) });`,
    'S.parse({ n: 3 }).n',
    {},
  ],
  [
    'an index, types, JSON, CommonJS and a path of tsconfig.json',
    `import { one, two } from '@/lib'; import { T } from './t.js'; import c from './c.cjs';`,
    '(one + two + c.zero) as T',
    {
      'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
      'lib/index.ts': `export * from './a.js'; export { two } from './b.mjs';`,
      'lib/a.ts': `import data from './d.json' with { type: 'json' }; export const one = data.n;`,
      'lib/b.mjs': `import { assign } from 'xstate'; export const two = assign ? 2 : 0;`,
      'lib/d.json': '{ "n": 1 }',
      't.ts': 'export type T = number;',
      'c.cjs': 'module.exports = { zero: 0 };',
    },
  ],
  [
    'a file that imports the protocol’s file',
    `import { get } from './a.ts'; export const N = 3;`,
    'get()',
    { 'a.ts': `import { N } from './main.ts'; export const get = () => N;` },
  ],
  [
    'a file with code that it never runs',
    `import { Store } from './a.ts';`,
    'new Store().size()',
    {
      'a.ts': `export async function load() { await fetch(import.meta.url); }
        export const byName = (a, b) => a.localeCompare(b), later = async (n) => ({ n });
        export default { async *all() { yield await 1; }, save: async function () {} };
        export class Store { static async open() {} close = async () => {}; size() { return 3; } }`,
    },
  ],
  [
    'a package with a cache, and with code that it never runs',
    `import p from 'p';`,
    'p.get()',
    {
      [PACKAGE]: `let cache; const start = Date.now();
        exports.get = () => (cache ??= [...(function* () { yield 3; })()])[0];
        exports.save = async () => require('fs').writeFileSync('a'.toLocaleLowerCase(), start);`,
    },
  ],
  [
    'a package with subclasses of collections, and a generator',
    `import { Weak, count } from 'p'; class Clock extends Map {}`,
    'new Clock([...count()].map((n) => [n, new Weak().set(Map, n)])).size',
    {
      [PACKAGE]: `export class Weak extends WeakMap {}
        class Draft extends Set { get size() { return this.missing.size; } }
        const draft = new Draft();
        export function* count() { yield* [1, 2, draft]; }`,
    },
  ],
])('a protocol can import %s', async (_, imports, value, files) => {
  expect(await findFailure(bundle(imports, value, files))).toBeNull();
});

test('a machine’s file needs only the imports that its running code uses', async () => {
  const source = bundle(`import { N } from './machine.ts';`, 'N', {
    'machine.ts': `import { fromPromise } from 'xstate'; import { toast } from 'not-installed';
      import { get } from './api.ts'; import { track } from './track.ts';
      import { db } from './db.ts'; export { N } from './limits.ts';
      export const all = [fromPromise(() => get()), () => toast(track(db))];`,
    'api.ts': `export const get = () => 'secret';`,
    'track.ts': `import './icon.svg'; export { track } from 'not-installed';`,
    'icon.svg': '',
    'db.ts': 'export const db = new window.Database();',
    'limits.ts': 'export const N = 3;',
  });
  expect(await findFailure(source)).toBeNull();
  expect(source).not.toContain('secret');
});

test('a machine’s file may use Deno’s specifiers', async () => {
  const source = bundle(`import { N } from './machine.ts';`, 'N', {
    'machine.ts': `import { fromPromise } from 'npm:xstate@^5.20.2'; import { get } from './no.ts';
      import { log } from 'npm:absent@1'; export { N } from 'npm:@a/p@2/n.js';
      export const all = [fromPromise(async () => get()), () => log()];`,
    'node_modules/@a/p/n.js': 'export const N = 3;',
  });
  expect(await findFailure(source)).toBeNull();
});

test.each([
  ['@/n', 'The import “@/n” was not found. If it is an alias, check “paths”'],
  ['./outer.ts', 'The import “#/n” in inner.ts was not found. If it is an alias'],
])('a machine’s file names the import that fails behind %s', async (specifier, error) => {
  const source = bundle(`import { get } from './machine.ts';`, 'get()', {
    'machine.ts': `import { setup } from 'xstate'; import { N } from '${specifier}';
      export const get = () => N + 0;`,
    'outer.ts': `export { N } from './inner.ts';`,
    'inner.ts': `export { N } from '#/n';`,
  });
  expect((await findFailure(source)).sentence).toContain(error);
});

test('a machine’s file may have components, and call a missing package as it loads', async () => {
  const source = bundle(`import { N } from './app';`, 'N', {
    'tsconfig.json': '{ "compilerOptions": { "jsx": "react-jsx" } }',
    'app.tsx': `import { createMachine } from 'xstate'; import { connect } from 'not-installed';
      import { Button } from './button.jsx'; export { N } from './limits.jsx';
      const client = connect().retry(3), icon = <><b /></>;
      export const App = <T,>(p: T) => <Button on={client}>{createMachine({}).id}</Button>;`,
    'button.jsx': 'export const Button = () => <b>secret</b>;',
    'limits.jsx': 'export const N = 3, Limit = () => <i>{N}</i>;',
  });
  expect(await findFailure(source)).toBeNull();
  expect(source).not.toContain('secret');
});

describe('a mistake in an imported file has its file and line', () => {
  test.each([
    [`export function f() { throw new Error('No'); }`, 'Error: No.'],
    ['export function f() { for (;;); }', 'This loop did not end'],
    ['export const f = () => Math.random();', 'Math.random would give'],
    ['let n = 0; export const f = () => ++n;', '“n” is declared outside the nodes'],
    ['export async function f() {}', 'A protocol has no async functions.'],
    [`export const f = () => 'a'.localeCompare('b');`, 'localeCompare depends on'],
    [`export { readFileSync as f } from 'node:fs';`, 'A protocol cannot import Node’s module'],
  ])('%s', async (code, message) => {
    const source = bundle(`import { f } from './lib/a.ts';`, 'f()', { 'lib/a.ts': `\n\n${code}` });
    const sentence = expect.stringContaining(`Line 3 of lib/a.ts: ${message}`);
    expect(await findFailure(source)).toEqual({ sentence, line: 3, file: 'lib/a.ts' });
  });

  test.each([
    [`export * from './b.ts';`, 'missing-file'],
    [`export * from 'not-installed';`, 'missing-file'],
    ['const x = (;', 'syntax-error'],
  ])('%s', (text, code) => {
    const file = createProject(write(`import './a.ts';`, '3'), { 'a.ts': `\n${text}` });
    const error = expect.stringContaining('Line 2 of a.ts: ');
    expect(readSource(file)).toEqual({ ok: false, error, code, line: 2, file: 'a.ts' });
  });
});

test.each([
  ['let n = 0; export const f = () => ++n;', `Line 2 of ${PACKAGE}: “n” is declared outside`],
  ['const a = []; export const f = () => a.push(1);', 'Line 5: A package keeps data'],
  ['export const f = () => Date.now();', `Use me.now(). This happens in line 2 of ${PACKAGE}.`],
  ['export async function f() {}', 'Line 5: A protocol has no promises.'],
])('the guards cover a package: %s', async (code, message) => {
  const source = bundle(`import { f } from 'p';`, 'f()', { [PACKAGE]: `\n${code}` });
  expect((await findFailure(source)).sentence).toContain(message);
});

test('a package forgets what a step stores in it, and check fails', async () => {
  const main = write(`import { box } from 'p';`, `3; box.n = 1; me.send(node, 'm')`).replace(
    'sim.atEnd',
    `node.on('m', (me) => { me.state.out += box.n; }); $&`,
  );
  const { value } = readSource(createProject(main, { [PACKAGE]: 'export const box = { n: 0 };' }));
  const scenario = (await loadProtocolSource(value, undefined, true)).value;
  const [row] = runJob({ job: 'check', spec: toSeedSpec(scenario, 'main', 1), seeds: 2 }, [
    scenario,
  ]).value.rows;
  expect(row).toMatchObject({ claim: 'no-errors', ok: false, example: { line: 6 } });
  expect(row.example.sentence).toContain('This code reads data that an earlier step has left');
});

test.each([
  ['a variable', 'let n = 0; export const put = () => { n = 1; }, get = () => n;'],
  ['a closure', 'export const { put, get } = ((n) => ({ put() { n = 1; }, get: () => n }))(0);'],
  ['a map', 'const m = new Map(); export const put = () => m.set(1, 1), get = () => m.size;'],
  ['an array', 'const a = [1]; export const put = () => a.fill(2), get = () => a[0] - 1;'],
  ['a function', 'export const put = () => (get.n = 1), get = () => get.n ?? 0;'],
  ['a buffer', 'const b = new Int8Array(1); export const put = () => b.fill(1), get = () => b[0];'],
  ['the global object', 'export const put = () => (self.n = 1), get = () => self.n ?? 0;'],
  [
    'a defined field',
    `const { defineProperty } = Object, o = {};
     export const put = () => defineProperty(o, 'n', { value: 1 }), get = () => o.n ?? 0;`,
  ],
  [
    'private fields',
    `class C { static #m = 0; #n = 0; put() { this.#n = C.#m = 1; }
       get() { return this.#n + C.#m; } }
     const c = new C(); export const put = () => c.put(), get = () => c.get();`,
  ],
  [
    'a weak map',
    `const w = new WeakMap([[Map, { n: 0 }]]);
     export const put = () => w.set(Set, (w.get(Map).n = 1));
     export const get = () => w.get(Map).n + w.has(Set);`,
  ],
])('a package forgets %s, however late a step reads it', async (_, code) => {
  const handler = `node.on('m', (me, { n }) => {
    if (n === 5) put();
    if (n === 6) me.state.out += get();
    else me.send(node, 'm', { n: n + 1 });
  }); $&`;
  const main = write(`import { put, get } from 'p';`, `3; me.send(node, 'm', { n: 0 })`);
  const file = createProject(main.replace('sim.atEnd', handler), { [PACKAGE]: code });
  const { value } = readSource(file);
  expect(whyQuickJS(value)).toBeNull();
  const scenario = (await loadProtocolSource(value, undefined, true)).value;
  const [errors, ...own] = run(scenario, toSeedSpec(scenario, 'main', 1)).verdicts;
  expect(errors).toMatchObject({
    code: 'handler-error',
    sentence: expect.stringContaining('has left'),
  });
  expect(own.map(({ outcome }) => outcome)).toEqual(['holds']);
});

test('the reason for QuickJS has the imported file and its line', async () => {
  const files = { 'a.ts': '\nexport const n = Math.exp(0);' };
  const file = createProject(write(`import { n } from './a.ts';`, 'n'), files);
  expect((await loadProtocolScenario(readProtocolFile(file).value)).value.notice).toMatch(
    /main.ts: Line 2 of a.ts: .* “Math.exp”, so the protocol runs in QuickJS/,
  );
});

test('an instance of a package’s class is not shared between nodes', async () => {
  const source = bundle(`import { Bag } from 'p'; const bag = new Bag();`, 'bag.add(1)', {
    [PACKAGE]: 'export class Bag { #items = new Set(); add(n) { this.#items.add(n); return 3; } }',
  });
  expect((await findFailure(source)).sentence).toContain('Line 2: “bag” is declared outside');
});

test('a link does not depend on where the project or its packages are', () => {
  const files = { [PACKAGE]: 'exports.n = 3;' };
  const [near, far] = ['', 'a/b'].map((inside) =>
    bundle(`import { n } from 'p';`, 'n', files, inside),
  );
  expect(far).toBe(near);
  expect(packCode(near)).toMatch(/^2\./);
  expect(unpackCode(packCode(near)).value).toBe(near);
});

test('a file without imports stays as it is', () => {
  const imports = `import type { T } from './t.ts';`;
  expect(bundle(imports, '3', {})).toBe(write(imports, '3'));
});

test('a link carries only what the file uses, and an edit cannot import more', async () => {
  const source = bundle(`import { all } from 'p';`, 'all.a', {
    [PACKAGE]: `export * as all from './all.js';`,
    'node_modules/p/all.js': `export const a = 3, b = 'unused';`,
  });
  expect(source).not.toContain('unused');
  for (const edited of [source.replace('all.a', 'all.b'), source.replace(`'p'`, `'./q.ts'`)])
    expect((await findFailure(edited)).sentence).toMatch(/does not carry.*lightcone open/);
});

test('a run file holds a long link, and a longer one is refused', () => {
  let state = 1;
  const read = (length) => {
    const numbers = Array.from({ length }, () => (state = (state * 48_271) % 2_147_483_647));
    const files = { 'n.json': JSON.stringify(numbers) };
    return readSource(createProject(write(`import all from './n.json';`, 'all.at(0)'), files));
  };
  const code = packCode(read(30_000).value);
  const link = {
    spec: { scenario: PROTOCOL_ID, code, parameters: {}, interventions: [] },
    view: {},
  };
  expect(writeLink(link).length).toBeGreaterThan(150_000);
  expect(readRunFile(writeRunFile(link, 'Title')).value.spec.code).toBe(code);
  expect(read(70_000).error).toContain('The limit is 350 kB.');
});

test('the library bundles a file', async () => {
  const file = createProject(write(`import { n } from './a.ts';`, 'n'), {
    'a.ts': 'export let n;',
  });
  expect((await loadProtocol(file)).source).toBe(readSource(file).value);
});

test('“open” follows an imported file, also one that is missing', async ({ onTestFinished }) => {
  const main = write(`import { n } from './a.ts';`, 'n');
  const file = createProject(main, {});
  const watcher = new ProtocolWatcher(file, main, vi.fn(), vi.fn());
  onTestFinished(() => watcher.stop());
  expect(watcher.saved.problem.error).toBe('Line 2: The imported file “./a.ts” does not exist.');
  for (const text of ['export const n = 1;', 'export const n = 22;']) {
    writeFileSync(join(dirname(file), 'a.ts'), text);
    await vi.waitFor(() => expect(watcher.saved.source).toContain(text), 20_000);
  }
});

test.each([
  ['Windows-1252', Buffer.from(`export const a = 'é';`, 'latin1')],
  ['UTF-16', Buffer.from('\ufeffexport const a = 3;', 'utf16le')],
  ['UTF-16 without a mark', Buffer.from('export const a = 3;', 'utf16le')],
])('an imported file in %s is refused with its encoding as the cause', (_, bytes) => {
  const path = createProject(write(`import { a } from './a.ts';`, 'a'), { 'a.ts': bytes });
  expect(readSource(path).error).toMatch(/a\.ts cannot be imported.*encoding.*Save it as UTF-8/);
});
