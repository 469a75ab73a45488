/** Tests of a step's effects: messages, calls, replies, persistence, facts and notes. */
import { describe, expect, it } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import { formatEvents, runTiny } from '../testing/tiny.ts';
import {
  broadcast,
  call,
  defineMachine,
  fact,
  note,
  persist,
  reply,
  send,
  update,
} from './parts/machine.ts';
import { defineNode, definePart } from './parts/part.ts';

type AnyInput = { readonly type: string };
type EmptyContext = Record<never, never>;
const anyMachine = defineMachine<EmptyContext, AnyInput>()();
const quiet = anyMachine.createMachine({ context: {} });

describe('calls between parts', () => {
  it('are handled in FIFO order before anything else happens', () => {
    const first = anyMachine.createMachine({
      context: {},
      entry: [callPart('b', '1'), callPart('b', '2'), callPart('c', '3')],
    });
    const second = anyMachine.createMachine({
      context: {},
      on: { 1: { actions: callPart('c', '4') } },
    });
    const node = createNode('A', { a: first, b: second, c: quiet });
    const { events } = runTiny({ nodes: [node, createNode('B', { x: quiet })] });
    expect(formatEvents(events, 'start', 'step')).toEqual([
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
    const caller = anyMachine.createMachine({
      context: {},
      entry: call(() => ({ part: 'b', type: 'hello', payload: { answer: 42 } })),
    });
    const callee = defineMachine<{ got: string }, AnyInput & { from: string; answer: number }>()();
    const listener = callee.createMachine({
      context: { got: '' },
      on: { hello: { actions: update((_, { from, answer }) => ({ got: `${from} ${answer}` })) } },
    });
    const run = runTiny({ nodes: [createNode('A', { a: caller, b: listener })] });
    expect(run.states.at(-1)?.text).toContain('"got":"a 42"');
    const [called, taken] = run.events.filter(
      ({ kind, type }) => kind === 'call' || type === 'hello',
    );
    expect(taken?.cause ?? called?.index).toBe(called?.index);
  });

  it('may number zero or more per effect', () => {
    const several = ['1', '2'].map((type) => ({ part: 'b', type }));
    const caller = anyMachine.createMachine({
      context: {},
      entry: [call(() => []), call(() => several)],
    });
    const { events } = runTiny({ nodes: [createNode('A', { a: caller, b: quiet })] });
    const calls = events.filter(({ kind }) => kind === 'call');
    expect(calls.map(({ peerPart, type }) => `${peerPart} ${type}`)).toEqual(['b 1', 'b 2']);
  });

  it('throw if the part does not exist', () => {
    const caller = anyMachine.createMachine({ context: {}, entry: callPart('nobody', 'hello') });
    expect(() => runTiny({ nodes: [createNode('A', { a: caller })] })).toThrow('A/nobody');
  });
});

describe('a message', () => {
  it('is broadcast in name order', () => {
    const broadcastHello = broadcast(() => ({ to: ['c/x', 'B/x', 'a/x'], type: 'hello' }));
    const herald = anyMachine.createMachine({ context: {}, entry: broadcastHello });
    const nodes = ['a', 'B', 'c'].map((name) => createNode(name, { x: quiet }));
    const { events } = runTiny({ nodes: [...nodes, createNode('Z', { herald })] });
    const sent = events.filter(({ kind }) => kind === 'send').map(({ peer }) => peer);
    expect(sent).toEqual(['B', 'a', 'c']);
  });

  it('gets a reply at its sender, with the same request id', () => {
    const ask = (request: string) =>
      anyMachine.createMachine({
        context: {},
        entry: send(() => ({ to: 'S/desk', type: 'ask', request })),
      });
    const desk = anyMachine.createMachine({
      context: {},
      on: { ask: { actions: reply(() => ({ type: 'answer' })) } },
    });
    const clients = [createNode('A', { a: ask('A#1') }), createNode('B', { b: ask('B#1') })];
    const { events } = runTiny({ nodes: [...clients, createNode('S', { desk })] });
    const replies = events.filter(({ kind, type }) => kind === 'deliver' && type === 'answer');
    expect(replies.map(({ node, part, request }) => `${node}/${part} ${request}`)).toEqual([
      'A/a A#1',
      'B/b B#1',
    ]);
  });

  it('can be replied to, but a call cannot', () => {
    const back = anyMachine.createMachine({
      context: {},
      on: { hello: { actions: reply(() => ({ type: 'answer' })) } },
    });
    const front = anyMachine.createMachine({ context: {}, entry: callPart('back', 'hello') });
    expect(() => runTiny({ nodes: [createNode('A', { front, back })] })).toThrow('only a message');
  });

  it.each([
    ['nobody/x', 'nobody'],
    ['A/nothing', 'A/nothing'],
  ])('to %s has no receiver', (address, missing) => {
    const lost = anyMachine.createMachine({
      context: {},
      entry: send(() => ({ to: address, type: 'hello' })),
    });
    expect(() => runTiny({ nodes: [createNode('A', { lost })] })).toThrow(
      `existing receiver: ${missing}`,
    );
  });
});

describe('the disk', () => {
  it('has the durable fields as of the last persist, and no others', () => {
    type Count = { readonly kept: number; readonly lost: number };
    const machineSetup = defineMachine<Count, AnyInput>()();
    const more = update(({ kept, lost }: Count) => ({ kept: kept + 1, lost: lost + 1 }));
    const counter = machineSetup.createMachine({
      context: { kept: 0, lost: 0 },
      on: { 1: { actions: [more, persist()] }, 2: { actions: more } },
    });
    const program = anyMachine.createMachine({
      context: {},
      entry: [callPart('disk', '1'), callPart('disk', '2')],
    });
    const disk = definePart({ name: 'disk', machine: counter, timers: {}, durable: ['kept'] });
    const node = defineNode('A', 'all', [disk, createPart('program', program)]);
    const durable = runTiny({ nodes: [node] }).states.map(({ text }) => parseDurable(text));
    expect(durable).toEqual([null, null, { kept: 1 }, { kept: 1 }]);
  });
});

describe('facts and notes', () => {
  it('are recorded in the order that the state machine lists them', () => {
    const speaker = anyMachine.createMachine({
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
    const { events } = runTiny({ nodes: [createNode('A', { speaker })] });
    const recorded = events.filter(({ kind }) => kind === 'fact' || kind === 'note');
    expect(recorded.map(({ type, text }) => `${type}: ${text}`)).toEqual([
      'executed: {"request":"A#1"}',
      ': "that was that"',
      'recalled: {"request":"A#1"}',
      'believes: {"about":"car","value":null}',
    ]);
  });
});

describe('replies', () => {
  it('may number zero or more per step', () => {
    const createSender = (type: string) =>
      anyMachine.createMachine({ context: {}, entry: send(() => ({ to: 'S/desk', type })) });
    const replies = ['A/x', 'B/x'].map((callPart) => ({ to: callPart, type: 'told' }));
    const desk = anyMachine.createMachine({
      context: {},
      on: { 1: { actions: reply(() => []) }, 2: { actions: reply(() => replies) } },
    });
    const nodes = [
      createNode('A', { x: createSender('1') }),
      createNode('B', { x: createSender('2') }),
    ];
    const { events } = runTiny({ nodes: [...nodes, createNode('S', { desk })] });
    const recorded = events.filter(({ kind, node }) => kind === 'send' && node === 'S');
    expect(recorded.map(({ peer }) => peer)).toEqual(['A', 'B']);
  });
});

describe('parts that share a state machine', () => {
  it('are each given their own options when they start', () => {
    const machineSetup = defineMachine<{ name: string }, AnyInput>()();
    const machine = machineSetup.createMachine({
      context: ({ input: { opened } }) => ({ name: String(opened['name']) }),
    });
    const part = definePart({ name: 'x', machine, timers: {}, durable: [] });
    const named = (name: string) => defineNode(name, 'all', [{ ...part, options: { name } }]);
    const { states } = runTiny({ nodes: [named('A'), named('B')] });
    expect(states.map(({ text }) => /"name":"(\w)"/.exec(text)?.[1])).toEqual(['A', 'B']);
  });
});

describe('a fact about a parked request', () => {
  it('is attributed to that request', () => {
    const read = { fact: 'read', key: 'car', version: 3 } as const;
    const store = anyMachine.createMachine({
      context: {},
      entry: fact(() => [read, { ...read, for: 'A#7' }]),
    });
    const { events } = runTiny({ nodes: [createNode('A', { store })] });
    const recorded = events.filter(({ kind }) => kind === 'fact');
    expect(recorded.map(({ request, text }) => `${request} ${text}`)).toEqual([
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
      () => defineNode('A', 'all', [createPart('x', quiet), createPart('x', quiet)]),
    ],
    [
      'with the name of another node',
      () => runTiny({ nodes: [createNode('A', {}), createNode('A', {})] }),
    ],
  ])('%s is rejected', (_, define) => {
    expect(define).toThrow('Broken invariant');
  });
});

function callPart(part: string, type: string) {
  return call(() => ({ part, type }));
}

function createNode(name: string, machines: Readonly<Record<string, AnyStateMachine>>) {
  return defineNode(
    name,
    'all',
    Object.entries(machines).map(([part, m]) => createPart(part, m)),
  );
}

function createPart(name: string, machine: AnyStateMachine) {
  return definePart({ name, machine, timers: {}, durable: [] });
}

function parseDurable(text: string): unknown {
  return (JSON.parse(text) as { parts: { disk: { durable: unknown } } }).parts.disk.durable;
}
