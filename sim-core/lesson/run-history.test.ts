/** Questions show times with at least one significant digit, and never as "0 ms". */
import { expect, it } from 'vitest';
import type { TraceEvent } from '../trace/event.ts';
import { formatGap, beforeOrAfter, pickEarlier } from './run-history.ts';

it.each([
  [12_440_000, '12.4 s'],
  [1_640, '1.6 ms'],
  [120, '0.1 ms'],
  [95, '0.1 ms'],
  [94, '0.09 ms'],
  [38, '0.04 ms'],
  [4, '0.004 ms'],
  [0, 'less than 0.001 ms'],
])('formats %i microseconds as “%s”', (micros, words) => {
  expect(formatGap(eventAt(500, 0), eventAt(500 + micros, 1))).toBe(words);
});

it('describes the order of two events, even if they are simultaneous', () => {
  const one = eventAt(500, 0);
  const next = eventAt(500, 1);
  const later = eventAt(2_100, 2);
  expect(beforeOrAfter(one, next)).toBe('at the same moment, just before');
  expect(beforeOrAfter(next, one)).toBe('at the same moment, just after');
  expect(beforeOrAfter(one, later)).toBe('1.6 ms before');
  expect(beforeOrAfter(later, one)).toBe('1.6 ms after');
});

it('finds the earlier of two events, either of which may be missing', () => {
  const one = eventAt(500, 0);
  const next = eventAt(500, 1);
  expect(pickEarlier(next, one)).toBe(one);
  expect(pickEarlier(null, next)).toBe(next);
  expect(pickEarlier(next, null)).toBe(next);
  expect(pickEarlier(null, null)).toBeNull();
});

function eventAt(at: number, index: number): TraceEvent {
  return {
    index,
    at,
    kind: 'start',
    node: 'A',
    part: '',
    peer: '',
    peerPart: '',
    type: '',
    cause: -1,
    n: 0,
    copy: 0,
    request: '',
    why: '',
    data: null,
    text: '',
  };
}
