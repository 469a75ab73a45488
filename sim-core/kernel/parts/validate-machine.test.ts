import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import {
  assign,
  emit,
  enqueueActions,
  fromPromise,
  log,
  raise,
  sendTo,
  setup,
  spawnChild,
  type AnyStateMachine,
} from 'xstate';
import { anyGossip } from '../../testing/gossip.ts';
import { runTiny } from '../../testing/tiny.ts';
import type { Outgoing } from './effects.ts';
import { defineNode, definePart } from './part.ts';
import { validateMachine } from './validate-machine.ts';

const plain = setup({
  actions: { shout: () => {} },
  actors: { asking: fromPromise(async () => 1) },
});
const WORKER = { id: 'worker' };
const inline = () => {};

describe('validation rejects and names a machine that', () => {
  it.each<[string, AnyStateMachine, string]>([
    ['has a custom action', plain.createMachine({ entry: 'shout' }), '"shout"'],
    ['has an inline action', plain.createMachine({ entry: inline }), '"function inline"'],
    [
      'has an anonymous action',
      plain.createMachine({ entry: [(() => () => {})()] }),
      '(anonymous)',
    ],
    [
      'has a function named like an effect',
      plain.createMachine({ entry: function send() {} }),
      'function send',
    ],
    ['uses XState’s sendTo', plain.createMachine({ entry: sendTo('a', { type: 'b' }) }), 'sendTo'],
    [
      'enqueues actions',
      plain.createMachine({ entry: enqueueActions(() => {}) }),
      'enqueueActions',
    ],
    ['logs', plain.createMachine({ entry: log('here') }), 'xstate.log'],
    ['emits', plain.createMachine({ entry: emit({ type: 'here' }) }), 'xstate.emit'],
    ['spawns', plain.createMachine({ entry: spawnChild('asking') }), 'xstate.spawnChild'],
    [
      'raises with a delay',
      plain.createMachine({ entry: raise({ type: 'a' }, { delay: 9 }) }),
      'delay',
    ],
    ['invokes', plain.createMachine({ invoke: { src: 'asking' } }), 'invokes an actor'],
  ])('%s', (_, machine, expected) => {
    expect(() => validateMachine('store', machine, [])).toThrow(expected);
    expect(() => validateMachine('store', machine, [])).toThrow('store: ');
  });

  it.each<[string, Parameters<typeof plain.createMachine>[0]]>([
    ['on exit', { exit: 'shout' }],
    ['on an input', { on: { a: { actions: 'shout' } } }],
    ['on any input', { on: { '*': { actions: ['shout'] } } }],
    [
      'on an eventless transition',
      { initial: 'x', states: { x: { always: { target: 'y', actions: 'shout' } }, y: {} } },
    ],
    [
      'on the initial transition',
      { initial: { target: 'x', actions: 'shout' }, states: { x: {} } },
    ],
    ['after a delay', { initial: 'x', states: { x: { after: { 9: { actions: 'shout' } } } } }],
    ['when done', { initial: 'x', states: { x: { type: 'final' } }, onDone: { actions: 'shout' } }],
    [
      'in a nested state',
      { initial: 'x', states: { x: { initial: 'y', states: { y: { exit: 'shout' } } } } },
    ],
  ])('has a custom action %s', (_, config) => {
    expect(() => validateMachine('store', plain.createMachine(config), [])).toThrow('"shout"');
  });

  it.each<[string, { after: Record<string, string> }, string]>([
    ['without a range', { after: { soon: 'x' } }, '"soon", which has no range'],
    ['for a numeric delay', { after: { 100: 'x' } }, '"100", which has no range'],
  ])('waits %s', (_, state, expected) => {
    const machine = setup({ delays: { soon: 1 } }).createMachine({
      initial: 'x',
      states: { x: state },
    });
    expect(() => validateMachine('store', machine, ['other'])).toThrow(expected);
  });
});

describe('a machine that spawns inside an assign', () => {
  it.each<[string, AnyStateMachine]>([
    [
      'on entry',
      plain.createMachine({
        id: 'factory',
        entry: assign({ a: ({ spawn }) => spawn('asking', WORKER) }),
      }),
    ],
    [
      'on an input',
      plain.createMachine({
        id: 'factory',
        on: { go: { actions: assign({ a: ({ spawn }) => spawn('asking', WORKER) }) } },
      }),
    ],
  ])('is caught at run time: %s', (_, machine) => {
    const part = definePart({ name: 'a', machine, timers: {}, durable: [] });
    const waker = setup({ actions: { send: (_, _outbox: readonly Outgoing[]) => {} } });
    const b = waker.createMachine({
      entry: { type: 'send', params: [{ to: 'A/a', type: 'go' }] },
    });
    const nodes = [
      defineNode('A', 'all', [part]),
      defineNode('B', 'all', [definePart({ name: 'b', machine: b, timers: {}, durable: [] })]),
    ];
    expect(() => runTiny({ nodes })).toThrow('state machine "factory" spawned an actor: worker');
  });
});

describe('a part is rejected by name', () => {
  it.each<[string, AnyStateMachine]>([
    ['invokes an actor', plain.createMachine({ invoke: { src: 'asking' } })],
    ['xstate.spawnChild', plain.createMachine({ entry: spawnChild('asking') })],
    ['xstate.log', plain.createMachine({ exit: log('here') })],
    ['"xstate.emit"', plain.createMachine({ on: { a: { actions: emit({ type: 'b' }) } } })],
    ['function inline', plain.createMachine({ entry: inline })],
  ])('when it is defined: %s', (expected, machine) => {
    const part = { name: 'clerk', machine, timers: {}, durable: [] };
    expect(() => definePart(part)).toThrow(expected);
    expect(() => definePart(part)).toThrow('clerk: ');
  });

  it('if it waits for a delay without a range, and accepted with one', () => {
    const machine = setup({ delays: { soon: 1 } }).createMachine({
      initial: 'x',
      states: { x: { after: { soon: 'y' } }, y: {} },
    });
    const part = { name: 'clerk', machine, durable: [] };
    expect(() => definePart({ ...part, timers: {} })).toThrow('clerk: state "x" waits for "soon"');
    expect(definePart({ ...part, timers: { soon: { low: 1, high: 1 } } }).machine).toBe(machine);
  });
});

describe('validation accepts a machine', () => {
  it('that assigns, raises without a delay and uses effects', () => {
    const machine = setup({ actions: { persist: () => {} } }).createMachine({
      entry: [assign({}), raise({ type: 'a' }), 'persist'],
    });
    expect(definePart({ name: 'a', machine, timers: {}, durable: [] }).machine).toBe(machine);
  });
});

describe('a run', () => {
  it('does not use the platform’s clocks or Math.random', async () => {
    const [config] = await fc.sample(anyGossip(), 1);
    const poisoned = withThrowingGlobals(() => runTiny(config!));
    expect(poisoned.fingerprint).toBe(runTiny(config!).fingerprint);
  });
});

/** Runs `work` while the platform's clocks and `Math.random` throw. */
function withThrowingGlobals<T>(work: () => T): T {
  const fail = () => {
    throw new Error('a run used a platform clock or Math.random');
  };
  const poisoned = { get: fail, construct: fail, apply: fail };
  vi.stubGlobal('Date', new Proxy(Date, poisoned));
  vi.stubGlobal('performance', new Proxy(performance, poisoned));
  const { random } = Math;
  Math.random = fail;
  try {
    return work();
  } finally {
    Math.random = random;
    vi.unstubAllGlobals();
  }
}
