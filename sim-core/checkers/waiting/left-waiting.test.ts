import { expect, it } from 'vitest';
import { reports } from '../../testing/events/request-events.ts';
import { judgeEvents, type EventBuilder } from '../../testing/events/event-builder.ts';
import { has, releases, uses, wants } from '../../testing/events/waiting.ts';
import type { ClaimInfo } from '../claims/claim.ts';
import { leftWaiting } from './left-waiting.ts';

const WORDS: ClaimInfo = {
  name: 'waits-for-ever',
  kind: 'never',
  sentence: 'A client waits forever.',
  source: 'Holt, Some Deadlock Properties of Computer Systems, 1972',
};

function wantsAgain(by: string, resource: string): EventBuilder {
  return reports(by, { fact: 'wants', resource, mode: 'exclusive', again: true });
}

const verdict = (story: readonly EventBuilder[], cut = false) =>
  judgeEvents(leftWaiting(WORDS), story, cut);

it.each<[string, EventBuilder[], string]>([
  [
    'a lock that is never released',
    [has('A', 'x'), wants('B', 'x')],
    'B has waited for x since 0.001 ms, and A never releases it.',
  ],
  ['a lock that it holds itself', [has('A', 'x'), wantsAgain('A', 'x')], 'but already holds it.'],
  [
    'a free lock that is never granted',
    [wants('A', 'x')],
    'A has waited for x since 0 ms, and it is never granted.',
  ],
])('a client is left waiting for %s', (_, story, sentence) => {
  expect(verdict(story)).toMatchObject({ outcome: 'violated', premises: 1 });
  expect(verdict(story).sentence).toContain(sentence);
  // A truncated run might have continued.
  expect(verdict(story, true).outcome).toBe('unknown');
});

it.each<[string, EventBuilder[], number]>([
  ['a run without requests', [], 0],
  ['clients that take turns', [...uses('A', 'x'), ...uses('B', 'x')], 2],
  [
    'a client that waited and got the lock',
    [has('A', 'x'), wants('B', 'x'), releases('A', 'x'), has('B', 'x')],
    1,
  ],
])('holds for %s', (_, story, premises) => {
  expect(verdict(story)).toMatchObject({ outcome: 'holds', premises });
});
