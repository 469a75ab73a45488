import { expect, test } from 'vitest';
import { loadSource } from '../../testing/authoring/user-protocol.ts';
import { findDifference } from '../source/differences.ts';
import { compileSource } from '../source/link.ts';

function write(top: string, body = ''): string {
  return `import { protocol } from 'lightcone'; import * as x from 'xstate';
    ${top}
    export default protocol('Test', (sim) => { const a = sim.role('a'); ${body} });`;
}

const WAITS = `x.createMachine({ invoke: { src: x.fromPromise(async () => {}) } })`;

test.each([
  `const load = async (id) => { await fetch(window.location + id.toLocaleString()); };`,
  `x.fromCallback(() => { socket.on('open', async () => {}); new Promise(setTimeout); });`,
  `import { toast } from 'sonner'; import * as fs from 'node:fs'; const f = () => toast(fs.x);`,
  `import api, { get } from './api'; x.fromPromise(get); x.fromPromise(api.put);`,
  `import { not } from 'xstate/guards'; import { log } from 'xstate/actions'; not(log);`,
  `import { createActorContext } from '@xstate/react'; createActorContext().Provider;`,
  `import { randomUUID } from 'node:crypto'; randomUUID(), new Date().toISOString();`,
  `const url = process.env.URL ?? import.meta.env.URL; if (import.meta.hot) throw url;`,
  `const { origin } = window.location, url = new URL(origin); export const a = { url };`,
  `enum Kind { A = 'a' } const enum Size { B } const one = { kind: Kind.A } satisfies object;`,
])('a machine’s file loads with %s', (top) => {
  expect(loadSource(write(top)).listNotes()).toEqual([]);
});

test.each([
  [`const actor = x.createActor(${WAITS}).start(); setTimeout(() => actor.stop());`, 'setTimeout'],
  [`async function main() { await 1; } main().catch(console.error); (async () => {})();`, 'async'],
  [`import { create, Base } from 'rpc'; create().use(new Base()); class A extends Base {}`, 'rpc'],
  [`import 'polyfill'; import './style.css';`, 'polyfill'],
  [`const limits = {}; const host = apply(limits); function apply() { window.name; }`, 'host'],
  [`const isCanary = Math.random() < 0.1;`, 'Math.random'],
])('%s loads only if “ignore” has %s', (top, name) => {
  const load = (ignore: string) =>
    loadSource(write(top, `sim.machine('m', x.createMachine({}), { ${ignore} });`));
  expect(() => load('')).toThrow(new RegExp(`^Line 2: .* ignore: \\['${name}'\\]`));
  expect(load(`ignore: ['${name}']`).listNotes()).toEqual([]);
});

test.each([
  [`import { apply } from 'rpc'; apply();`, '', 'Line 2: The code of “rpc” does not run here'],
  ['', 'a.run(async () => {});', 'Line 3: A protocol has no async functions.'],
  ['', 'Math.random();', 'Line 3: Math.random would give'],
  [`import { MAX } from './limits'; MAX + 1;`, '', 'does not carry “./limits”'],
  [`import { on } from 'flags'; if (on) {}`, '', 'does not carry “flags”'],
  [`import { all } from 'flags'; all.forEach(() => {});`, '', 'does not carry'],
  [`import { all } from 'flags'; ({ ...all });`, '', 'does not carry'],
  ['const m = x.createMachine(null);', `sim.machine('m', m);`, 'Line 2: TypeError'],
  ['new Request();', '', 'If it is a global, set a substitute on globalThis'],
  [
    `import { src } from './child'; const m = x.createMachine({ invoke: { id: 'child', src } });`,
    `sim.machine('m', m, { actors: { inner: { results: [1] } } });`,
    'The actor “child” did not load. This protocol does not carry “./child”.',
  ],
  ['await 1;', '', 'Line 2: A file cannot use “await” at its top level.'],
  ['localStorage.setItem(1, 2);', '', 'A protocol has no browser.'],
])('%s%s stops it from loading', (top, body, error) => {
  expect(() => loadSource(write(top, body))).toThrow(error);
});

test.each([
  ['load()', 'Line 2: A protocol has no async functions.'],
  ['new AbortController()', 'A protocol has no browser.'],
  ['new Date()', 'Use me.now().'],
  ['setTimeout(load)', 'Use me.setTimer'],
])('a handler beside a machine cannot call %s', (call, error) => {
  const source = write('async function load() {}', `a.onStart(() => { ${call}; });`);
  expect(() => loadSource(source).listNotes()).toThrow(error);
});

/** Logs the value in a step after the first, so that the context has been packed. */
function runStep(top: string, context: string, value: string, input = '{}'): string[] {
  const machine = `const m = x.createMachine({ context: ({ input }) => (${context}),
    after: { 1: { actions: x.log(({ context: c }) => String(${value})) } } });`;
  const body = `sim.machine('m', m, { input: ${input}, ignore: ['rpc'] });`;
  return loadSource(write(`${top}; ${machine}`, body)).listNotes();
}

test.each([
  [
    'const n = 2',
    '{ ...input }',
    'c.api.get() + c.f()',
    '{ api: { get: () => n }, f: () => n }',
    '4',
  ],
  ['const of = (n) => () => n', '{ a: of(1), b: of(2) }', '[c.a(), c.b()]', '{}', '1,2'],
  ['', 'input', 'typeof c.f', '{ f: async () => {} }', 'function'],
  ['', '{ a: new AbortController() }', '(c.a.abort(), c.a.signal.aborted)', '{}', 'true'],
  ['', `{ a: localStorage.getItem('a') }`, '[c.a === null, navigator.onLine]', '{}', 'true,true'],
  ['', `{ a: new Headers([['B', 1], ['a', 2], ['b', 3]]) }`, '[...c.a]', '{}', 'a,2,b,1, 3'],
  ['', `{ a: new URLSearchParams('?a=+%21&b&c==') }`, 'c.a', '{}', 'a=+%21&b=&c=%3D'],
  ['', '{ a: new FormData() }', `(c.a.set('n', 1), c.a.get('n') + 1)`, '{}', '11'],
  ['', '{}', 'typeof navigator + typeof clearTimeout', '{}', 'undefinedundefined'],
  ['let a = 1; try { a = navigator.onLine; } catch {}', '{}', 'a', '{}', '1'],
  ['const navigator = { onLine: 0 }', '{}', 'navigator.onLine', '{}', '0'],
  ['globalThis.URL = class { host = 1 }', '{}', 'new URL().host', '{}', '1'],
])('after “%s”, a step with the context %s evaluates %s', (...row) => {
  const [top, context, value, input, expected] = row;
  expect(runStep(top, context, value, input)).toEqual([expected]);
});

const MISSING = `import { create } from 'rpc'; const { client } = create()`;

test.each([
  [MISSING, '{ client }', '1', 'does not carry “rpc”'],
  ...['client.get()', 'client === 1', 'client ? 1 : 2', '!client', 'client ?? 1'].map((value) => [
    MISSING,
    '{}',
    value,
    'does not carry “rpc”',
  ]),
  ['', '{ f: async () => {} }', 'c.f()', 'A machine’s step calls this async function'],
  ['', '{ a: new Request() }', '1', 'set a substitute on globalThis'],
  ['', '{}', 'new Request()', 'set a substitute on globalThis'],
  ['const a = new Request()', '{}', 'a.url', 'set a substitute on globalThis'],
  ['let n = 0', '{ f: () => n++ }', 'c.f()', '“n” is declared outside the nodes'],
  ['', '{}', `localStorage.setItem('a', 1)`, `ignore: ['rpc', 'storage']`],
  ['', '{}', `localStorage.getItem('a')`, 'Set a substitute on globalThis'],
])('after “%s”, the context %s and the step %s fail', (top, context, value, error) => {
  expect(() => runStep(top, context, value)).toThrow(error);
});

test('a state can hold a function that returns an object', () => {
  const body = `sim.role('b', { state: { f } }).onStart((me) => me.note(String(me.state.f().ok)));`;
  const load = (value: string) => loadSource(write(`function f() { return ${value}; }`, body));
  expect(load('{ no: 0, ok: true }').listNotes()).toEqual(['true']);
  expect(() => load('{ ok: true ? x : 1 }')).toThrow('is a function');
});

test('the guards of a machine’s file do not send it to QuickJS', () => {
  const top = `import { client } from 'rpc'; const m = ${WAITS}; const on = navigator.onLine;`;
  expect(findDifference(compileSource(write(top, `sim.machine('m', m);`)).value)).toBeNull();
});
