/** Tests of valid and invalid names for messages, nodes, parts, timers and fields. */
import { describe, expect, it } from 'vitest';
import { runTiny } from '../testing/tiny.ts';
import { call, defineMachine, send, update } from './parts/machine.ts';
import type { Payload } from './parts/effects.ts';
import { defineNode, definePart, type NodeSpec, type Part } from './parts/part.ts';
import { referenceStepper } from './parts/stepper.ts';

const SOON = { low: 1, high: 1 };

interface ReceivedInput {
  readonly type: string;
  readonly from: string;
}

const listening = defineMachine<{ readonly got: string }, ReceivedInput>()().createMachine({
  context: { got: '' },
  on: {
    '*': { actions: update(({ got }, { type, from }) => ({ got: `${got} ${from}:${type}` })) },
  },
});

/** Creates two nodes, where A sends one message to B. */
function createSender(type: string, payload: Payload = {}): NodeSpec[] {
  const machine = defineMachine<Record<never, never>, ReceivedInput>()('soon').createMachine({
    context: {},
    initial: 'waiting',
    states: {
      waiting: { after: { soon: 'done' } },
      done: { entry: send(() => ({ to: 'B/ear', type, payload })) },
    },
  });
  const pen = definePart({ name: 'pen', machine, timers: { soon: SOON }, durable: [] });
  const ear = definePart({
    ...part('ear'),
    reads: { nothing: ['clock'] },
    service: { nothing: SOON },
  });
  return [defineNode('A', 'all', [pen]), defineNode('B', 'all', [ear])];
}

function part(name: string): Part {
  return { name, machine: listening, timers: {}, durable: [] };
}

describe('a message', () => {
  it.each(['constructor', '__proto__', 'toString', 'hasOwnProperty', 'ключ 😀', '12', 'a>b:c'])(
    'named %s works like any other',
    (type) => {
      const run = runTiny({ nodes: createSender(type) });
      expect(run.states.at(-1)?.text).toContain(JSON.stringify(` A:${type}`));
      const reference = runTiny({ nodes: createSender(type), stepper: referenceStepper() });
      expect(reference.fingerprint).toBe(run.fingerprint);
    },
  );

  it.each(['', '*', 'xstate.stop', 'xstate.init', 'xstate.after.soon.pen.waiting'])(
    'cannot be named “%s”, which XState reserves',
    (type) => {
      expect(() => runTiny({ nodes: createSender(type) })).toThrow('must have a valid input type');
    },
  );

  it.each(['type', 'from', 'request', 'replyTo'])('cannot have a field named %s', (field) => {
    const nodes = createSender('hello', { [field]: 'x' });
    expect(() => runTiny({ nodes })).toThrow('a payload must not have a field called type, from');
  });

  it('keeps fields named after Object.prototype properties', () => {
    const payload = JSON.parse('{"__proto__": 1, "constructor": 2}') as Payload;
    const { events } = runTiny({ nodes: createSender('hello', payload) });
    const delivery = events.find(({ kind }) => kind === 'deliver');
    expect(delivery?.text).toBe('{"__proto__":1,"constructor":2}');
  });
});

it('a call cannot use a reserved type or field name', () => {
  const createCaller = (type: string, payload: Payload): NodeSpec[] => {
    const machine = defineMachine<Record<never, never>, ReceivedInput>()().createMachine({
      context: {},
      entry: call(() => ({ part: 'ear', type, payload })),
    });
    return [defineNode('A', 'all', [definePart({ ...part('mouth'), machine }), part('ear')])];
  };
  expect(() => runTiny({ nodes: createCaller('xstate.stop', {}) })).toThrow('valid input type');
  expect(() => runTiny({ nodes: createCaller('hello', { from: 'C' }) })).toThrow(
    'the payload of a call must not',
  );
});

describe('names must be unambiguous:', () => {
  it.each(['', 'A/B', 'A>B', '<A', 'A:b', '$node'])('a node cannot be named “%s”', (name) => {
    expect(() => defineNode(name, 'all', [])).toThrow('a node name must');
  });

  it.each(['', 'a/b', 'a#1'])('a part cannot be named “%s”', (name) => {
    expect(() => definePart(part(name))).toThrow('a part name must');
  });

  it.each(['', '*', 'xstate.stop', 'too.soon'])('a timer cannot be named “%s”', (timer) => {
    expect(() => definePart({ ...part('ear'), timers: { [timer]: SOON } })).toThrow('ear: ');
  });
});

it('a world without nodes ends immediately', () => {
  const { outcome, events } = runTiny({ nodes: [] });
  expect(outcome.ended).toBe('quiet');
  expect(events).toEqual([]);
});
