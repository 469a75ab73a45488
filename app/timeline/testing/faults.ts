/** Fixtures for process faults, network faults and the time axis. */
import { readArrangement } from '../../model/run/arrangement.ts';
import type { Fixture } from './fixtures.ts';
import { buildTrace, type EventSpec } from './build-trace.ts';

const PAIR = ['A', 'S1'] as const;
const THREE = ['S1', 'S2', 'S3'] as const;

export const faultFixtures: readonly Fixture[] = [
  {
    name: 'started',
    shown: { showsAll: true },
    trace: buildTrace(PAIR, [
      { ms: 8, kind: 'start', node: 'A' },
      { ms: 24, kind: 'start', node: 'S1' },
      end(40),
    ]),
  },
  {
    name: 'crash-and-restart',
    trace: buildTrace(PAIR, [
      step('S1', 0, 'electing'),
      { ms: 8, kind: 'crash', node: 'S1', data: {}, state: null },
      { ms: 30, kind: 'restart', node: 'S1', cause: -1 },
      end(40),
    ]),
  },
  {
    name: 'paused',
    trace: buildTrace(PAIR, [
      step('S1', 0, 'electing'),
      { ms: 8, kind: 'pause', node: 'S1' },
      { ms: 30, kind: 'resume', node: 'S1' },
      end(40),
    ]),
  },
  {
    name: 'connection',
    trace: buildTrace(PAIR, [
      { ms: 10, kind: 'linkDown', node: 'A', peer: 'S1' },
      { ms: 26, kind: 'linkUp', node: 'A', peer: 'S1' },
      end(40),
    ]),
  },
  {
    name: 'clock-changed',
    trace: buildTrace(PAIR, [{ ms: 16, kind: 'clock', node: 'S1', data: { by: 5000 } }, end(40)]),
  },
  {
    name: 'command',
    trace: buildTrace(PAIR, [
      { ms: 16, kind: 'command', node: 'A', data: { name: 'write', args: ['1'] } },
      end(40),
    ]),
  },
  {
    name: 'timer-fired',
    shown: { showsAll: true },
    trace: buildTrace(PAIR, [{ ms: 16, kind: 'timerFired', node: 'S1', type: 'timeout' }, end(40)]),
  },
  {
    name: 'network-changed',
    trace: buildTrace(PAIR, [
      { ms: 8, kind: 'clog', data: { from: 'A', to: 'S1' } },
      { ms: 30, kind: 'unclog', data: { from: 'A', to: 'S1' } },
      end(40),
    ]),
  },
  { name: 'wall', trace: buildTrace(THREE, partitionEvents({ type: 'isolate', node: 'S3' })) },
  {
    name: 'one-way-wall',
    trace: buildTrace(THREE, partitionEvents({ type: 'oneWay', from: ['S1'], to: ['S2', 'S3'] })),
  },
  {
    name: 'wall-among-reordered-lanes',
    trace: buildTrace(THREE, partitionEvents({ type: 'groups', groups: [['S1', 'S2'], ['S3']] })),
    arrangement: readArrangement('0-2-1', 3),
  },
  {
    name: 'quiet-left-out',
    trace: buildTrace(PAIR, [...busy(0), ...busy(60_000), end(60_040)]),
  },
  {
    name: 'minimap',
    trace: buildTrace(PAIR, [
      ...busy(0),
      { ms: 44, kind: 'crash', node: 'S1', data: {} },
      { ms: 50, kind: 'partition', data: { type: 'isolate', node: 'S1' } },
      { ms: 60, kind: 'restart', node: 'S1', cause: -1 },
      { ms: 64, kind: 'heal' },
      { ms: 66, kind: 'pause', node: 'A' },
      { ms: 80, kind: 'resume', node: 'A' },
      end(90),
    ]),
    view: { from: 40_000, until: 70_000 },
  },
];

function partitionEvents(data: NonNullable<EventSpec['data']>): EventSpec[] {
  return [
    { ms: 8, kind: 'partition', data },
    { ms: 30, kind: 'heal' },
    { ...end(40), node: 'S1' },
  ];
}

/** A few events on both lanes. */
function busy(from: number): EventSpec[] {
  return Array.from({ length: 14 }, (_none, n) => {
    return { ms: from + 3 * n, kind: 'timerFired', node: n % 3 === 0 ? 'S1' : 'A' };
  });
}

function step(node: string, ms: number, state: string): EventSpec {
  return { ms, kind: 'step', node, state };
}

function end(ms: number): EventSpec {
  return { ms, kind: 'note', node: 'A', data: 'the end' };
}
