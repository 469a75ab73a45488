/** Harmless traces that resemble a violation, as a user's faults can produce them. */
import { expect, it } from 'vitest';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import {
  appends,
  applies,
  calls,
  campaigns,
  crashes,
  ends,
  leads,
  partitionStarts,
} from '../testing/trace-events.ts';
import { logMatching } from './claims.ts';
import {
  committedInMinority,
  minorityClientGetsNoReply,
  refusedByOwnLock,
} from './client-claims.ts';
import { committedEntryOverwritten, stillAnswers } from './commit-claims.ts';
import { splitVote } from './election-claims.ts';

it.each([
  [
    'a lost write brings back the entry that it had replaced',
    logMatching(),
    [
      appends('S1', '1/1 x'),
      appends('S1', '2/1 y'),
      appends('S2', '1/1 x'),
      appends('S2', '1/2 z'),
      crashes('S2'),
      event('fact', { node: 'S2', type: 'truncated', data: { index: 2, lastTerm: 1 } }),
      appends('S2', '2/1 y'),
    ],
    2,
  ],
  [
    'an earlier leader’s late message may replace a spare copy of a committed entry',
    committedEntryOverwritten(),
    [
      appends('S1', '1/1 x'),
      appends('S3', '1/1 x'),
      leads('S2', 2),
      leads('S1', 3),
      applies('S1', '1/1 x'),
      appends('S3', '1/2 y'),
    ],
    1,
  ],
  [
    'one server that stands twice splits no vote',
    splitVote(),
    [campaigns('S1', 1), crashes('S1'), campaigns('S1', 1), campaigns('S1', 2)],
    2,
  ],
  [
    'a client that crashes before its first command is no server',
    stillAnswers(['A', 'B']),
    [crashes('B'), calls('A#1', 'write')],
    0,
  ],
  [
    'a crashed client does not wait for a reply',
    minorityClientGetsNoReply('A'),
    [partitionStarts(), calls('A#1', 'write'), crashes('A')],
    0,
  ],
  [
    'a follower accepts no command',
    committedInMinority('S1'),
    [leads('S3', 1), partitionStarts(), appends('S1', '1/1 x'), applies('S3', '1/1 x')],
    0,
  ],
  [
    'a client whose release was lost in a crash is rightly denied the lock',
    refusedByOwnLock(),
    [
      calls('A#1', 'acquire', { owner: 'A' }),
      ends('A#1', { granted: true, owner: 'A' }),
      calls('A#2', 'release'),
      ends('A#2', '?'),
      calls('A#3', 'acquire', { owner: 'A' }),
      ends('A#3', { granted: false, owner: 'A' }),
    ],
    2,
  ],
])('%s', (_, claim, story, premises) => {
  expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'holds', premises });
});
