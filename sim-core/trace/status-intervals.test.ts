import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../kernel/events/event.ts';
import { buildTrace, type ScriptedEvent } from '../testing/events/scripted-trace.ts';
import { openMoments } from './moment.ts';
import { computeSpans } from './spans.ts';

describe('status intervals', () => {
  it('of downtime and pauses end with a restart, a resume or a crash', () => {
    expect(
      formatIntervals([
        on('A', 'pause'),
        on('B', 'pause'),
        on('A', 'resume'),
        on('B', 'crash'),
        on('A', 'crash'),
        on('B', 'restart'),
      ]),
    ).toEqual(['A paused 0..2', 'B paused 1..3', 'B down 3..5', 'A down 4..']);
  });

  it('of work last from the take event to its step, ignoring other steps', () => {
    expect(
      formatIntervals([
        on('A', 'take', { part: 'kvs' }),
        on('A', 'step', { part: 'other', cause: -1 }),
        on('B', 'take', { part: 'kvs' }),
        on('A', 'step', { part: 'kvs', cause: 0 }),
        on('A', 'take', { part: 'kvs' }),
        on('A', 'crash'),
        on('A', 'take', { part: 'watcher#7' }),
        on('A', 'close', { part: 'kvs', peer: 'A', peerPart: 'watcher#7' }),
      ]),
    ).toEqual([
      'A/kvs busy 0..3',
      'B/kvs busy 2..',
      'A/kvs busy 4..5',
      'A down 5..',
      'A/watcher#7 busy 6..7',
    ]);
  });

  it('of blocking last until the unblocked event', () => {
    expect(
      formatIntervals([
        on('A', 'blocked', { part: 'store', data: { state: 'waiting' } }),
        on('B', 'blocked', { part: 'store' }),
        on('A', 'unblocked', { part: 'store', cause: 0 }),
      ]),
    ).toEqual(['A/store blocked 0..2', 'B/store blocked 1..']);
  });

  it('of clogs end when the same links, or all links, are unclogged', () => {
    expect(
      formatIntervals([
        { kind: 'clog', data: { from: 'A' } },
        { kind: 'clog', data: { to: 'B' } },
        { kind: 'unclog', data: { from: 'A' } },
        { kind: 'clog', data: {} },
        { kind: 'unclog', data: {} },
      ]),
    ).toEqual([' clogged 0..2', ' clogged 1..4', ' clogged 3..4']);
  });

  it('of a broken connection count once, whichever end reports it', () => {
    expect(
      formatIntervals([
        on('A', 'linkDown', { peer: 'B' }),
        on('B', 'linkDown', { peer: 'A' }),
        on('A', 'linkDown', { peer: 'C' }),
        on('B', 'linkUp', { peer: 'A' }),
        on('A', 'linkUp', { peer: 'B' }),
      ]),
    ).toEqual(['A broken 0..3', 'A broken 2..']);
  });
});

describe('timers', () => {
  const armed = [
    on('A', 'timerSet', { part: 'raft', type: 'election', peerPart: 'follower' }),
    on('A', 'timerSet', { part: 'watcher#7', type: 'expiry', peerPart: 'a/b' }),
    on('B', 'timerSet', { part: 'watcher#7', type: 'expiry' }),
  ];

  it('end when their process crashes', () => {
    expect(ends([...armed, on('A', 'crash')])).toEqual([3, 3, -1]);
  });

  it('end when their instance is closed', () => {
    const close = on('A', 'close', { part: 'kvs', peer: 'A', peerPart: 'watcher#7' });
    expect(ends([...armed, close])).toEqual([-1, 3, -1]);
  });

  it('keep the key that they were set under', () => {
    const trace = buildTrace(NODES, armed);
    expect([0, 1, 2].map((event) => trace.event(event).peerPart)).toEqual(['follower', 'a/b', '']);
    expect(trace.peerLane(1)).toBe(-1);
  });
});

describe('partitions', () => {
  const one = { type: 'isolate', node: 'A' };
  const two = { type: 'isolate', node: 'B' };

  it('heal individually if the event names one, and otherwise all at once', () => {
    const trace = buildTrace(NODES, [
      { kind: 'partition', data: one },
      { kind: 'partition', data: two },
      { kind: 'heal', data: one },
      { kind: 'partition', data: one },
      { kind: 'heal' },
      { kind: 'partition', data: two },
    ]);
    expect(computeSpans(trace).partitions.map(({ healed }) => healed)).toEqual([2, 4, 4, -1]);
  });
});

it('the snapshot at an event shows which nodes are down or paused', () => {
  const trace = buildTrace(NODES, [
    on('A', 'pause'),
    on('A', 'crash'),
    on('B', 'pause'),
    on('A', 'restart'),
    on('B', 'resume'),
  ]);
  const moments = openMoments(trace, computeSpans(trace));
  expect([0, 1, 2, 3, 4].map(describeAt)).toEqual([
    'A paused',
    'A down',
    'A down, B paused',
    'B paused',
    '',
  ]);

  function describeAt(event: number): string {
    const words = moments(event).nodes.flatMap(({ name, down, paused }) => [
      ...(down ? [`${name} down`] : []),
      ...(paused ? [`${name} paused`] : []),
    ]);
    return words.join(', ');
  }
});

const NODES = ['A', 'B', 'C'];

function on(
  node: string,
  kind: TraceEvent['kind'],
  more: Partial<ScriptedEvent> = {},
): ScriptedEvent {
  return { kind, node, ...more };
}

/** Formats the intervals in start order: "A/kvs busy 0..3". */
function formatIntervals(events: readonly ScriptedEvent[]): string[] {
  const trace = buildTrace(NODES, events);
  return computeSpans(trace).intervals.map(({ kind, lane, part, from, until }) => {
    const where = [NODES[lane] ?? '', part].filter((name) => name !== '').join('/');
    return `${where} ${kind} ${from}..${until < 0 ? '' : until}`;
  });
}

function ends(events: readonly ScriptedEvent[]): number[] {
  return computeSpans(buildTrace(NODES, events)).timers.map(({ ended }) => ended);
}
