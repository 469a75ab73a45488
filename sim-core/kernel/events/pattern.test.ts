import { describe, expect, it } from 'vitest';
import { gossips } from '../../testing/gossip.ts';
import { runTiny } from '../../testing/tiny.ts';
import { defineMachine } from '../parts/machine.ts';
import { defineNode, definePart } from '../parts/part.ts';
import { createMatcher, type Pattern } from './pattern.ts';
import { when } from '../schedule/script.ts';

const { events } = runTiny({
  nodes: gossips(['A', 'B'], 3),
  network: {
    links: 'unordered',
    rules: [{ type: 'latency', latency: { shape: 'fixed', micros: 1000 } }],
  },
});

describe('a pattern finds', () => {
  it.each<[string, Pattern]>([
    ['the first event of a kind', { kind: 'send' }],
    ['an event by node, peer and type', { kind: 'deliver', node: 'A', peer: 'B', type: 'echo' }],
    ['an event by reason', { kind: 'end', why: 'ok' }],
    ['an event by its data', { kind: 'end', data: { value: 'A' } }],
    ['an operation by its arguments', { kind: 'begin', node: 'A', data: { number: 2 } }],
  ])('%s', (_, pattern) => {
    const { kind, node, peer, type, why, data } = pattern;
    const first = events.find(
      (event) =>
        event.kind === kind &&
        (node ?? event.node) === event.node &&
        (peer ?? event.peer) === event.peer &&
        (type ?? event.type) === event.type &&
        (why ?? event.why) === event.why &&
        Object.entries(data ?? {}).every(([field, value]) =>
          event.text.includes(`"${field}":${JSON.stringify(value)}`),
        ),
    );
    expect(first).toBeDefined();
    expect(find(pattern)).toBe(first?.index);
  });

  it('the n-th match, counted from 1', () => {
    const sent = events.filter(({ kind }) => kind === 'send').map(({ index }) => index);
    expect(find({ kind: 'send', nth: 3 })).toBe(sent[2]);
    expect(find({ kind: 'send', nth: sent.length + 1 })).toBe(-1);
  });

  it('the first match strictly after another pattern’s event', () => {
    const sent = events.filter(({ kind }) => kind === 'send').map(({ index }) => index);
    const second: Pattern = { kind: 'send', after: { kind: 'send' } };
    expect(find(second)).toBe(sent[1]);
    expect(find({ kind: 'send', nth: 2, after: second })).toBe(sent[3]);
    expect(find({ kind: 'send', after: { kind: 'heal' } })).toBe(-1);
  });

  it('its event only once', () => {
    const matcher = createMatcher({ kind: 'deliver', nth: 2 });
    expect(events.filter((event) => matcher(event)).length).toBe(1);
  });
});

describe('a state pattern', () => {
  const jump = { type: 'clockStep', node: 'A', by: 1 } as const;
  /** Returns the steps that enter this state, according to the trace. */
  function entries(state: string): number[] {
    const { trace } = runTiny({ nodes: gossips(['A', 'B'], 3) });
    const valueAt = (event: number) =>
      trace.stateAt(0, event)?.parts.find(({ name }) => name === 'mouth')?.value;
    return Array.from({ length: trace.length }, (_, event) => event).filter(
      (event) =>
        trace.event(event).node === 'A' &&
        trace.kind(event) === 'step' &&
        valueAt(event) === state &&
        valueAt(event - 1) !== state,
    );
  }

  it.each(['talking', 'asking'])('matches the step that enters %s', (state) => {
    const moments = entries(state);
    expect(moments.length).toBeGreaterThan(1);
    moments.forEach((moment, n) => {
      const script = [when({ kind: 'step', node: 'A', enters: state, nth: n + 1 }, jump)];
      const { events: all } = runTiny({ nodes: gossips(['A', 'B'], 3), script });
      expect(all.find(({ kind }) => kind === 'clock')?.cause).toBe(moment);
    });
  });

  it('matches nested states by path', () => {
    const nested = defineMachine<Record<never, never>, { type: 'go' }>()('nap').createMachine({
      context: {},
      initial: 'out',
      states: {
        out: { after: { nap: 'in' } },
        in: { initial: 'first', states: { first: { after: { nap: 'second' } }, second: {} } },
      },
    });
    const timers = { nap: { low: 1000, high: 1000 } };
    const part = definePart({ name: 'a', machine: nested, timers, durable: [] });
    const waits = ['out', 'in', 'in.first', 'in.second', 'second'];
    const script = waits.map((enters) => when({ kind: 'step', enters }, jump));
    const { events: all } = runTiny({ nodes: [defineNode('A', 'all', [part])], script });
    const times = all.filter(({ kind }) => kind === 'clock').map(({ at }) => Number(at));
    expect(times).toEqual([0, 1000, 1000, 2000]);
  });
});

/** The index of the event that the pattern matches, or -1. */
function find(pattern: Pattern): number {
  const matches = createMatcher(pattern);
  return events.find((event) => matches(event))?.index ?? -1;
}
