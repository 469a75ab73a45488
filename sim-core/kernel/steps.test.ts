/** Tests of steps that block, open an instance or are interrupted by a crash. */
import { describe, expect, it } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import { ratio, type Range } from '../base/random/integers.ts';
import { formatEvents, runTiny } from '../testing/tiny.ts';
import { defineMachine, close, exit, fact, open, persist, update } from './parts/machine.ts';
import type { TraceEvent } from './events/event.ts';
import type { Payload } from './parts/effects.ts';
import type { Fact } from './parts/facts.ts';
import { defineNode, definePart, type NodeSpec, type Part } from './parts/part.ts';
import { at, when } from './schedule/script.ts';
import { crashAfter } from '../testing/crash-after.ts';
import { crash, restart, type Fault } from '../network/faults.ts';
import { voice, type OutsideMessage } from './testing/voice.ts';

type TestInput = { readonly type: 'go' | 'stop' | 'nap' };
type EmptyContext = Record<never, never>;
const machineSetup = defineMachine<EmptyContext, TestInput>()('nap');
const DISK: Range = { low: 3000, high: 3000 };

describe('a process that exits', () => {
  const ends = machineSetup.createMachine({
    context: {},
    on: { stop: { actions: exit(() => 3) } },
  });
  const lives = (respawns: object) => {
    const node = { ...defineNode('A', 'all', [createPart('a', ends)]), ...respawns };
    const { events } = runTiny({ nodes: [node, createSender('A/a', 'stop')] });
    return formatEvents(events, 'crash', 'restart');
  };

  it('is restarted by its supervisor, if it has one', () => {
    expect(lives({})).toEqual(['1000 A/ crash']);
    expect(lives({ respawns: 5000 })).toEqual(['1000 A/ crash', '6000 A/ restart']);
  });

  it('stays down if it was restarted manually and crashed in the meantime', () => {
    const node = { ...defineNode('A', 'all', [createPart('a', ends)]), respawns: 5000 };
    const script = [at(2000, restart('A')), at(3000, { type: 'crash', node: 'A' } as const)];
    const { events } = runTiny({ nodes: [node, createSender('A/a', 'stop')], script });
    const lives = ['1000 A/ crash', '2000 A/ restart', '3000 A/ crash'];
    expect(formatEvents(events, 'crash', 'restart')).toEqual(lives);
  });
});

describe('parts that persist as they start', () => {
  const kept = machineSetup.createMachine({ context: {}, entry: [persist(), emitFact('kept')] });

  it('start in turn, each after the previous part’s write has synced', () => {
    const node = defineNode('A', 'all', [createPart('a', kept), createPart('b', kept)]);
    const { events } = runTiny({ nodes: [node], disks: DISK });
    expect(formatEvents(events, 'step', 'persist', 'synced', 'fact')).toEqual([
      '0 A/a step start',
      '0 A/a persist',
      '3000 A/a synced',
      '3000 A/a fact executed',
      '3000 A/b step start',
      '3000 A/b persist',
      '6000 A/b synced',
      '6000 A/b fact executed',
    ]);
  });

  it('do not wait for another thread', () => {
    const b = { ...createPart('b', kept), thread: 'own' };
    const node = defineNode('A', 'all', [createPart('a', kept), b]);
    const { events } = runTiny({ nodes: [node], disks: DISK });
    expect(formatEvents(events, 'synced', 'fact')).toEqual([
      '3000 A/a synced',
      '3000 A/a fact executed',
      '3000 A/b synced',
      '3000 A/b fact executed',
    ]);
  });

  it('as instances start after the opening step and its writes complete', () => {
    const guest = { ...createPart('guest', kept), instances: true };
    const desk = machineSetup.createMachine({
      context: {},
      on: { go: { actions: [open(() => GUEST), persist(), emitFact('opened')] } },
    });
    const nodes = [
      defineNode('A', 'all', [createPart('desk', desk), guest]),
      createSender('A/desk', 'go'),
    ];
    const { events } = runTiny({ nodes, disks: DISK });
    expect(formatEvents(events, 'open', 'synced', 'fact')).toEqual([
      '1000 A/desk open guest',
      '4000 A/desk synced',
      '4000 A/desk fact executed',
      '7000 A/guest#1 synced',
      '7000 A/guest#1 fact executed',
    ]);
  });
});

describe('an instance', () => {
  const napper = machineSetup.createMachine({
    id: 'guest',
    context: {},
    initial: 'asleep',
    states: { asleep: { after: { nap: 'awake' } }, awake: { entry: emitFact('awake') } },
  });
  const guest = { ...createPart('guest', napper), instances: true };

  it('that is opened and closed in one step never starts', () => {
    const both = [open(() => GUEST), close(() => GUEST)];
    const desk = machineSetup.createMachine({ context: {}, on: { go: { actions: both } } });
    const nodes = [
      defineNode('A', 'all', [createPart('desk', desk), guest]),
      createSender('A/desk', 'go'),
    ];
    const { events } = runTiny({ nodes });
    expect(formatEvents(eventsOnA(events), 'open', 'close', 'step')).toEqual([
      '0 A/desk step start',
      '1000 A/desk step go',
      '1000 A/desk open guest',
      '1000 A/desk close guest',
    ]);
  });

  it('that is reopened does not receive its predecessor’s timer', () => {
    const reopen = [close(() => GUEST), open(() => GUEST)];
    const desk = machineSetup.createMachine({
      context: {},
      entry: open(() => GUEST),
      on: { go: { actions: reopen } },
    });
    const busy = { ...createPart('desk', desk), service: { go: { low: 2000, high: 2000 } } };
    // The timer fires at 2 ms while the desk is busy. At 3 ms the guest is replaced.
    const nodes = [defineNode('A', 'all', [busy, guest]), createSender('A/desk', 'go')];
    const { events } = runTiny({ nodes });
    expect(formatEvents(eventsOnA(events), 'timerFired', 'open', 'fact')).toEqual([
      '0 A/desk open guest',
      '2000 A/guest#1 timerFired nap',
      '3000 A/desk open guest',
      '5000 A/guest#1 timerFired nap',
      '5000 A/guest#1 fact executed',
    ]);
  });

  it('that is closed while busy leaves no input to its successor', () => {
    const idle = machineSetup.createMachine({
      context: {},
      on: { go: { actions: emitFact('worked') } },
    });
    const worker = {
      ...createPart('guest', idle),
      instances: true,
      thread: 'own',
      service: { go: { low: 5000, high: 5000 } },
    };
    const desk = machineSetup.createMachine({
      context: {},
      entry: open(() => GUEST),
      on: { stop: { actions: [close(() => GUEST), open(() => GUEST)] } },
    });
    const nodes = [
      defineNode('A', 'all', [createPart('desk', desk), worker]),
      createSender('A/guest#1', 'go'),
      { ...createSender('A/desk', 'stop'), name: 'W' },
    ];
    const { events } = runTiny({ nodes });
    expect(formatEvents(eventsOnA(events), 'take', 'close', 'fact')).toEqual([
      '1000 A/guest#1 take go',
      '1000 A/desk close guest',
    ]);
  });
});

describe('two identical triggered faults', () => {
  it('draw independently', () => {
    const machine = machineSetup.createMachine({
      context: {},
      on: { go: { actions: emitFact('said') } },
    });
    const nodes = [defineNode('A', 'all', [createPart('a', machine)]), createSender('A/a', 'go')];
    const jump = when({ kind: 'fact' }, clockStep, { chance: ratio(1, 2) });
    const jumps = Array.from({ length: 40 }, (_, seed) => {
      const { events } = runTiny({ nodes, script: [jump, jump], seed });
      return events.filter(({ kind }) => kind === 'clock').length;
    });
    expect(new Set(jumps)).toEqual(new Set([0, 1, 2]));
  });
});

const clockStep = { type: 'clockStep', node: 'A', by: 1000 } as const;

describe('effect boundaries', () => {
  const twice = machineSetup.createMachine({
    context: {},
    on: { go: { actions: [persist(), emitFact('said'), persist()] } },
  });
  const nodes = [defineNode('A', 'all', [createPart('a', twice)]), createSender('A/a', 'go', 'go')];
  const crashes = (...script: ReturnType<typeof crashAfter>[]) =>
    runTiny({
      nodes,
      disks: DISK,
      script: [...script, at(1500, { type: 'restart', node: 'A' })],
    }).events;

  it('are counted independently, even if one crashes the node first', () => {
    const events = crashes(crashAfter('A', 'a', 'persist', 0), crashAfter('A', 'a', 'persist', 1));
    expect(formatEvents(events, 'persist', 'crash')).toEqual([
      '1000 A/a persist',
      '1000 A/ crash',
      '2000 A/a persist',
      '2000 A/ crash',
    ]);
  });

  it('after a write are reached before the disk syncs', () => {
    const events = crashes(crashAfter('A', 'a', 'persist', 0));
    expect(formatEvents(events, 'crash', 'synced').slice(0, 1)).toEqual(['1000 A/ crash']);
  });
});

describe('a torn write', () => {
  type Three = { readonly first: string; readonly second: string; readonly third: string };
  const all = (letter: string) => ({ first: letter, second: letter, third: letter });
  const typedSetup = defineMachine<Three, TestInput>()();
  const machine = typedSetup.createMachine({
    context: ({ input: { restored } }) => ({ ...all('a'), ...restored }),
    on: { go: { actions: [update(() => all('b')), persist()] } },
  });
  const durable = ['first', 'second', 'third'];
  const script = [at(2000, crash('A', 'torn')), at(3000, restart('A'))];

  /** Returns the field values observed after the crash, over many seeds. */
  function tornOutcomes(records: Pick<Part, 'records'>): ReadonlySet<string> {
    const part = definePart({ name: 'a', machine, timers: {}, durable, ...records });
    const nodes = [defineNode('A', 'all', [part]), createSender('A/a', 'go')];
    const after = Array.from({ length: 20 }, (_, seed) => {
      const { states } = runTiny({ nodes, disks: DISK, seed, script });
      const { parts } = JSON.parse(states.at(-1)?.text ?? '') as {
        parts: { a: { context: Three } };
      };
      const { first, second, third } = parts.a.context;
      return `${first}${second}${third}`;
    });
    return new Set(after);
  }

  it('leaves unwritten fields at their initial values', () => {
    expect(tornOutcomes({})).toEqual(new Set(['aaa', 'baa', 'bba', 'bbb']));
  });

  it('leaves all of a record or nothing', () => {
    expect(tornOutcomes({ records: [['second', 'third']] })).toEqual(
      new Set(['aaa', 'baa', 'bbb']),
    );
    expect(tornOutcomes({ records: [['third', 'first']] })).toEqual(new Set(['aaa', 'bab', 'bbb']));
    expect(tornOutcomes({ records: [durable] })).toEqual(new Set(['aaa', 'bbb']));
  });

  it('requires record fields to be durable and in only one record', () => {
    expect(() => tornOutcomes({ records: [['first', 'fourth']] })).toThrow(
      '"fourth" is not durable',
    );
    expect(() => tornOutcomes({ records: [['first'], ['first', 'third']] })).toThrow(
      'in two records',
    );
  });
});

it('an empty disk restores nothing, for parts and for reopened instances', () => {
  type RestoredContext = { readonly restored: Payload | null; readonly kept: string };
  const typedSetup = defineMachine<RestoredContext, TestInput>()();
  const machine = (...then: readonly ReturnType<typeof open>[]) =>
    typedSetup.createMachine({
      context: ({ input: { restored } }) => ({ restored, kept: 'a' }),
      entry: [persist(), ...then],
    });
  const durable = ['kept'];
  const desk = definePart({
    name: 'desk',
    machine: machine(open(() => GUEST)),
    timers: {},
    durable,
  });
  const guest = definePart({ ...desk, name: 'guest', machine: machine(), instances: true });
  const restoredAfter = (restartFault: Fault) => {
    const script = [at(1000, crash('A')), at(2000, restartFault)];
    const { states } = runTiny({ nodes: [defineNode('A', 'all', [desk, guest])], script });
    const { parts } = JSON.parse(states.at(-1)?.text ?? '') as {
      parts: Record<string, { context: RestoredContext }>;
    };
    return Object.values(parts).map(({ context }) => context.restored);
  };
  expect(restoredAfter(restart('A'))).toEqual([{ kept: 'a' }, { kept: 'a' }]);
  expect(restoredAfter(restart('A', 'empty'))).toEqual([{}, null]);
});

const GUEST = { part: 'guest', key: '1' };

function eventsOnA(events: readonly TraceEvent[]): TraceEvent[] {
  return events.filter(({ node }) => node === 'A');
}

function emitFact(request: string) {
  return fact((): Fact => ({ fact: 'executed', request }));
}

function createPart(name: string, machine: AnyStateMachine): Part {
  const nap = { low: 2000, high: 2000 };
  return definePart({ name, machine, timers: { nap }, durable: [] });
}

/** Creates a node that sends these inputs one millisecond apart. */
function createSender(to: string, ...types: readonly TestInput['type'][]): NodeSpec {
  return voice(
    'U',
    types.map((type, n): OutsideMessage => ({ at: 1000 * (n + 1), to, type, fields: {} })),
  );
}
