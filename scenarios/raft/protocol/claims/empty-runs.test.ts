/** Verdicts on runs that are empty or cut short, and the independence of runs. */
import { describe, expect, it } from 'vitest';
import { electionSafety, safety } from './claims.ts';
import {
  appliedTwice,
  committedInMinority,
  minorityEntryDeleted,
  minorityClientGetsNoReply,
  minorityClientNotAcked,
  refusedByOwnLock,
} from './client-claims.ts';
import {
  aCommandCommits,
  committedEntryLost,
  committedEntryOverwritten,
  stillAnswers,
} from './commit-claims.ts';
import { electionsAreHeld, noLeader, oneLeader, splitVote } from './election-claims.ts';
import { judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { leads } from '../testing/trace-events.ts';

describe('it is unknown', () => {
  it.each([oneLeader(), electionsAreHeld(), aCommandCommits()])(
    'whether $name may still hold if the run was cut short',
    (claim) => {
      expect(judgeEvents(claim, [], true).outcome).toBe('unknown');
      expect(judgeEvents(claim, [], false).outcome).toBe('violated');
    },
  );
});

describe('a claim', () => {
  it.each([
    ...safety(),
    stillAnswers(),
    minorityEntryDeleted('S1'),
    noLeader(),
    splitVote(),
    committedEntryOverwritten(),
    committedEntryLost(),
    committedInMinority('S1'),
    minorityClientNotAcked('A'),
    minorityClientGetsNoReply('A'),
    appliedTwice(),
    refusedByOwnLock(),
  ])('that holds vacuously reports no premises: $name', (claim) => {
    expect(judgeEvents(claim, [])).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('keeps no state between runs', () => {
    const claim = electionSafety();
    judgeEvents(claim, [leads('S1', 1)]);
    expect(judgeEvents(claim, [leads('S2', 1)]).outcome).toBe('holds');
  });
});
