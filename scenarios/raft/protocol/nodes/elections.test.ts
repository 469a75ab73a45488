import { describe, expect, it } from 'vitest';
import { createConfiguration } from './configuration.ts';
import * as elections from './elections.ts';
import type { RequestVote, RequestVoteReply } from './messages.ts';
import { log, server } from '../testing/servers.ts';

describe('a vote', () => {
  // The voter is in term 3, with the log `1 1 2` and the given vote. The candidate is S2.
  it.each<[boolean, string, string | null, Partial<RequestVote>]>([
    [true, 'is granted to the first candidate', null, {}],
    [true, 'is granted again to the same candidate', 'S2', {}],
    [false, 'is denied to another candidate in that term', 'S3', {}],
    [true, 'is free again in a newer term', 'S3', { term: 4 }],
    [false, 'is denied in an older term', null, { term: 2 }],
    [false, 'is denied for a log whose last term is older', null, { lastLogTerm: 1 }],
    [
      true,
      'is granted for a shorter log whose last term is newer',
      null,
      { lastLogIndex: 1, lastLogTerm: 3 },
    ],
    [false, 'is denied for a shorter log with the same last term', null, { lastLogIndex: 2 }],
    [true, 'is granted for a longer log with the same last term', null, { lastLogIndex: 4 }],
    [false, 'is denied in a newer term for an older log', 'S3', { term: 4, lastLogTerm: 1 }],
  ])('%s: it %s', (isGranted, _, votedFor, fields) => {
    const voter = server({ currentTerm: 3, votedFor, log: log('1 1 2') });
    expect(elections.canVoteFor(voter, { ...request, ...fields })).toBe(isGranted);
  });

  it('in a newer term adopts the term and forgets the old leader', () => {
    const voter = server({ currentTerm: 3, votedFor: 'S3', leaderId: 'S3' });
    expect(elections.vote(voter, { ...request, term: 5 })).toEqual({
      currentTerm: 5,
      votedFor: 'S2',
      leaderId: null,
    });
  });

  const counted = (fields: Partial<RequestVoteReply>) =>
    elections.isVote(server({ currentTerm: 3 }), { ...granted, ...fields });

  it('counts if it is granted in the term of the election', () => {
    expect(counted({})).toBe(true);
    expect(counted({ voteGranted: false })).toBe(false);
    expect(counted({ term: 2 })).toBe(false);
  });

  it('counts once, however often it is delivered', () => {
    const candidate = server({ votesGranted: ['S1', 'S2'] });
    expect(elections.countVote(candidate, { ...granted, from: 'S2', request: '' })).toEqual({});
  });
});

describe('a majority', () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
  ])('of %i servers is %i', (servers, votes) => {
    const names = Array.from({ length: servers }, (_, i) => `S${i + 1}`);
    const with_ = (count: number) =>
      elections.hasMajority(
        server({ configuration: createConfiguration(names), votesGranted: names.slice(0, count) }),
      );
    expect([with_(votes - 1), with_(votes)]).toEqual([false, true]);
  });

  it('does not count learners', () => {
    const configuration = { ...createConfiguration(['S1', 'S2']), learners: ['S3', 'S4'] };
    const votesGranted = ['S1', 'S3', 'S4'];
    expect(elections.hasMajority(server({ configuration, votesGranted }))).toBe(false);
  });
});

describe('a server may campaign', () => {
  const three = createConfiguration(['S1', 'S2', 'S3']);
  const without = createConfiguration(['S2', 'S3']);
  const demoted = { ...without, learners: ['S1'] };
  const change = { term: 1, command: null, configuration: without };

  it.each([
    [true, 'if it is a voter', { configuration: three }],
    [false, 'not as a learner that never voted', { configuration: demoted, first: without }],
    [
      false,
      'not while it is about to be a learner, and never voted',
      { configuration: demoted, first: without, log: [change] },
    ],
    [false, 'not if it knows no members', { configuration: createConfiguration([]) }],
    [
      true,
      'while it may be needed to commit its own removal',
      { configuration: without, log: [change] },
    ],
    [true, 'while it is about to be a learner', { configuration: demoted, log: [change] }],
    [
      false,
      'not once its removal is committed',
      { configuration: without, log: [change], commitIndex: 1 },
    ],
  ])('%s: %s', (expected, _, fields) => {
    expect(elections.canCampaign(server({ first: three, ...fields }))).toBe(expected);
  });

  it('on TimeoutNow from its leader, but not from an older leader', () => {
    const follower = server({ currentTerm: 3 });
    const timeoutNow = { type: 'TimeoutNow', leaderId: 'S2' } as const;
    expect(elections.acceptsTimeoutNow(follower, { ...timeoutNow, term: 3 })).toBe(true);
    expect(elections.acceptsTimeoutNow(follower, { ...timeoutNow, term: 2 })).toBe(false);
  });

  it('after pre-votes for exactly the next term', () => {
    const preCandidate = server({ currentTerm: 3 });
    const yes = { type: 'PreVoteReply', term: 3, voteGranted: true } as const;
    expect(elections.isPreVote(preCandidate, { ...yes, nextTerm: 4 })).toBe(true);
    expect(elections.isPreVote(preCandidate, { ...yes, nextTerm: 3 })).toBe(false);
  });
});

const request: RequestVote = {
  type: 'RequestVote',
  term: 3,
  candidateId: 'S2',
  lastLogIndex: 3,
  lastLogTerm: 2,
};

const granted: RequestVoteReply = { type: 'RequestVoteReply', term: 3, voteGranted: true };
