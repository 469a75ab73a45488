/** Tests the lock claims, holding and violated, on handwritten histories. */
import { describe, expect, it } from 'vitest';
import { crashes } from '../../../../sim-core/testing/events/request-events.ts';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { has, releases, wants } from '../../../../sim-core/testing/events/waiting.ts';
import { lockNeverFree, removedAnothersLock } from './lock-claims.ts';
import { commits } from '../testing/history-builders.ts';

describe('a client removes another’s lock', () => {
  it('when it removes an entry that another client put', () => {
    const story = [
      commits('A#1', 'lock=A1', 1),
      commits('', 'lock=', 2), // The lock expires.
      commits('B#1', 'lock=B1', 3),
      commits('A#2', 'lock=', 4),
    ];
    expect(judgeEvents(removedAnothersLock(), story)).toEqual({
      outcome: 'violated',
      sentence: 'A removed the lock that B had taken.',
      witness: [2, 3],
      premises: 1,
    });
  });

  it.each<[string, EventBuilder[], number]>([
    ['its own', [commits('A#1', 'lock=A1', 1), commits('A#2', 'lock=', 2)], 1],
    [
      'nothing, because the lock has expired',
      [commits('A#1', 'lock=A1', 1), commits('', 'lock=', 2)],
      0,
    ],
  ])('not when it removes %s', (_, story, premises) => {
    expect(judgeEvents(removedAnothersLock(), story)).toMatchObject({ outcome: 'holds', premises });
  });
});

describe('a lock is never free again', () => {
  const taken = [wants('A', 'lock'), has('A', 'lock'), wants('B', 'lock')];

  it('when its owner crashes and another client still wants it', () => {
    const story = [...taken, crashes('A')];
    expect(judgeEvents(lockNeverFree(), story)).toEqual({
      outcome: 'violated',
      sentence: 'B has wanted lock since 0.002 ms, and no running client holds it.',
      witness: [2],
      premises: 2,
    });
    expect(judgeEvents(lockNeverFree(), story, true).outcome).toBe('unknown');
  });

  it.each<[string, EventBuilder[]]>([
    ['its owner is running', taken],
    ['the other client gets it', [...taken, crashes('A'), has('B', 'lock')]],
    ['the other client also crashes', [...taken, crashes('A'), crashes('B')]],
    ['it is no longer wanted', [...taken, releases('A', 'lock'), releases('B', 'lock')]],
  ])('but not if %s', (_, story) => {
    expect(judgeEvents(lockNeverFree(), story).outcome).toBe('holds');
  });
});
