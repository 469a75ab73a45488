import { expect, test } from 'vitest';
import { findNextPlayhead } from './pace.ts';

const TWO_PACES = { pace: 1000, messagePace: 10 };

test.each([
  ['is quick while nothing flies', TWO_PACES, [], null, 1000],
  ['stops at an event that may send a message', TWO_PACES, [], 400, 400],
  ['is slow while a message flies', TWO_PACES, [20], 20, 10],
  ['is quick while a message is held or long delayed', TWO_PACES, [null, 9000], 9000, 1000],
  ['passes events if it has one pace', { pace: 1000 }, [], 400, 1000],
])('playback %s', (_, settings, arrivals, nextAt, reached) => {
  const view = { status: { messages: arrivals.map((due) => ({ due })) }, nextAt };
  expect(findNextPlayhead(view, settings, 0, 1)).toBe(reached);
});
