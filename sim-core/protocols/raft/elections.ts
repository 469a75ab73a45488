/**
 * Elections: candidates, and the servers that they ask (section 5.2), and what the thesis adds so
 * that a server cannot depose a leader which the others are content with: PreVote (section 9.6) and
 * votes refused while a leader is heard (section 4.2.3).
 */
import { address } from '../../base/names.ts';
import type { Broadcast } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { isQuorum, isVoter, votersOf } from './configuration.ts';
import { configurationAt, configurationIndex, lastIndex, termAt } from './log.ts';
import { isRemoved } from './membership.ts';
import type {
  Delivered,
  PreVote,
  PreVoteReply,
  RequestVote,
  RequestVoteReply,
  TimeoutNow,
} from './messages.ts';
import { asOfTerm, isStale } from './rules.ts';
import type { Server } from './server.ts';

// Candidates.

/**
 * A learner does not stand, nor does a server that knows of no configuration with it. One that has
 * lost its vote still does until that is committed: it may be needed for it (thesis, section
 * 4.2.2).
 */
export function mayStand(server: Server): boolean {
  const { configuration, self } = server;
  if (isVoter(configuration, self)) return true;
  const before = configurationAt(server, configurationIndex(server) - 1);
  return isVoter(before, self) && !isRemoved(server);
}

export function startElection({ currentTerm, self }: Server): Partial<Server> {
  const votesGranted = [self];
  return { currentTerm: currentTerm + 1, votedFor: self, votesGranted, leaderId: null };
}

export function stands({ currentTerm }: Server): Fact {
  return { fact: 'stands', term: currentTerm };
}

export function requestVotes(server: Server): Broadcast {
  const { self, currentTerm, transferTerm } = server;
  const payload: Omit<RequestVote, 'type'> = {
    term: currentTerm,
    candidateId: self,
    ...lastEntryOf(server),
    ...(transferTerm === currentTerm ? { leadershipTransfer: true } : {}),
  };
  return { to: othersAsked(server), type: 'RequestVote', payload };
}

function othersAsked({ configuration, self }: Server): readonly string[] {
  const others = votersOf(configuration).filter((server) => server !== self);
  return others.map((server) => address(server, 'raft'));
}

/** A vote of this term: those of earlier ones were for earlier elections. */
export function isVote({ currentTerm }: Server, reply: RequestVoteReply): boolean {
  return reply.voteGranted && reply.term === currentTerm;
}

export function countVote(
  { votesGranted }: Server,
  { from }: Delivered<RequestVoteReply | PreVoteReply>,
): Partial<Server> {
  return votesGranted.includes(from) ? {} : { votesGranted: [...votesGranted, from] };
}

/** Its own vote counts only if it is a voter itself. */
export function hasMajority({ votesGranted, configuration }: Server): boolean {
  return isQuorum(configuration, votesGranted);
}

// Voters.

/** One vote a term, first come first served, and only for a log as up to date as one's own. */
export function mayVoteFor(server: Server, request: RequestVote): boolean {
  if (isStale(server, request)) return false;
  const { votedFor } = asOfTerm(server, request);
  const isFree = votedFor === null || votedFor === request.candidateId;
  return isFree && isUpToDate(server, request);
}

/** The end of a log, as candidates tell it. */
interface LastEntry {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

function lastEntryOf(server: Server): LastEntry {
  const lastLogIndex = lastIndex(server);
  return { lastLogIndex, lastLogTerm: termAt(server, lastLogIndex) };
}

/** The later last term wins; of two equal ones, the longer log (section 5.4.1). */
function isUpToDate(server: Server, candidate: LastEntry): boolean {
  const { lastLogIndex, lastLogTerm } = lastEntryOf(server);
  if (candidate.lastLogTerm !== lastLogTerm) return lastLogTerm < candidate.lastLogTerm;
  return lastLogIndex <= candidate.lastLogIndex;
}

export function vote(server: Server, request: RequestVote): Partial<Server> {
  return { ...asOfTerm(server, request), votedFor: request.candidateId };
}

interface VoteAnswer {
  readonly type: 'RequestVoteReply';
  readonly payload: Omit<RequestVoteReply, 'type'>;
}

export function grantVote({ currentTerm }: Server): VoteAnswer {
  return { type: 'RequestVoteReply', payload: { term: currentTerm, voteGranted: true } };
}

export function refuseVote({ currentTerm }: Server): VoteAnswer {
  return { type: 'RequestVoteReply', payload: { term: currentTerm, voteGranted: false } };
}

// Votes refused while a leader is heard (thesis, 4.2.3).

/** Word from the current leader: until the least election timeout has passed it is led. */
export function hearLeader({ led }: Server): Partial<Server> {
  return led ? {} : { led: true };
}

export function forgetLeader(): Partial<Server> {
  return { led: false };
}

/** A leader hears itself. */
function isLed({ led, leaderId, self }: Server): boolean {
  return led === true || leaderId === self;
}

/** It does not even take the candidate's term, unless the leader itself wants the election. */
export function ignoresVote(server: Server, { leadershipTransfer }: RequestVote): boolean {
  return isLed(server) && leadershipTransfer !== true;
}

// PreVote (thesis, 9.6).

/** It knows no leader, and keeps its term and its vote. */
export function startPreVote({ self }: Server): Partial<Server> {
  return { votesGranted: [self], leaderId: null };
}

export function preVotes(server: Server): Broadcast {
  const { self, currentTerm } = server;
  const payload: Omit<PreVote, 'type'> = {
    nextTerm: currentTerm + 1,
    candidateId: self,
    ...lastEntryOf(server),
  };
  return { to: othersAsked(server), type: 'PreVote', payload };
}

interface PreVoteAnswer {
  readonly type: 'PreVoteReply';
  readonly payload: Omit<PreVoteReply, 'type'>;
}

/** No vote: several candidates may get a yes, and it puts no election off. */
export function answerPreVote(server: Server, request: PreVote): PreVoteAnswer {
  const voteGranted = !isLed(server) && wouldVoteFor(server, request);
  return preVoteAnswer(server, request, voteGranted);
}

/** As in chapter 4 of the thesis: it does not matter whether a leader is heard. */
export function answerPreVoteByLogs(server: Server, request: PreVote): PreVoteAnswer {
  return preVoteAnswer(server, request, wouldVoteFor(server, request));
}

function wouldVoteFor(server: Server, request: PreVote): boolean {
  return server.currentTerm < request.nextTerm && isUpToDate(server, request);
}

function preVoteAnswer(
  { currentTerm }: Server,
  { nextTerm }: PreVote,
  voteGranted: boolean,
): PreVoteAnswer {
  return { type: 'PreVoteReply', payload: { term: currentTerm, nextTerm, voteGranted } };
}

export function isPreVote({ currentTerm }: Server, reply: PreVoteReply): boolean {
  return reply.voteGranted && reply.nextTerm === currentTerm + 1;
}

// A leader hands over (thesis, 3.10).

/** The others are led, and are to vote all the same. */
export function standForTransfer({ currentTerm }: Server): Partial<Server> {
  return { transferTerm: currentTerm + 1 };
}

/** It may have lost its vote since it was told. */
export function isTimeoutOfNow(server: Server, { term }: TimeoutNow): boolean {
  return term === server.currentTerm && mayStand(server);
}
