/** Tests of a step's effects: messages, calls, replies, persistence, facts and notes. */
import { describe, expect, it } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import { inShort, watch } from '../testing/tiny.ts';
import { broadcast, call, chartOf, fact, note, persist, reply, send, update } from './chart.ts';
import { defineNode, definePart } from './part.ts';

type Word = { readonly type: string };
type Nothing = Record<never, never>;
const words = chartOf<Nothing, Word>()();
const quiet = words.createMachine({ context: {} });

describe('calls between parts', () => {
  it('are handled in FIFO order before anything else happens', () => {
    const first = words.createMachine({
      context: {},
      entry: [to('b', '1'), to('b', '2'), to('c', '3')],
    });
    const second = words.createMachine({ context: {}, on: { 1: { actions: to('c', '4') } } });
    const node = nodeOf('A', { a: first, b: second, c: quiet });
    const { events } = watch({ nodes: [node, nodeOf('B', { x: quiet })] });
    expect(inShort(events, 'start', 'step')).toEqual([
      '0 A/ start',
      '0 A/a step start',
      '0 A/b step start',
      '0 A/c step start',
      '0 A/b step 1',
      '0 A/b step 2',
      '0 A/c step 3',
      '0 A/c step 4',
      '0 B/ start',
      '0 B/x step start',
    ]);
  });

  it('carry the caller and the payload', () => {
    const caller = words.createMachine({
      context: {},
      entry: call(() => ({ part: 'b', type: 'hello', payload: { answer: 42 } })),
    });
    const callee = chartOf<{ got: string }, Word & { from: string; answer: number }>()();
    const listener = callee.createMachine({
      context: { got: '' },
      on: { hello: { actions: update((_, { from, answer }) => ({ got: `${from} ${answer}` })) } },
    });
    const run = watch({ nodes: [nodeOf('A', { a: caller, b: listener })] });
    expect(run.states.at(-1)?.text).toContain('"got":"a 42"');
    const [called, taken] = run.events.filter(
      ({ kind, type }) => kind === 'call' || type === 'hello',
    );
    expect(taken?.cause ?? called?.index).toBe(called?.index);
  });

  it('may number zero or more per effect', () => {
    const several = ['1', '2'].map((type) => ({ part: 'b', type }));
    const caller = words.createMachine({
      context: {},
      entry: [call(() => []), call(() => several)],
    });
    const { events } = watch({ nodes: [nodeOf('A', { a: caller, b: quiet })] });
    const calls = events.filter(({ kind }) => kind === 'call');
    expect(calls.map(({ peerPart, type }) => `${peerPart} ${type}`)).toEqual(['b 1', 'b 2']);
  });

  it('throw if the part does not exist', () => {
    const caller = words.createMachine({ context: {}, entry: to('nobody', 'hello') });
    expect(() => watch({ nodes: [nodeOf('A', { a: caller })] })).toThrow('A/nobody');
  });
});

describe('a message', () => {
  it('is broadcast in name order', () => {
    const tell = broadcast(() => ({ to: ['c/x', 'B/x', 'a/x'], type: 'hello' }));
    const herald = words.createMachine({ context: {}, entry: tell });
    const nodes = ['a', 'B', 'c'].map((name) => nodeOf(name, { x: quiet }));
    const { events } = watch({ nodes: [...nodes, nodeOf('Z', { herald })] });
    const sent = events.filter(({ kind }) => kind === 'send').map(({ peer }) => peer);
    expect(sent).toEqual(['B', 'a', 'c']);
  });

  it('gets a reply at its sender, with the same request id', () => {
    const ask = (request: string) =>
      words.createMachine({
        context: {},
        entry: send(() => ({ to: 'S/desk', type: 'ask', request })),
      });
    const desk = words.createMachine({
      context: {},
      on: { ask: { actions: reply(() => ({ type: 'answer' })) } },
    });
    const clients = [nodeOf('A', { a: ask('A#1') }), nodeOf('B', { b: ask('B#1') })];
    const { events } = watch({ nodes: [...clients, nodeOf('S', { desk })] });
    const answers = events.filter(({ kind, type }) => kind === 'deliver' && type === 'answer');
    expect(answers.map(({ node, part, request }) => `${node}/${part} ${request}`)).toEqual([
      'A/a A#1',
      'B/b B#1',
    ]);
  });

  it('can be replied to, but a call cannot', () => {
    const back = words.createMachine({
      context: {},
      on: { hello: { actions: reply(() => ({ type: 'answer' })) } },
    });
    const front = words.createMachine({ context: {}, entry: to('back', 'hello') });
    expect(() => watch({ nodes: [nodeOf('A', { front, back })] })).toThrow('only a message');
  });

  it.each([
    ['nobody/x', 'nobody'],
    ['A/nothing', 'A/nothing'],
  ])('to %s has no receiver', (address, missing) => {
    const lost = words.createMachine({
      context: {},
      entry: send(() => ({ to: address, type: 'hello' })),
    });
    expect(() => watch({ nodes: [nodeOf('A', { lost })] })).toThrow(
      `existing receiver: ${missing}`,
    );
  });
});

describe('the disk', () => {
  it('has the durable fields as of the last persist, and no others', () => {
    type Count = { readonly kept: number; readonly lost: number };
    const chart = chartOf<Count, Word>()();
    const more = update(({ kept, lost }: Count) => ({ kept: kept + 1, lost: lost + 1 }));
    const counter = chart.createMachine({
      context: { kept: 0, lost: 0 },
      on: { 1: { actions: [more, persist()] }, 2: { actions: more } },
    });
    const program = words.createMachine({ context: {}, entry: [to('disk', '1'), to('disk', '2')] });
    const disk = definePart({ name: 'disk', machine: counter, timers: {}, durable: ['kept'] });
    const node = defineNode('A', 'all', [disk, partOf('program', program)]);
    const durable = watch({ nodes: [node] }).states.map(({ text }) => durableOf(text));
    expect(durable).toEqual([null, null, { kept: 1 }, { kept: 1 }]);
  });
});

describe('facts and notes', () => {
  it('are recorded in the order that the state machine lists them', () => {
    const speaker = words.createMachine({
      context: {},
      entry: [
        fact(() => ({ fact: 'executed', request: 'A#1' })),
        note(() => 'that was that'),
        fact(() => []),
        fact(() => [
          { fact: 'recalled', request: 'A#1' },
          { fact: 'believes', about: 'car', value: null },
        ]),
      ],
    });
    const { events } = watch({ nodes: [nodeOf('A', { speaker })] });
    const told = events.filter(({ kind }) => kind === 'fact' || kind === 'note');
    expect(told.map(({ type, text }) => `${type}: ${text}`)).toEqual([
      'executed: {"request":"A#1"}',
      ': "that was that"',
      'recalled: {"request":"A#1"}',
      'believes: {"about":"car","value":null}',
    ]);
  });
});

describe('replies', () => {
  it('may number zero or more per step', () => {
    const asking = (type: string) =>
      words.createMachine({ context: {}, entry: send(() => ({ to: 'S/desk', type })) });
    const answers = ['A/x', 'B/x'].map((to) => ({ to, type: 'told' }));
    const desk = words.createMachine({
      context: {},
      on: { 1: { actions: reply(() => []) }, 2: { actions: reply(() => answers) } },
    });
    const nodes = [nodeOf('A', { x: asking('1') }), nodeOf('B', { x: asking('2') })];
    const { events } = watch({ nodes: [...nodes, nodeOf('S', { desk })] });
    const told = events.filter(({ kind, node }) => kind === 'send' && node === 'S');
    expect(told.map(({ peer }) => peer)).toEqual(['A', 'B']);
  });
});

describe('parts that share a state machine', () => {
  it('are each given their own options when they start', () => {
    const chart = chartOf<{ name: string }, Word>()();
    const machine = chart.createMachine({
      context: ({ input: { opened } }) => ({ name: String(opened['name']) }),
    });
    const part = definePart({ name: 'x', machine, timers: {}, durable: [] });
    const named = (name: string) => defineNode(name, 'all', [{ ...part, options: { name } }]);
    const { states } = watch({ nodes: [named('A'), named('B')] });
    expect(states.map(({ text }) => /"name":"(\w)"/.exec(text)?.[1])).toEqual(['A', 'B']);
  });
});

describe('a fact about a parked request', () => {
  it('is attributed to that request', () => {
    const read = { fact: 'read', key: 'car', version: 3 } as const;
    const store = words.createMachine({
      context: {},
      entry: fact(() => [read, { ...read, for: 'A#7' }]),
    });
    const { events } = watch({ nodes: [nodeOf('A', { store })] });
    const told = events.filter(({ kind }) => kind === 'fact');
    expect(told.map(({ request, text }) => `${request} ${text}`)).toEqual([
      ' {"key":"car","version":3}',
      'A#7 {"key":"car","version":3}',
    ]);
  });
});

describe('a node', () => {
  it.each([
    ['without a name', () => defineNode('', 'all', [])],
    ['with a slash in its name', () => defineNode('a/b', 'all', [])],
    [
      'with two parts of the same name',
      () => defineNode('A', 'all', [partOf('x', quiet), partOf('x', quiet)]),
    ],
    ['with the name of another node', () => watch({ nodes: [nodeOf('A', {}), nodeOf('A', {})] })],
  ])('%s is rejected', (_, define) => {
    expect(define).toThrow('Broken invariant');
  });
});

function to(part: string, type: string) {
  return call(() => ({ part, type }));
}

function nodeOf(name: string, machines: Readonly<Record<string, AnyStateMachine>>) {
  return defineNode(
    name,
    'all',
    Object.entries(machines).map(([part, m]) => partOf(part, m)),
  );
}

function partOf(name: string, machine: AnyStateMachine) {
  return definePart({ name, machine, timers: {}, durable: [] });
}

function durableOf(text: string): unknown {
  return (JSON.parse(text) as { parts: { disk: { durable: unknown } } }).parts.disk.durable;
}
