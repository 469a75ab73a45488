import { expect, it } from 'vitest';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { buildTrace, type EventSpec } from '../../timeline/testing/build-trace.ts';
import { findWaits } from './waits.ts';

it('finds the wait from a delivery until the thread takes the message', () => {
  expect(listWaits([arrives(0), arrives(4), steps(10, 0), steps(12, 1)])).toEqual([
    '#0 0..10 in 0',
    '#1 4..12 in 1',
  ]);
});

it('assigns the lowest free slot', () => {
  const events = [arrives(0), arrives(2), steps(5, 0), arrives(6), steps(9, 1), steps(9, 3)];
  expect(listWaits(events)).toEqual(['#0 0..5 in 0', '#1 2..9 in 1', '#3 6..9 in 0']);
});

it('finds no wait if the message is taken immediately', () => {
  expect(listWaits([arrives(3), steps(3, 0), steps(9)])).toEqual([]);
});

it('ends a wait when processing starts or the process crashes', () => {
  const take: EventSpec = { ms: 4, kind: 'take', node: 'S1', cause: 0, data: { micros: 9000 } };
  const crash: EventSpec = { ms: 9, kind: 'crash', node: 'S1', data: {} };
  expect(listWaits([arrives(0), take, arrives(6), crash])).toEqual([
    '#0 0..4 in 0',
    '#2 6..9 in 0',
  ]);
});

it('extends a wait to the end of the run only if the thread is blocked', () => {
  const block: EventSpec = { ms: 1, kind: 'blocked', node: 'S1', data: { state: 'waiting' } };
  expect(listWaits([block, arrives(2), steps(20)])).toEqual(['#1 2..20 in 0']);
  expect(listWaits([arrives(2), steps(20)])).toEqual([]);
});

it('keeps the inboxes of different nodes and threads apart', () => {
  const other = { ...arrives(2), node: 'S2' };
  const later = [steps(8, 0), { ...steps(9, 1), node: 'S2' }];
  expect(listWaits([arrives(0), other, ...later])).toEqual(['#0 0..8 in 0', '#1 2..9 in 0']);
});

function arrives(ms: number): EventSpec {
  return { ms, kind: 'deliver', node: 'S1', peer: 'A', type: 'ask' };
}

function steps(ms: number, cause = -1): EventSpec {
  return { ms, kind: 'step', node: 'S1', type: 'ask', cause };
}

function listWaits(events: readonly EventSpec[]): string[] {
  const trace = buildTrace(['A', 'S1', 'S2'], events);
  return findWaits(trace, computeSpans(trace)).map(({ event, from, until, slot }) => {
    return `#${event} ${from / 1000}..${until / 1000} in ${slot}`;
  });
}
