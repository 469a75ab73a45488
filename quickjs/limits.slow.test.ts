/** Hostile code ends in a verdict or a load error. */
import { describe, expect, test } from 'vitest';
import { createScenario } from '../sim-core/authoring/scenario/create-scenario.ts';
import { finish } from '../sim-core/base/computation.ts';
import { searchProtocol } from '../sim-core/explore/exhaustive/search-protocol.ts';
import { toSeedSpec } from '../sim-core/run/steps/example.ts';
import { run } from '../sim-core/run/run.ts';
import { loadAssets } from './assets.ts';
import { DEFAULT_LIMITS, loadIsolatedProgram } from './load.ts';

/** Loading the runtime is one call, and needs over half of this. */
const SMALL = { ...DEFAULT_LIMITS, perCall: 5e7 };

/** Lets a handler replace the function that writes its reply. */
const HOOK =
  'const write = (JSON.real ??= JSON.stringify); JSON.stringify = (v) => (JSON.write ?? write)(v);';

async function load({ top = '', handler = '', claim = 'true' }, limits = SMALL) {
  const source = `import { protocol } from 'lightcone'; ${HOOK} ${top}
export default protocol('Test', (sim) => {
  const a = sim.role('A', { state: { n: 0 } }), b = sim.role('B', { state: { n: 0 } });
  a.onStart((me) => { ${handler} });
  b.onStart((me) => { me.state.n = globalThis.shared ?? 1; });
  sim.atEnd('B works', () => b.state.n === 1);
  sim.always('claim', () => ${claim});
});`;
  const program = await loadIsolatedProgram(await loadAssets(), source, limits);
  return program.ok ? createScenario(program.value, null) : program;
}

function listViolations(scenario) {
  const { verdicts } = run(scenario, toSeedSpec(scenario, 'main', 1));
  return verdicts.filter(({ outcome }) => outcome !== 'holds').map(({ sentence }) => sentence);
}

/** Code that changes the JSON of each reply that has this field. */
const tamper = (field, change) => `
  JSON.write = (reply) => { if (reply?.${field}) { ${change} } return write(reply); };`;
const forge = (...effects) => tamper('effects', `reply.effects = ${JSON.stringify(effects)};`);
const send = (fields) => ({
  type: 'send',
  params: [{ to: 'B/B', type: 'x', payload: {}, request: '', ...fields }],
});
const exact = (body, $exact) => send({ payload: { ...body, $exact } });
const BEGIN = { type: 'begin', params: { operation: 'read', key: '', args: {} } };

test('the code finds nothing of the host', async () => {
  const names = 'process,require,fetch,XMLHttpRequest,WebSocket,WebAssembly,std,os,Date,setTimeout';
  const claim = `'${names}'.split(',').every((name) => !(name in Function('return this')()))`;
  expect(listViolations((await load({ claim })).value)).toEqual([]);
  expect((await load({ top: "import fs from 'node:fs'; fs.x;" })).error).toMatch(
    /cannot import Node’s module/,
  );
});

test('nothing survives a step', async () => {
  const { value } = await load({ handler: 'globalThis.shared = 2; Map.prototype.set = null;' });
  // B's claim holds, so B has not seen the change.
  const error = expect.stringContaining('“globalThis” is declared outside the nodes');
  expect([...listViolations(value), ...listViolations(value)]).toEqual([error, error]);
});

test('an endless loop has its line', async () => {
  const { value } = await load({ handler: 'for (;;);' }, DEFAULT_LIMITS);
  expect(listViolations(value)).toEqual([expect.stringMatching(/Line 4: This loop did not end/)]);
});

describe('only the hostile node fails, in a run and in the search', () => {
  test.each([
    ['an exception', 'null.x;', /Line 4: TypeError/],
    ['an unguarded loop', "Function('for (;;) try { for (;;); } catch {}')();", /did not finish/],
    ['a regular expression', "/(a+)+$/.test('a'.repeat(60) + 'b');", /did not finish/],
    ['a built-in loop', '[].indexOf.call({ length: 1e15 }, 1);', /did not finish/],
    ['large buffers', 'const all = []; for (;;) all.push(new ArrayBuffer(1e6));', /memory/],
    ['small objects', 'let a = []; for (;;) a = [a, {}, {}, {}, {}];', /memory|did not finish/],
    ['recursion', 'const f = () => 1 + f(); f();', /stack/],
    ['deep JSON', "JSON.parse('['.repeat(1e6));", /stack/],
    ['a huge state', "me.state.n = Array(30).fill('x'.repeat(9e4));", /over 1 MB/],
    ['a reply that is not JSON', "JSON.write = () => '{';", /not JSON/],
    ['a reply that is not text', 'JSON.write = () => ({});', /not JSON/],
    ['toJSON', 'Object.prototype.toJSON = () => 1;', /wrong form/],
    ['a __proto__ key', `JSON.write = () => '{"__proto__":{}}';`, /not plain data/],
    ['an undeclared field', tamper('effects', 'reply.changes = { other: 1 };'), /“changes”/],
    ['a kernel effect', forge({ type: 'open', params: { part: 'A', key: 'k' } }), /effects.0/],
    ['an unknown address', forge(send({ to: 'C/C' })), /params.0.to/],
    ['answers in a payload', forge(send({ payload: { $answers: {} } })), /payload/],
    ['a hidden body', forge(exact({ n: 1 }, [{}, 0, 0, 'n', 2])), /exact value/],
    ['a hidden field', forge(exact({ n: [] }, [{}, 0, 0, 'n', [[], 0, 0, 'x', 1]])), /exact value/],
    ['a constant in a body', forge(exact({}, [{}, 1, 0])), /exact value/],
    [
      'two objects with one id',
      forge(exact({ a: [1], b: [2] }, [{}, 0, 0, 'a', [[], 0, 1, 0, 1], 'b', [[], 0, 1, 0, 2]])),
      /exact value/,
    ],
    [
      'a hidden state',
      tamper('effects', 'reply.effects = []; reply.changes = { $exact: { n: 7 } };'),
      /exact value/,
    ],
    ['a hidden disk', forge({ type: 'persist', params: { $exact: { x: 7 } } }), /exact value/],
    ['XState’s start as a message', forge(send({ type: 'xstate.init' })), /params.0.type/],
    ['another fact', forge({ type: 'fact', params: [{ fact: 'committed' }] }), /fact/],
    ['an unknown timer', forge({ type: 'clearTimer', params: { name: 't' } }), /name/],
    ['two open operations', forge(BEGIN, BEGIN), /another is open/],
    ['a hidden operation', forge(BEGIN), /misstates/],
    ['an end alone', forge({ type: 'end', params: { outcome: 'ok' } }), /not begun/],
    ['endless requests', forge({ type: 'request', params: { for: 'clock' } }), /repeats/],
    ['a silent exit', forge({ type: 'exit', params: 1 }), /ended its own/],
  ])('%s', async (_, handler, message) => {
    const { value } = await load({ handler });
    expect(listViolations(value)).toEqual([expect.stringMatching(message)]);
    const { findings } = finish(searchProtocol(value, 'main', { states: 100 }));
    expect(findings.find(({ claim }) => claim === 'no-errors').outcome).toBe('violated');
  });
});

test.each([
  ["Function('for (;;);')();", /did not finish/],
  ['globalThis.kept = new Uint8Array(2e7).fill(1);', /out of memory/],
  [tamper('declaration', "reply.declaration.roles[1].nodes = ['A'];"), /a name twice/],
  [tamper('declaration', "reply.declaration.roles[0].durable = ['$runtime'];"), /durable/],
  [tamper('declaration', "reply.declaration.claims[0].id = 'no-errors';"), /a name twice/],
  [tamper('declaration', "reply.declaration.claims[0].nodes = ['C'];"), /no node “C”/],
  [tamper('declaration', 'reply.declaration.syncLatency = { low: 2, high: 1 };'), /syncLatency/],
])('the file is rejected: %s', async (top, message) => {
  expect((await load({ top })).error).toMatch(message);
});

test('a claim that does not end is violated', async () => {
  const { value } = await load({ claim: "Function('for (;;);')()" });
  expect(listViolations(value)).toEqual([expect.stringMatching(/has an error.*did not finish/)]);
});

test('the total ends a series of calls that are each within the limit', async () => {
  const handler = 'me.random(0, 9); for (let i = 0; i < 1e5; i++);';
  const { value } = await load({ handler }, { ...SMALL, total: 2e8 });
  const verdicts = Array.from({ length: 100 }, (_, seed) => {
    return run(value, toSeedSpec(value, 'main', seed)).verdicts[0];
  });
  expect(verdicts[0].outcome).toBe('holds');
  expect(verdicts.at(-1).sentence).toMatch(/used up/);
});
