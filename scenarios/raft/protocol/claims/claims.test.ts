/** The outcome and exact witness of every claim, holding and violated, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from './claims.ts';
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
import {
  electionsAreHeld,
  noLeader,
  oneLeader,
  splitVote,
  twoLeadersInATerm,
} from './election-claims.ts';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import {
  appends,
  applies,
  calls,
  crashes,
  ends,
  executes,
  installs,
  leads,
  stepsDown,
  notices,
  campaigns,
  truncates,
  partitionHeals,
  partitionStarts,
} from '../testing/trace-events.ts';

type Row = [
  name: string,
  claim: Claim,
  story: readonly EventBuilder[],
  premises: number,
  witness?: number[],
];

/** S1 commits x in term 1. S2 becomes leader in term 2 and overwrites it with y. */
const overwritten = [
  leads('S1', 1), // 0
  appends('S1', '1/1 x'), // 1
  appends('S3', '1/1 x'), // 2
  applies('S1', '1/1 x'), // 3
  leads('S2', 2), // 4
  appends('S2', '1/2 y'), // 5
  truncates('S3', 1), // 6
  appends('S3', '1/2 y'), // 7
  applies('S2', '1/2 y'), // 8
];

/** Like `overwritten`, but S2 has x when it wins. */
const preserved = [
  leads('S1', 1),
  appends('S1', '1/1 x'),
  appends('S2', '1/1 x'),
  applies('S1', '1/1 x'),
  leads('S2', 2),
  appends('S2', '2/2'),
  applies('S2', '1/1 x'),
];

/** S1 accepts x while partitioned. */
const inMinority = [
  leads('S1', 1), // 0
  partitionStarts(), // 1
  calls('A#1', 'write', { value: 'x' }), // 2
  appends('S1', '1/1 x'), // 3
];

const acquire = calls('A#1', 'acquire', { owner: 'A' });

const committed = [leads('S1', 1), appends('S1', '1/1 x'), applies('S1', '1/1 x')];

describe('it holds that', () => {
  it.each<Row>([
    ['each term has one leader', electionSafety(), [leads('S1', 1), leads('S2', 2)], 2],
    ['a leader appends', leaderAppendOnly(), preserved, 2],
    [
      'a deposed leader may truncate its log',
      leaderAppendOnly(),
      [leads('S1', 1), appends('S1', '1/1 x'), stepsDown('S1', 1), truncates('S1', 1)],
      1,
    ],
    [
      'a crashed leader may lose entries',
      leaderAppendOnly(),
      [leads('S1', 1), appends('S1', '1/1 x'), crashes('S1'), truncates('S1', 1)],
      1,
    ],
    ['logs match', logMatching(), preserved, 1],
    [
      'logs may differ where their terms differ',
      logMatching(),
      [appends('S1', '1/1 x'), appends('S2', '1/2 y'), truncates('S1', 1), appends('S1', '1/2 y')],
      1,
    ],
    ['later leaders have all committed entries', leaderCompleteness(), preserved, 1],
    [
      'a later leader may have the entry in a snapshot',
      leaderCompleteness(),
      [...committed, installs('S2', '1/1'), leads('S2', 2)],
      1,
    ],
    [
      'a late winner of an earlier term need not have the entry',
      leaderCompleteness(),
      [appends('S1', '1/1 x'), leads('S1', 3), applies('S1', '1/1 x'), leads('S2', 2)],
      0,
    ],
    ['all servers apply the same entries', stateMachineSafety(), preserved, 1],
    ['there is a leader', oneLeader(), [campaigns('S1', 1), leads('S1', 1)], 1, [1]],
    ['there is no leader', noLeader(), [campaigns('S1', 1), campaigns('S1', 2)], 2],
    ['elections are held', electionsAreHeld(), [campaigns('S1', 1), campaigns('S1', 2)], 2, [0, 1]],
    [
      'a contested term that is won is not split',
      splitVote(),
      [campaigns('S1', 1), campaigns('S2', 1), leads('S1', 1), campaigns('S3', 2)],
      2,
    ],
    [
      'a term with one candidate, or one still in progress, is not split',
      splitVote(),
      [campaigns('S1', 1), campaigns('S1', 2), campaigns('S2', 2)],
      2,
    ],
    ['a command commits', aCommandCommits(), preserved, 1, [3]],
    [
      'a command gets a reply after a crash',
      stillAnswers(),
      [crashes('S1'), calls('A#1', 'write'), ends('A#1', 'x')],
      1,
      [0, 2],
    ],
    [
      'a crash with no later command does not exercise still-answers',
      stillAnswers(),
      [crashes('S1'), calls('A#1', 'write'), ends('A#1', 'x'), crashes('S2')],
      0,
    ],
    [
      'a client that crashes while waiting does not exercise still-answers',
      stillAnswers(),
      [crashes('S1'), calls('A#1', 'write'), crashes('A')],
      0,
    ],
    [
      'an entry accepted before the partition need not be deleted',
      minorityEntryDeleted('S1'),
      [leads('S1', 1), appends('S1', '1/1 x'), partitionStarts(), partitionHeals()],
      0,
    ],
    [
      'an uncommitted entry may be replaced',
      committedEntryOverwritten(),
      overwritten.filter((_, index) => index !== 3),
      1,
    ],
    [
      'an entry that is truncated and appended again is not replaced',
      committedEntryOverwritten(),
      [appends('S1', '1/1 x'), applies('S1', '1/1 x'), truncates('S1', 1), appends('S1', '1/1 x')],
      1,
    ],
    [
      'acknowledged commands survive',
      committedEntryLost(),
      [...preserved.slice(0, 4), executes('S1', 'A#1'), ends('A#1'), ...preserved.slice(4)],
      1,
    ],
    [
      'an unacknowledged command may be lost',
      committedEntryLost(),
      [...overwritten.slice(0, 4), executes('S1', 'A#1'), ...overwritten.slice(4)],
      0,
    ],
    [
      'the minority commits nothing',
      committedInMinority('S1'),
      [...inMinority, partitionHeals(), applies('S1', '1/1 x')],
      1,
    ],
    [
      'the minority’s entry is deleted',
      minorityEntryDeleted('S1'),
      [...inMinority, partitionHeals(), truncates('S1', 1)],
      1,
      [3, 5],
    ],
    [
      'the minority’s client gets no ack before the partition heals',
      minorityClientNotAcked('A'),
      [...inMinority, partitionHeals(), ends('A#1')],
      1,
    ],
    [
      'the minority’s client is redirected',
      minorityClientGetsNoReply('A'),
      [...inMinority, notices('A', 'leader')],
      1,
      [2, 4],
    ],
    [
      'a request is executed once between restarts',
      appliedTwice(),
      [executes('S1', 'A#1'), executes('S2', 'A#1'), crashes('S1'), executes('S1', 'A#1')],
      3,
    ],
    [
      'the lock is denied because another client holds it',
      refusedByOwnLock(),
      [acquire, ends('A#1', { granted: false, owner: 'B' })],
      1,
    ],
  ])('%s', (...row) => {
    const [, claim, story, premises, witness = []] = row;
    expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'holds', premises, witness });
  });
});

describe('it is violated that', () => {
  it.each<Row>([
    ['each term has one leader', electionSafety(), [leads('S1', 1), leads('S2', 1)], 2, [0, 1]],
    ['no term has two leaders', twoLeadersInATerm(), [leads('S1', 1), leads('S2', 1)], 2, [0, 1]],
    [
      'a leader deletes nothing',
      leaderAppendOnly(),
      [leads('S1', 1), appends('S1', '1/1 x'), truncates('S1', 1)],
      1,
      [0, 2],
    ],
    [
      'a leader overwrites nothing',
      leaderAppendOnly(),
      [leads('S1', 2), appends('S1', '1/2 x'), leads('S2', 1), appends('S1', '1/2 y')],
      2,
      [0, 3],
    ],
    [
      'logs that share an entry match before it',
      logMatching(),
      [
        appends('S1', '1/1 x'),
        appends('S2', '1/2 y'),
        appends('S1', '2/3 z'),
        appends('S2', '2/3 z'),
      ],
      1,
      [2, 3],
    ],
    [
      'an index and a term identify one entry',
      logMatching(),
      [appends('S1', '1/1 x'), truncates('S1', 1), appends('S2', '1/1 y')],
      1,
      [0, 2],
    ],
    ['later leaders have all committed entries', leaderCompleteness(), overwritten, 1, [3, 4]],
    [
      'a snapshot must cover all committed entries',
      leaderCompleteness(),
      [
        ...committed,
        appends('S1', '2/1 y'),
        applies('S1', '2/1 y'),
        appends('S2', '1/1 x'),
        appends('S2', '2/1 y'),
        installs('S2', '1/1'),
        leads('S2', 2),
      ],
      2,
      [4, 8],
    ],
    [
      'leaders of later terms that won earlier have the entry too',
      leaderCompleteness(),
      [leads('S1', 1), appends('S1', '1/1 x'), leads('S2', 2), applies('S1', '1/1 x')],
      1,
      [2, 3],
    ],
    ['all servers apply the same entries', stateMachineSafety(), overwritten, 1, [3, 8]],
    ['there is a leader', oneLeader(), [campaigns('S1', 1)], 0, []],
    ['there is no leader', noLeader(), [campaigns('S1', 1), leads('S1', 1)], 1, [1]],
    ['elections are held', electionsAreHeld(), [leads('S1', 1)], 0, []],
    [
      'no vote is split',
      splitVote(),
      [campaigns('S1', 1), campaigns('S2', 1), campaigns('S3', 2), leads('S3', 2)],
      2,
      [0, 1, 2],
    ],
    ['a command commits', aCommandCommits(), [appends('S1', '1/1'), applies('S1', '1/1')], 0, []],
    [
      'a command sent after the last crash gets a reply',
      stillAnswers(),
      [calls('A#1', 'write'), crashes('S1'), ends('A#1', 'x'), calls('A#2', 'write')],
      1,
      [1],
    ],
    ['committed entries survive', committedEntryOverwritten(), overwritten, 2, [3, 7]],
    [
      'acknowledged commands survive',
      committedEntryLost(),
      [...overwritten.slice(0, 4), executes('S1', 'A#1'), ends('A#1'), ...overwritten.slice(4)],
      1,
      [3, 5, 6],
    ],
    [
      'the minority commits nothing',
      committedInMinority('S1'),
      [...inMinority, applies('S2', '1/1 x')],
      1,
      [1, 3, 4],
    ],
    [
      'the minority’s entry is deleted: it is committed after all',
      minorityEntryDeleted('S1'),
      [...inMinority, applies('S3', '1/2 y'), partitionHeals(), applies('S2', '1/1 x')],
      1,
      [3, 6],
    ],
    [
      'the minority’s entry is deleted: it is still in the log',
      minorityEntryDeleted('S1'),
      [...inMinority, applies('S3', '1/2 y')],
      1,
      [3],
    ],
    [
      'the minority’s client gets no ack before the partition heals',
      minorityClientNotAcked('A'),
      [...inMinority, ends('A#1')],
      1,
      [2, 4],
    ],
    [
      'the minority’s client gets some reply',
      minorityClientGetsNoReply('A'),
      [...inMinority, ends('A#1', '?'), partitionHeals(), ends('A#1')],
      1,
      [2, 5],
    ],
    [
      'a request is executed once between restarts',
      appliedTwice(),
      [executes('S1', 'A#1'), executes('S1', 'A#1')],
      2,
      [0, 1],
    ],
    [
      'no client is locked out by its own lock',
      refusedByOwnLock(),
      [acquire, ends('A#1', { granted: false, owner: 'A' })],
      1,
      [0, 1],
    ],
  ])('%s', (...row) => {
    const [, claim, story, premises, witness = []] = row;
    // If the violation is that something never happened, the witness is the last event.
    const seen = witness.length > 0 ? witness : [story.length - 1];
    expect(judgeEvents(claim, story)).toMatchObject({
      outcome: 'violated',
      premises: Math.max(1, premises),
      witness: seen,
    });
  });
});
