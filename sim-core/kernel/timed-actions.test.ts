/** Commands, and the interventions on a message in flight, on each kind of link. */
import { describe, expect, it } from 'vitest';
import { crash, heal, isolate, pause, resume } from '../network/faults.ts';
import type { LinkKind } from '../network/rules.ts';
import { formatEvents, runTiny, type TinyWorld } from '../testing/tiny.ts';
import type { CommandInput } from './parts/command-spec.ts';
import type { Intervention } from './schedule/interventions.ts';
import { begin, defineMachine, send, when } from './parts/machine.ts';
import { defineNode, definePart } from './parts/part.ts';

const machine = defineMachine<
  Record<never, never>,
  CommandInput | { type: 'word' }
>()().createMachine({
  id: 'speaker',
  context: {},
  on: {
    command: [
      {
        guard: when((_, { name }) => name === 'ask'),
        actions: begin(() => ({ operation: 'ask', key: '', args: {} })),
      },
      { actions: send(() => ({ to: 'B/speaker', type: 'word', payload: {} })) },
    ],
    word: {},
  },
});

const commands = {
  say: { about: 'Sends a word to B', args: [] },
  ask: { about: 'Begins an operation', args: [] },
};
const part = { ...definePart({ name: 'speaker', machine, timers: {}, durable: [] }), commands };
const nodes = ['A', 'B'].map((name) => defineNode(name, 'speakers', [part]));
const rules = [{ type: 'latency', latency: { shape: 'fixed', micros: 100 } }] as const;

const say = (at: number, name = 'say') =>
  ({ do: 'command', at, node: 'A', name, args: [] }) as const;
const edit = (kind: 'dropAt' | 'hold' | 'release', at: number) =>
  ({ do: kind, at, from: 'A', to: 'B', type: 'word', n: 0, copy: 0 }) as const;

function play(links: LinkKind, interventions: readonly Intervention[], rest?: Partial<TinyWorld>) {
  const network = { links, rules };
  const { events, outcome } = runTiny({ nodes, network, interventions, ends: 5000, ...rest });
  const arrivals = events.filter(({ kind }) => kind === 'deliver' || kind === 'lose');
  return {
    events,
    arrivals: arrivals.map(({ at, kind, n }) => `${at} ${kind} ${n}`),
    unapplied: interventions.filter((one) => !outcome.acted.has(one)),
  };
}

describe.each(['unordered', 'fifo', 'ordered'] as const)('on %s links', (links) => {
  const words = [say(10), say(20)];

  it('a command reaches its part at once', () => {
    expect(play(links, words)).toMatchObject({
      arrivals: ['110 deliver 0', '120 deliver 1'],
      unapplied: [],
    });
  });

  it('a timed drop loses the message then, and breaks a connection', () => {
    const { arrivals, events } = play(links, [...words, edit('dropAt', 50)]);
    expect(arrivals[0]).toBe('50 lose 0');
    expect(arrivals.includes('120 deliver 1')).toBe(links !== 'ordered');
    expect(events.some(({ kind }) => kind === 'linkDown')).toBe(links === 'ordered');
  });

  it('a held message waits for its release, and so do those behind it in order', () => {
    const held = [...words, edit('hold', 50)];
    const overtaking = links === 'unordered' ? ['120 deliver 1'] : [];
    expect(play(links, held).arrivals).toEqual(overtaking);
    expect(play(links, [...held, edit('release', 900)]).arrivals).toEqual(
      links === 'unordered' ? [...overtaking, '900 deliver 0'] : ['900 deliver 0', '900 deliver 1'],
    );
  });

  it('a heal does not release a held message, and a release does not cross a partition', () => {
    const script = [
      { at: 60, fault: isolate('B') },
      { at: 400, fault: heal() },
    ];
    const held = [say(10), edit('hold', 50)];
    expect(play(links, held, { script }).arrivals).toEqual([]);
    expect(play(links, [...held, edit('release', 300)], { script }).arrivals).toEqual([
      links === 'ordered' ? '400 deliver 0' : '300 lose 0',
    ]);
  });

  it('an edit does not apply to a message that is not in flight, or is not held', () => {
    const idle = [edit('hold', 5), edit('release', 50), edit('dropAt', 200)];
    expect(play(links, [say(10), ...idle])).toMatchObject({
      arrivals: ['110 deliver 0'],
      unapplied: idle,
    });
  });
});

it('a paused node handles a command when it resumes', () => {
  const script = [
    { at: 5, fault: pause('A') },
    { at: 70, fault: resume('A') },
  ];
  const { events } = play('unordered', [say(10)], { script });
  const times = events.filter(({ kind }) => kind === 'command' || kind === 'send');
  expect(times.map(({ at }) => at)).toEqual([10, 70]);
});

it('a command does not apply if no part declares it, or if its node is down', () => {
  const given = [say(2, 'shout'), say(10)];
  const { events, unapplied } = play('unordered', given, {
    script: [{ at: 5, fault: crash('A') }],
  });
  expect([unapplied, formatEvents(events, 'command')]).toEqual([given, []]);
});

it('an open run is a prefix of a longer run, because it leaves its operations open', () => {
  const list = (ends: number, isOpen: boolean) =>
    formatEvents(play('unordered', [say(10, 'ask')], { ends, isOpen }).events, 'begin', 'end');
  expect(list(50, true)).toEqual(['10 A/speaker begin ask']);
  expect(list(50, false)).toEqual(['10 A/speaker begin ask', '10 A/speaker end ask info']);
});
