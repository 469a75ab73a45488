/** Orders, references and `undefined` behave as in plain TypeScript, in runs and in searches. */
import { describe, expect, it } from 'vitest';
import { getVerdict, loadBody, loadSource } from '../../../testing/authoring/user-protocol.ts';

/** Returns what the seeds of `check`, its search and `explore` say about the claim `plain`. */
function judge(body: string) {
  const protocol = loadBody(body);
  const rows = protocol.check();
  expect(rows.flatMap((row) => row.warnings ?? [])).toEqual([]);
  expect(rows[0]).toMatchObject({ claim: 'no-errors', violated: 0 });
  const row = rows.find(({ claim }) => claim === 'plain');
  const { report } = protocol.runJob('explore', { options: { symmetry: true } });
  const explored = report.findings.find(({ claim }) => claim === 'plain');
  if (explored.outcome === 'violated') {
    const replay = protocol.replayCounterexample('plain', explored);
    expect(getVerdict(replay, 'plain').outcome).toBe('violated');
  }
  return [row.violated > 0 ? 'violated' : 'holds', row.search.outcome, explored.outcome];
}

const HOLDS = ['holds', 'holds', 'holds'];
const VIOLATED = ['violated', 'violated', 'violated'];

const REORDER = `
  const client = sim.role('client');
  const server = sim.role('server', { state: { buffer: new Map(), applied: [] } });
  client.onStart((me) => [1, 2].forEach((seq) => me.send(server, 'write', { seq })));
  server.on('write', (me, { seq }) => {
    if (me.state.buffer.set(seq, 'data').size === 2) me.send(server, 'flush', {});
  });
  server.on('flush', (me) => void (me.state.applied = [...me.state.buffer.keys()]));
  sim.always('plain', () => server.state.applied.every((seq, i) => seq === i + 1));`;

const ROLLBACK = `
  const db = sim.role('db', { state: { row: { balance: 10 }, backup: null } });
  db.onStart((me) => { me.state.backup = me.state.row; me.send(db, 'write'); });
  db.on('write', (me) => { me.state.row.balance = 0; me.send(db, 'abort'); });
  db.on('abort', (me) => void (me.state.row = me.state.backup));
  sim.atEnd('plain', () => db.state.row.balance === 10);`;

const toQueue = (first: number) => `
  const worker = sim.role('worker', { state: { jobs: new Set(), ran: [] } });
  worker.onStart((me) => { me.state.jobs.add(2).add(1); me.send(worker, 'run'); });
  worker.on('run', (me) => void me.state.ran.push([...me.state.jobs][0]));
  sim.always('plain', () => worker.state.ran.every((job) => job === ${first}));`;

/** Only the claim sees the order, and only one order of the votes breaks it. */
const VOTES = `
  const a = sim.role('a', { state: { seen: new Set() } });
  const b = sim.role('b', { count: 3 });
  b.onStart((me) => me.send(a, 'vote', { n: me.index }));
  a.on('vote', (me, { n }) => void me.state.seen.add(n));
  sim.always('plain', () => [...a.state.seen].join() !== '2,0,1');`;

/** The sorted states of two rounds differ only in their call ids. */
const ROTATION = `
  const server = sim.role('server');
  const client = sim.role('client', { state: { ring: new Set([1, 2, 3]) } });
  server.on('get', (me) => me.reply('ok'));
  client.repeat((me) => {
    me.call(server, 'get', {}, { reply: 'ok' });
    const { ring } = me.state;
    for (const one of [...ring].slice(0, 1)) { ring.delete(one); ring.add(one); }
  });
  sim.always('plain', () => [...client.state.ring][0] !== 3);`;

const CHOICE = `
  const a = sim.role('a', { state: { copies: [{ n: 0 }, { n: 0 }] } });
  a.onStart((me) => void me.choose(me.state.copies).n++);
  sim.always('plain', () => a.state.copies[1].n === 0);`;

/** No state of `a` shows the order. */
const toRelay = (list: string) => `
  const a = sim.role('a', { state: { seen: new Set() } });
  const b = sim.role('b', { count: 2 });
  const c = sim.role('c', { state: { first: 0 } });
  b.onStart((me) => me.send(a, 'vote', { n: me.index }));
  a.on('vote', (me, { n }) => void (me.state.seen.add(n).size === 2 && me.send(a, 'tell')));
  a.on('tell', (me) => { const { seen } = me.state; me.send(c, 'first', { n: ${list}[0] }); });
  c.on('first', (me, { n }) => void (me.state.first = n));
  sim.always('plain', () => c.state.first === 0);`;

const PEEK = `
  const a = sim.role('a', { state: { recent: new Set([1, 2]) } });
  a.onStart((me) => me.send(a, 'peek'));
  a.on('peek', (me) => { me.state.recent.delete(1); me.state.recent.add(1); });
  sim.everyStep('plain', a, (before, after) => [...before.recent][0] === [...after.recent][0]);`;

const toEarlyAck = (steps: string) => `
  const client = sim.role('client');
  const a = sim.role('a', { state: { set: new Set([1, 2]), first: 2 }, durable: ['set'] });
  client.onStart((me) => me.send(a, 'touch'));
  client.on('ack', (me) => me.send(a, 'read'));
  a.on('touch', (me) => { me.state.set.delete(1); me.state.set.add(1); ${steps} });
  a.on('read', (me) => void (me.state.first = [...me.state.set][0]));
  sim.disk({ syncLatency: 3 });
  sim.crash(a, { afterSending: 'ack', for: 1 });
  sim.always('plain', () => a.state.first === 2);`;

describe('a bug that sorted copies would hide', () => {
  it.each([
    ['a message that depends on an order', toRelay('[...seen]'), toRelay('[...seen].sort()')],
    ['a step that changes only an order', PEEK, PEEK.replace(/\(1\)/g, '(2)')],
    [
      'an order that is not on the disk yet',
      toEarlyAck(`me.reply('ack'); me.sync()`),
      toEarlyAck(`me.reply('ack')`),
    ],
    ['the order of a map', REORDER, REORDER.replace('keys()]', 'keys()].sort()')],
    [
      'a backup that is the row',
      ROLLBACK,
      ROLLBACK.replace('= me.state.row;', '= { ...me.state.row };'),
    ],
    ['a set as a queue', toQueue(1), toQueue(2)],
    ['an order that a claim reads', VOTES, VOTES.replace('seen].join', 'seen].sort().join')],
    ['an order in a later round', ROTATION, ROTATION.replace('!== 3', '!== 4')],
    [
      'a choice among equal objects',
      CHOICE,
      CHOICE.replace('copies[1].n === 0', 'copies[1].n < 2'),
    ],
  ])('is found, and its twin is proved: %s', (_, broken, correct) => {
    expect(judge(broken)).toEqual(VIOLATED);
    expect(judge(correct)).toEqual(HOLDS);
  });
});

/** A node that takes two steps, in lines 3 and 4. Line 4 returns what plain TypeScript gives. */
const twoSteps = (outer: string, state: string, first: string, second: string) => `
  ${outer}
  const a = sim.role('a', { state: { ok: true, ${state} } });
  a.onStart((me) => { const s = me.state; let body = {}; ${first}; me.send(a, 'next', body); });
  a.on('next', (me, body) => { const s = me.state; s.ok = (() => { ${second} })(); });
  sim.always('plain', () => a.state.ok);`;

/** A script whose wait overlaps a handler. */
const script = (state: string, handler: string, code: string) => `
  const a = sim.role('a', { state: { ok: false, ${state} }, mayWaitForever: true });
  a.on('m', (me) => { const s = me.state; ${handler}; });
  a.run((me) => { const s = me.state; me.send(a, 'm'); ${code}; s.ok = true; });
  sim.atEnd('plain', () => a.state.ok);`;

const history = (code: string, claim: string) => `
  sim.role('a').onStart((me) => { ${code}; });
  sim.atEnd('plain', ({ marks: [mark], operations: [operation] }) => ${claim});`;

/** The second write may be lost. */
const DISK = `
  const a = sim.role('a', { state: { set: new Set(), found: '' }, durable: ['set'] });
  a.onStart((me) => { me.state.set.add(3).add(2); me.sync(); me.send(a, 'more'); });
  a.on('more', (me) => void me.state.set.add(1));
  a.onRestart((me) => void (me.state.found = [...me.state.set].join('')));
  sim.disk({ syncLatency: 2 });
  sim.crash(a, { at: [1, 12], for: 5 });
  sim.always('plain', () =>
    '321'.startsWith(a.state.found) && '321'.startsWith([...a.state.set].join('')));`;

/** The second step changes only the order. */
const REORDERED_DISK = `
  const a = sim.role('a', { state: { set: new Set() }, durable: ['set'] });
  const b = sim.role('b', { state: { isMoved: false } });
  a.onStart((me) => { me.state.set.add(2).add(1); me.send(a, 'move'); });
  a.on('move', (me) => { me.state.set.delete(2); me.state.set.add(2); me.send(b, 'moved'); });
  a.onRestart(() => {});
  b.on('moved', (me) => void (me.state.isMoved = true));
  sim.crash(a, { at: 50, for: 5 });
  sim.always('plain', () => !b.state.isMoved || [...a.state.set].join() === '1,2');`;

const NONE = 'const NONE = Object.freeze({ id: 0 });';
const QUEUE = `class Queue { #all = new Set(); add = (n) => this.#all.add(n);
  first() { return [...this.#all][0]; } }`;
const TABLE = 'class Table extends Map { key = { bytes: Uint8Array.of(1), list: Array(2) }; }';

it.each([
  ['a sentinel', twoSteps(NONE, 'x: NONE', '', 'return s.x === NONE')],
  ['a key', twoSteps(NONE, 'x: new Map()', 's.x.set(NONE, 1)', 'return s.x.has(NONE)')],
  [
    'a shared initial state',
    twoSteps('const initial = { x: [] };', '...initial', '', 'return s.x.push(1) === 1'),
  ],
  [
    'an object in a private field',
    twoSteps(
      'const ring = new (class { #all = [{}]; get() { return this.#all[0]; } })();',
      'x: null',
      's.x = ring.get()',
      'return s.x === ring.get()',
    ),
  ],
  ['keys', twoSteps('', 'x: { b: 1 }', 's.x.a = 1', `for (const k in s.x) return k === 'b'`)],
  ['JSON', twoSteps('', 'x: { b: 1, a: 1 }', '', `return JSON.stringify(s.x)[2] === 'b'`)],
  [
    'the keys of the state',
    twoSteps('', 'b: 0, a: 0', 'delete s.b; s.b = 0', `return Object.keys(s).join() === 'ok,a,b'`),
  ],
  ['a deleted field of the state', twoSteps('', 'x: 0', 'delete s.x', `return !('x' in s)`)],
  [
    'the order of a body',
    twoSteps('', '', 'body = { b: 1, a: 1 }', `return Object.keys(body)[0] === 'b'`),
  ],
  ['the copy of a body', twoSteps('', 'x: []', 'body = { x: s.x }', 'return body.x !== s.x')],
  [
    'an undefined field in a body',
    twoSteps('', '', 'body = { x: undefined }', `return !{ x: 1, ...body }.x`),
  ],
  [
    'one object twice',
    twoSteps('', 'x: Array(2).fill([])', '', 's.x[0].push(1); return s.x[1].length === 1'),
  ],
  ['an undefined field', twoSteps('', 'x: {}', 's.x.y = undefined', `return 'y' in s.x`)],
  ['a null prototype', twoSteps('', 'x: Object.create(null)', '', `return !('toString' in s.x)`)],
  ['-0', twoSteps('', 'x: 0', 's.x = -0', 'return 1 / s.x < 0')],
  [
    'a frozen object',
    twoSteps('', 'x: null', 's.x = Object.freeze({})', 'return Object.isFrozen(s.x)'),
  ],
  [
    'a clone',
    twoSteps('', '', '', 'const [x, y] = structuredClone(Array(2).fill({})); return x === y'),
  ],
  [
    'the clone of a function',
    twoSteps('', '', '', 'try { return !structuredClone([() => 1]); } catch { return true; }'),
  ],
  [
    'a private field',
    twoSteps(QUEUE, 'x: new Queue()', 's.x.add(2); s.x.add(1)', 'return s.x.first() === 2'),
  ],
  [
    'a subclass',
    twoSteps(TABLE, 'x: new Table()', 's.x.set(s.x.key, 1n)', 'return s.x.get(s.x.key) === 1n'),
  ],
  ['a disk', DISK],
  ['a new order on a disk', REORDERED_DISK],
  [
    'a reference across a wait',
    script('x: new Set()', 's.x.add(1)', 'const { x } = s; me.waitUntil(() => x.size === 1)'),
  ],
  [
    'an object that a handler has removed',
    script(
      'x: []',
      's.x.pop().done = true',
      'const job = { done: false }; s.x.push(job); me.waitUntil(() => job.done)',
    ),
  ],
  [
    'an object that a handler has replaced',
    script('x: []', 's.x.push(1); s.x = []', 'const { x } = s; me.waitUntil(() => x.length > 0)'),
  ],
  [
    'a loop over a set that a handler touches',
    script(
      'x: new Set([1]), n: 0',
      's.x.delete(1); s.x.add(1); s.n++',
      `let visits = 0; for (const _ of s.x) { visits++; me.waitUntil(() => s.n); }
       if (visits < 2) return`,
    ),
  ],
  [
    'an equal object in the place of a held one',
    script(
      'x: [], y: null',
      's.y = s.x; s.x = []',
      'me.waitUntil(() => s.y); if (s.x === s.y) return',
    ),
  ],
  ['a mark', history(`me.mark('m', new Set([2, 1]))`, '[...mark.data][0] === 2')],
  [
    'an operation',
    history(
      `me.invoke('o', { b: 1, a: 1 }); me.ok(new Set([2, 1]))`,
      `Object.keys(operation.args)[0] === 'b' && [...operation.value][0] === 2`,
    ),
  ],
])('correct code is proved: %s', (_, body) => {
  expect(judge(body)).toEqual(HOLDS);
});

describe('a difference that remains', () => {
  it.each([
    ['s.x = { get n() { return 1; } }', 'hidden or computed field “n”'],
    ['s.x = { [Symbol.iterator]: 1 }', 'with the key Symbol'],
    ['s.x = Object.create({ __proto__: null, n: 1 })', 'inherits fields'],
    ['s.x = Object.assign([], { n: 1 })', 'extra field “n”'],
    ['s.x = Object.assign(new Set(), { n: 1 })', 'extra field “n”'],
    ['s.x = new (class extends Set {})()', 'a class that a handler declares'],
    ['const all = new Uint8Array(2); s.x = [all, all.subarray(1)]', 'one buffer'],
    ['s.x = new Uint8Array(2).subarray(1)', 'part of a buffer'],
    [`s.x = Object.defineProperty({ n: 1 }, 'n', { writable: false })`, 'read-only field “n”'],
    ['s.x = {}; s.x.self = s.x', 'contains itself'],
  ])('is an error with its line: %s', (code, problem) => {
    const { sentence } = getVerdict(loadBody(twoSteps('', 'x: null', code, '')).run(), 'no-errors');
    expect(sentence).toContain('Line 3: ');
    expect(sentence).toContain(problem);
  });

  it.each([
    ['', 'x: { get n() { return 1; } }'],
    ['const x = { get n() { return 1; } };', 'x'],
    ['', 'x: 1, get n() { return this.x; }'],
  ])('in an initial state stops the file from loading: %s %s', (outer, state) => {
    expect(() => loadBody(twoSteps(outer, state, '', ''))).toThrow(/^Line 2: .*computed field “n”/);
  });

  it('may be a change to a constant, which all nodes would share', () => {
    const body = twoSteps('const NONE = [];', 'x: []', 's.x = NONE', 's.x.push(1); return true');
    expect(getVerdict(loadBody(body).run(), 'no-errors').sentence).toContain('“NONE” is declared');
  });

  it.each([
    ['{ ...EMPTY }', /^a fails.* changes “EMPTY” in place, and its code uses that object again/],
    ['{ votes: [] }', /without an error/],
  ])('may be a reset of a changed initial state to %s', (reset, sentence) => {
    const outer = 'const EMPTY = { votes: [] };';
    const state = 'x: { ...EMPTY }';
    const body = twoSteps(outer, state, 's.x.votes.push(1)', `s.x = ${reset}; return true`);
    expect(getVerdict(loadBody(body).run(), 'no-errors').sentence).toMatch(sentence);
  });

  it.each([
    ['structuredClone(initial)', 'violated'],
    ['({ items: [] })', 'holds'],
  ])('may be a machine’s reset of a changed context to %s', (reset, outcome) => {
    const { verdicts } = loadSource(`import { protocol } from 'lightcone';
      import { assign, createMachine } from 'xstate';
      const initial = { items: [] };
      const add = assign(({ context }) => (context.items.push(1), context));
      const after = { 5: { actions: assign(() => ${reset}) } };
      const cart = createMachine({ context: initial, entry: add, after });
      export default protocol('Cart', (sim) => void sim.machine('cart', cart));`).run();
    expect(verdicts).toMatchObject([{ claim: 'no-errors', outcome }]);
  });

  it('may be a graph that unfolds into a huge tree', () => {
    const grow = 'for (let i = 0; i < 40; i++) s.x = [s.x, s.x]';
    const { sentence } = getVerdict(loadBody(twoSteps('', 'x: []', grow, '')).run(), 'no-errors');
    expect(sentence).toContain('over 1,000,000 objects');
  });
});

it('a poller with an order on its disk has finitely many exact states', () => {
  const { reach } = loadBody(`
    const server = sim.role('server');
    const client = sim.role('client', { state: { set: new Set([2, 1]) }, durable: ['set'] });
    server.on('get', (me) => me.reply('ok'));
    client.repeat((me) => {
      me.call(server, 'get', {}, { reply: 'ok' });
      me.state.set = new Set([...me.state.set].reverse());
    });
    sim.always('plain', () => [...client.state.set][0] > 0);`).search({ mostBytes: 2_000_000 });
  expect(reach).toBe('all');
});
