/** Tests the mailbox claims on handwritten histories. */
import { describe, expect, it } from 'vitest';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { everyLetterArrives, letterLost } from './mailbox-claims.ts';
import { believes, calls, commits, ends } from '../testing/history-builders.ts';

const posts = commits('B#1', 'mailbox=x, y', 1);
const empties = commits('A#1', 'mailbox=', 2);
const took = (content: string | null) => [
  calls('A#1', 'get_remove', 'mailbox'),
  ends('A#1', content),
];

describe('a letter is lost', () => {
  it('if it is neither in the box nor with its owner', () => {
    const story = [posts, ...took('x'), empties];
    expect(judgeEvents(letterLost('A', []), story)).toEqual({
      outcome: 'violated',
      sentence: 'The letter y is no longer in the box, and A never saw it.',
      witness: [0, 3],
      premises: 2,
    });
  });

  it('if only another client has seen it', () => {
    const story = [posts, calls('C#1', 'get', 'mailbox'), ends('C#1', 'x, y'), empties];
    expect(judgeEvents(letterLost('A', []), story).outcome).toBe('violated');
  });

  it('even if it was in the box from the start', () => {
    expect(judgeEvents(letterLost('A', ['z']), [empties])).toMatchObject({
      witness: [0],
      premises: 1,
    });
  });

  it.each<[string, EventBuilder[], premises: number]>([
    ['is still in the box', [posts], 0],
    ['has reached its owner', [posts, ...took('x, y'), empties], 2],
  ])('but not if it %s', (_, story, premises) => {
    expect(judgeEvents(letterLost('A', []), story)).toMatchObject({ outcome: 'holds', premises });
  });
});

it('every letter counts as posted once each sender confirms it', () => {
  const story = [believes('B', 'mailbox', 'x')];
  expect(judgeEvents(everyLetterArrives(['B']), story).outcome).toBe('holds');
  expect(judgeEvents(everyLetterArrives(['B', 'C']), story)).toMatchObject({
    outcome: 'violated',
    sentence: 'C never had a letter acknowledged.',
  });
});
