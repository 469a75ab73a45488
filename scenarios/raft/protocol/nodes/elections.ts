/**
 * Leader election: rules for candidates and voters (section 5.2). Includes two extensions from the
 * thesis that stop a server from deposing a healthy leader: PreVote (section 9.6) and denying votes
 * while there is a recent leader (section 4.2.3).
 */
import { address } from '../../../../sim-core/base/names.ts';
import type { Broadcast } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { isQuorum, isVoter, getVoters } from './configuration.ts';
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
 * True if the server may start an election. Learners and servers outside the configuration may not.
 * A removed voter still may until its removal is committed, because that commit may need this
 * server as leader (thesis, section 4.2.2).
 */
export function canCampaign(server: Server): boolean {
  const { configuration, self } = server;
  if (isVoter(configuration, self)) return true;
  const before = configurationAt(server, configurationIndex(server) - 1);
  return isVoter(before, self) && !isRemoved(server);
}

export function startElection({ currentTerm, self }: Server): Partial<Server> {
  const votesGranted = [self];
  return { currentTerm: currentTerm + 1, votedFor: self, votesGranted, leaderId: null };
}

export function becameCandidate({ currentTerm }: Server): Fact {
  return { fact: 'stands', term: currentTerm };
}

export function requestVotes(server: Server): Broadcast {
  const { self, currentTerm, transferTerm } = server;
  const payload: Omit<RequestVote, 'type'> = {
    term: currentTerm,
    candidateId: self,
    ...getLastEntry(server),
    ...(transferTerm === currentTerm ? { leadershipTransfer: true } : {}),
  };
  return { to: otherVoters(server), type: 'RequestVote', payload };
}

function otherVoters({ configuration, self }: Server): readonly string[] {
  const others = getVoters(configuration).filter((server) => server !== self);
  return others.map((server) => address(server, 'raft'));
}

/**
 * True for a vote granted in the current term. Votes from earlier terms belong to earlier
 * elections.
 */
export function isVote({ currentTerm }: Server, reply: RequestVoteReply): boolean {
  return reply.voteGranted && reply.term === currentTerm;
}

export function countVote(
  { votesGranted }: Server,
  { from }: Delivered<RequestVoteReply | PreVoteReply>,
): Partial<Server> {
  return votesGranted.includes(from) ? {} : { votesGranted: [...votesGranted, from] };
}

/** The candidate's own vote counts only if it is a voter. */
export function hasMajority({ votesGranted, configuration }: Server): boolean {
  return isQuorum(configuration, votesGranted);
}

// Voters.

/**
 * One vote per term, first come first served, and only for a log at least as up to date as the
 * voter's.
 */
export function canVoteFor(server: Server, request: RequestVote): boolean {
  if (isStale(server, request)) return false;
  const { votedFor } = asOfTerm(server, request);
  const isFree = votedFor === null || votedFor === request.candidateId;
  return isFree && isUpToDate(server, request);
}

/** The last log entry, as a candidate reports it. */
interface LastEntry {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

function getLastEntry(server: Server): LastEntry {
  const lastLogIndex = lastIndex(server);
  return { lastLogIndex, lastLogTerm: termAt(server, lastLogIndex) };
}

/** A higher last term wins. With equal terms, the longer log wins (section 5.4.1). */
function isUpToDate(server: Server, candidate: LastEntry): boolean {
  const { lastLogIndex, lastLogTerm } = getLastEntry(server);
  if (candidate.lastLogTerm !== lastLogTerm) return lastLogTerm < candidate.lastLogTerm;
  return lastLogIndex <= candidate.lastLogIndex;
}

export function vote(server: Server, request: RequestVote): Partial<Server> {
  return { ...asOfTerm(server, request), votedFor: request.candidateId };
}

interface VoteReplyEffect {
  readonly type: 'RequestVoteReply';
  readonly payload: Omit<RequestVoteReply, 'type'>;
}

export function grantVote({ currentTerm }: Server): VoteReplyEffect {
  return { type: 'RequestVoteReply', payload: { term: currentTerm, voteGranted: true } };
}

export function denyVote({ currentTerm }: Server): VoteReplyEffect {
  return { type: 'RequestVoteReply', payload: { term: currentTerm, voteGranted: false } };
}

// Denying votes while there is a recent leader (thesis, 4.2.3).

/** Records a message from the current leader. The flag lasts for the minimum election timeout. */
export function recordLeaderContact({ led }: Server): Partial<Server> {
  return led ? {} : { led: true };
}

export function forgetLeader(): Partial<Server> {
  return { led: false };
}

/** True if the server has heard from a leader recently, or is the leader itself. */
function hasRecentLeader({ led, leaderId, self }: Server): boolean {
  return led === true || leaderId === self;
}

/**
 * True if the server ignores a vote request because it has a recent leader. It does not even adopt
 * the candidate's term. A leadership transfer is exempt.
 */
export function ignoresVote(server: Server, { leadershipTransfer }: RequestVote): boolean {
  return hasRecentLeader(server) && leadershipTransfer !== true;
}

// PreVote (thesis, 9.6).

/** Forgets the leader but keeps the term and the vote. */
export function startPreVote({ self }: Server): Partial<Server> {
  return { votesGranted: [self], leaderId: null };
}

export function preVotes(server: Server): Broadcast {
  const { self, currentTerm } = server;
  const payload: Omit<PreVote, 'type'> = {
    nextTerm: currentTerm + 1,
    candidateId: self,
    ...getLastEntry(server),
  };
  return { to: otherVoters(server), type: 'PreVote', payload };
}

interface PreVoteReplyEffect {
  readonly type: 'PreVoteReply';
  readonly payload: Omit<PreVoteReply, 'type'>;
}

/**
 * A pre-vote is not a vote: several candidates may get one, and it does not reset the election
 * timer.
 */
export function replyToPreVote(server: Server, request: PreVote): PreVoteReplyEffect {
  const voteGranted = !hasRecentLeader(server) && wouldVoteFor(server, request);
  return preVoteReply(server, request, voteGranted);
}

/** Compares only the logs and ignores a recent leader, as in chapter 4 of the thesis. */
export function replyToPreVoteByLogs(server: Server, request: PreVote): PreVoteReplyEffect {
  return preVoteReply(server, request, wouldVoteFor(server, request));
}

function wouldVoteFor(server: Server, request: PreVote): boolean {
  return server.currentTerm < request.nextTerm && isUpToDate(server, request);
}

function preVoteReply(
  { currentTerm }: Server,
  { nextTerm }: PreVote,
  voteGranted: boolean,
): PreVoteReplyEffect {
  return { type: 'PreVoteReply', payload: { term: currentTerm, nextTerm, voteGranted } };
}

export function isPreVote({ currentTerm }: Server, reply: PreVoteReply): boolean {
  return reply.voteGranted && reply.nextTerm === currentTerm + 1;
}

// Leadership transfer (thesis, 3.10).

/** Marks the next election as a transfer, so that servers with a recent leader still vote. */
export function campaignForTransfer({ currentTerm }: Server): Partial<Server> {
  return { transferTerm: currentTerm + 1 };
}

/**
 * True if TimeoutNow is from the current term and the server may campaign. The server may have
 * stopped being a voter since the message was sent.
 */
export function acceptsTimeoutNow(server: Server, { term }: TimeoutNow): boolean {
  return term === server.currentTerm && canCampaign(server);
}
