/** Verdicts that depend on sorted or copied state, and similar ones that do not. */
import { describe, expect, it } from 'vitest';
import { runJob } from '../../jobs/execute.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { loadBody, unwrap } from '../../testing/user-protocol.ts';

function check(body: string, options: { seeds?: number; states?: number; effort?: number } = {}) {
  const { scenario } = loadBody(body);
  const request = { job: 'check', spec: toSpec(scenario), seeds: 4, effort: 0 } as const;
  const { rows } = unwrap(runJob({ ...request, ...options }, [scenario]));
  return {
    warnings: rows.flatMap((row) => row.warnings ?? []),
    outcomes: Object.fromEntries(rows.map(({ claim, search }) => [claim, search?.outcome])),
    rows,
  };
}

const toSpec = ({ lesson }: Scenario) => ({
  scenario: lesson.id,
  parameters: {},
  interventions: [],
});

/** A node that takes two steps, in lines 3 and 4. Line 4 returns what plain TypeScript gives. */
const twoSteps = (outer: string, state: string, first: string, second: string) => `
  ${outer}
  const a = sim.role('a', { state: { ok: true, ${state} } });
  a.onStart((me) => { const s = me.state; let body = {}; ${first}; me.send(a, 'next', body); });
  a.on('next', (me, body) => { const s = me.state; s.ok = (() => { ${second} })(); });
  sim.always('plain', () => a.state.ok);`;

/** A script in line 3, whose wait overlaps the handler in line 2. */
const script = (state: string, handler: string, code: string) => `
  const a = sim.role('a', { state: { ok: false, ${state} }, mayWaitForever: true });
  a.on('m', (me) => { const s = me.state; ${handler}; });
  a.run((me) => { const s = me.state; me.send(a, 'm'); ${code}; s.ok = true; });
  sim.atEnd('plain', () => a.state.ok);`;

const REORDER = `
  const client = sim.role('client');
  const server = sim.role('server', { state: { buffer: new Map(), applied: [] } });
  client.onStart((me) => [1, 2].forEach((seq) => me.send(server, 'write', { seq })));
  server.on('write', (me, { seq }) => {
    if (me.state.buffer.set(seq, 'data').size === 2) me.send(server, 'flush', {});
  });
  server.on('flush', (me) => void (me.state.applied = [...me.state.buffer.keys()]));
  sim.always('plain', () => server.state.applied.every((seq, i) => seq === i + 1));`;

const SNAPSHOT = `
  const client = sim.role('client');
  const server = sim.role('server', { state: { log: [], snapshot: [] } });
  client.onStart((me) => [1, 2].forEach((value) => me.send(server, 'write', { value })));
  server.on('write', (me, { value }) => {
    if (me.state.log.push(value) === 1) me.state.snapshot = me.state.log;
  });
  sim.always('plain', () => server.state.snapshot.length <= 1);`;

const DURABLE = `
  const a = sim.role('a', { state: { set: new Set(), first: 2 }, durable: ['set'] });
  a.onStart((me) => void me.state.set.add(2).add(1));
  a.onRestart((me) => void (me.state.first = me.state.set.size ? [...me.state.set][0] : 2));
  sim.crash(a, { at: 5, for: 5 });
  sim.always('plain', () => a.state.first === 2);`;

const INSTANCE = `
  class State { #set = new Set([2, 1]); first = 2; read() { this.first = [...this.#set][0]; } }
  const a = sim.role('a', { state: new State() });
  a.onStart((me) => me.state.read());
  sim.always('plain', () => a.state.first === 2);`;

const MACHINE = `
  const { createMachine, assign, sendTo } = require('xstate');
  const a = sim.machine('a', createMachine({ context: { set: new Set([2, 1]), first: 2 },
    entry: sendTo('a', { type: 'next' }),
    on: { next: { actions: assign({ first: ({ context }) => [...context.set][0] }) } } }));
  sim.always('plain', () => a.state.context.first === 2);`;

describe('a hidden bug', () => {
  it.each([
    ['the order of a map', REORDER, /^Line 7: .* order of server.buffer\. .* in line 4\./],
    ['an alias', SNAPSHOT, /^Line 4: .* one object in server.log and server.snapshot\./],
    [
      'a claim that reads an order',
      `const a = sim.role('a', { state: { set: new Set([2, 1]) } });
       sim.always('plain', () => [...a.state.set][0] === 1);`,
      /^Line 2: .* order of a.set\./,
    ],
    [
      'an alias in a clone',
      twoSteps('', '', '', 'const [x, y] = structuredClone(Array(2).fill({})); return x !== y'),
      /^Line 4: .* one object in the result of structuredClone\./,
    ],
    [
      'a null prototype',
      twoSteps('', 'table: Object.create(null)', '', `return 'toString' in s.table`),
      /^Line 4: .* without a prototype in a.table\./,
    ],
  ])('has a warning and no proof: %s', (_, body, warning) => {
    for (const options of [{}, { seeds: 1 }]) {
      const { warnings, outcomes, rows } = check(body, options);
      expect(warnings).toEqual([expect.stringMatching(warning)]);
      expect(warnings[0]).toContain('In plain TypeScript, a run violates it.');
      expect(outcomes).toEqual({ 'no-errors': 'not judged', plain: 'not judged' });
      expect(rows.every(({ ok }) => ok)).toBe(true);
    }
  });

  it('is found by seeds alone', () => {
    expect(check(SNAPSHOT, { states: 0 }).warnings).toHaveLength(1);
  });

  it('is found by the search alone, and leaves other proofs', () => {
    const others = `sim.network({ latency: 1 }); sim.always('other', () => true);`;
    const { warnings, outcomes } = check(REORDER + others);
    expect(warnings).toHaveLength(1);
    expect(outcomes).toMatchObject({ plain: 'not judged', other: 'holds' });
  });

  it('has no proof in explore either', () => {
    const { scenario } = loadBody(REORDER);
    const request = { job: 'explore', spec: toSpec(scenario), options: {} } as const;
    expect(unwrap(runJob(request, [scenario])).report.findings[1]).toMatchObject({
      outcome: 'not judged',
      why: expect.stringMatching(/^Line 7: .* order of server.buffer/),
    });
  });

  it('is found by the guided search alone', () => {
    const body = `
      const a = sim.role('a', { state: { n: 0, set: new Set(), first: 0 } });
      a.onStart((me) => me.setTimer('t', 300));
      a.onTimer('t', (me) => { const s = me.state; if (++s.n === 9) s.set.add(2).add(1);
        if (s.n === 10) s.first = [...s.set][0]; else me.setTimer('t', 300); });
      sim.always('plain', () => a.state.first !== 2);`;
    const isAboutOrder = (warning: string) => /^Line 3: .* order of a.set/.test(warning);
    expect(check(body).warnings.some(isAboutOrder)).toBe(false);
    expect(check(body, { effort: 0.01 }).warnings.some(isAboutOrder)).toBe(true);
  });

  it('may be a change to a constant', () => {
    const body = twoSteps('const NONE = [];', 'x: []', 's.x = NONE', 's.x.push(1); return true');
    expect(check(body).warnings).toEqual([expect.stringMatching(/^Line 4: .* no-errors .* a.x /)]);
  });
});

describe('an invented bug', () => {
  const NONE = 'const NONE = Object.freeze({ id: 0 });';
  const QUEUE =
    'class Queue { #all = new Set(); add = (n) => this.#all.add(n); ' +
    'first() { return [...this.#all][0]; } }';
  const TABLE = 'class Table extends Map { key = { bytes: Uint8Array.of(1), list: Array(2) }; }';
  const ORDER = /^Line 4: .* the order of a.x\./;
  const ALIAS = /^Line 4: .* two references to one object in a.x/;
  const CONSTANT = /^Line 4: .* from a.x to an object outside the nodes/;
  const HELD = /^Line 3: .* into a.x that the script keeps across a wait/;

  it.each([
    ['a sentinel', twoSteps(NONE, 'x: NONE', '', 'return s.x === NONE'), CONSTANT],
    ['includes', twoSteps(NONE, 'x: []', 's.x.push(NONE)', 'return s.x.includes(NONE)'), CONSTANT],
    ['a key', twoSteps(NONE, 'x: new Map()', 's.x.set(NONE, 1)', 'return s.x.has(NONE)'), CONSTANT],
    ['a set', twoSteps('', 'x: new Set([2])', 's.x.add(1)', 'return [...s.x][0] === 2'), ORDER],
    [
      'keys',
      twoSteps('', 'x: { b: 1 }', 's.x.a = 1', `for (const k in s.x) return k === 'b'`),
      ORDER,
    ],
    [
      'a body',
      twoSteps('', '', 'body = { b: 1, a: 1 }', `return Object.keys(body)[0] === 'b'`),
      /^Line 4: .* order of the body of “next”/,
    ],
    [
      'one object twice',
      twoSteps('', 'x: Array(2).fill([])', '', 's.x[0].push(1); return s.x[1].length === 1'),
      ALIAS,
    ],
    [
      'a member',
      twoSteps('', 'x: new Set(), y: {}', 's.x.add(s.y.z = {})', 'return s.x.has(s.y.z)'),
      ALIAS,
    ],
    [
      'an undefined field',
      twoSteps('', 'x: {}', 's.x.y = undefined', `return 'y' in s.x`),
      /^Line 4: .* a field in a.x that is undefined/,
    ],
    ['-0', twoSteps('', 'x: 0', 's.x = -0', 'return 1 / s.x < 0'), /^Line 4: .* zero in a.x/],
    [
      'a private field',
      twoSteps(QUEUE, 'x: new Queue()', 's.x.add(2); s.x.add(1)', 'return s.x.first() === 2'),
      ORDER,
    ],
    [
      'a subclass',
      twoSteps(TABLE, 'x: new Table()', 's.x.set(s.x.key, 1n)', 'return s.x.get(s.x.key) === 1n'),
      ALIAS,
    ],
    ['a state that is an instance', INSTANCE, /^Line 3: .* order of a.#set/],
    ['a disk', DURABLE, /^Line 3: .* order of a.set/],
    ['a machine', MACHINE, /^Line \d: .* order of a.set/],
    [
      'a stale reference',
      script('x: new Set()', 's.x.add(1)', 'const { x } = s; me.waitUntil(() => x.size === 1)'),
      HELD,
    ],
    [
      'an object that a handler has removed',
      script(
        'x: []',
        's.x.pop().done = true',
        'const job = { done: false }; s.x.push(job); me.waitUntil(() => job.done)',
      ),
      HELD,
    ],
    [
      'an object that a handler has replaced with an equal one',
      script('x: []', 's.x.push(1); s.x = []', 'const { x } = s; me.waitUntil(() => x.length > 0)'),
      HELD,
    ],
  ])('has a warning, and still fails: %s', (_, body, warning) => {
    const { warnings, rows } = check(body);
    expect(warnings).toEqual([expect.stringMatching(warning)]);
    expect(warnings[0]).toContain('In plain TypeScript, no run that was tried violates it.');
    expect(rows[1]).toMatchObject({ claim: 'plain', ok: false });
  });
});

describe('a verdict that does not depend on it', () => {
  const INITIAL = 'const NONE = {}, initial = { x: [], y: NONE };';
  const VOTES = `
    const a = sim.role('a', { state: { seen: new Set(), n: 0 } });
    const b = sim.role('b', { count: 4 });
    b.onStart((me) => me.send(a, 'vote', { n: me.index }));
    a.on('vote', (me, { n }) => void (me.state.n = Math.max(...me.state.seen.add(n))));
    sim.always('plain', () => a.state.n < 7);`;

  it.each([
    ['a sorted read', REORDER.replace('keys()]', 'keys()].sort()')],
    ['a copy', SNAPSHOT.replace('= me.state.log;', '= [...me.state.log];')],
    ['an order that no claim needs', REORDER.replace('seq === i + 1', 'seq > 0')],
    ['a shared initial state', twoSteps(INITIAL, '...initial', '', 'return s.x.push(1) === 1')],
    [
      'the copy of a body',
      twoSteps('', 'x: []', 'body = { x: s.x, y: s.x }', 'return body.x !== body.y'),
    ],
    ['a fresh read', script('x: []', 's.x.push(1)', 'me.waitUntil(() => s.x.length > 0)')],
    [
      'the options of a choice',
      twoSteps('', 'x: new Set([2, 1])', '', 'return me.choose(s.x) > 0'),
    ],
    ['a maximum', VOTES],
  ])('keeps its proof: %s', (_, body) => {
    const { warnings, outcomes } = check(body);
    expect(warnings).toEqual([]);
    expect(outcomes).toEqual({ 'no-errors': 'holds', plain: 'holds' });
  });

  it('has no warning if both violate the claim', () => {
    expect(check(REORDER.replace('seq === i + 1', 'seq < 2')).warnings).toEqual([]);
  });

  it('has no warning if a seed merely draws another option', () => {
    const body = twoSteps('', 'x: new Set([2, 1])', '', 'return me.choose(s.x) === 1');
    expect(check(body, { seeds: 1, states: 0 }).warnings).toEqual([]);
  });
});
