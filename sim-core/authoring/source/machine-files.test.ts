import { expect, test } from 'vitest';
import { loadSource } from '../../testing/user-protocol.ts';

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
  `const actor = x.createActor(${WAITS}).start(); setTimeout(() => actor.send({ type: 'a' }));`,
  `async function main() { await 1; } main().catch(console.error); (async () => {})();`,
  `enum Kind { A = 'a' } const enum Size { B } const one = { kind: Kind.A } satisfies object;`,
])('a machine’s file loads with %s', (top) => {
  expect(loadSource(write(top)).listNotes()).toEqual([]);
});

test.each([
  ['', 'a.run(async () => {});', 'Line 3: A protocol has no async functions.'],
  ['', 'Math.random();', 'Line 3: Math.random would give'],
  [`import { MAX } from './limits'; MAX;`, '', 'does not carry “./limits”'],
  ['await 1;', '', 'Line 2: A file cannot use “await” at its top level.'],
  ['localStorage.getItem(1);', '', 'A protocol has no browser.'],
])('%s%s stops it from loading', (top, body, error) => {
  expect(() => loadSource(write(top, body))).toThrow(error);
});

test.each([
  ['load()', 'Line 2: A protocol has no async functions.'],
  ['new Date()', 'Use me.now().'],
  ['setTimeout(load)', 'Use me.setTimer'],
])('a handler beside a machine cannot call %s', (call, error) => {
  const source = write('async function load() {}', `a.onStart(() => { ${call}; });`);
  expect(() => loadSource(source).listNotes()).toThrow(error);
});
