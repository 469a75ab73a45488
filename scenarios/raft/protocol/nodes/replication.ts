/**
 * Log replication by the leader, after Figure 2, "Rules for Servers: Leaders" (sections 5.3 and
 * 5.4), and its interaction with clients (section 8).
 */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { isQuorum, getMembers, quorumIndex, getVoters } from './configuration.ts';
import { appendedAfter, entriesFrom, lastIndex, termAt } from './log.ts';
import {
  requestId,
  type AppendEntries,
  type AppendEntriesReply,
  type ClientReply,
  type Command,
  type Conflict,
  type Delivered,
  type InstallSnapshotReply,
  type LogEntry,
} from './messages.ts';
import { getRound } from './reads-by-name.ts';
import type { IndexByServer, Server } from './server.ts';
import { installSnapshotTo, canSendSnapshot } from './snapshots.ts';

// Becoming leader.

export function becameLeader({ currentTerm }: Server): Fact {
  return { fact: 'leads', term: currentTerm };
}

/**
 * Assumes that each follower's log equals the leader's until it rejects an entry. No index is known
 * to match yet.
 */
export function initLeader(server: Server): Partial<Server> {
  const forAllFollowers = (index: number): IndexByServer =>
    Object.fromEntries(getFollowers(server).map((follower) => [follower, index]));
  return {
    leaderId: server.self,
    nextIndex: forAllFollowers(lastIndex(server) + 1),
    matchIndex: forAllFollowers(0),
    votesGranted: [],
    heard: [],
  };
}

/**
 * A leader cannot commit entries of older terms before one of its own, so it starts with a no-op.
 */
export function appendNoOp(server: Server): Partial<Server> {
  return appendOwn(server, { command: null });
}

/** A leader only appends to its own log. It never overwrites or deletes entries (Figure 3). */
export function appendCommand(
  server: Server,
  request: Command & { readonly type: string },
): Partial<Server> {
  const { clientId, sequenceNum, command, session } = request;
  const accepted: Command = { clientId, sequenceNum, command };
  return appendOwn(server, {
    command: session === undefined ? accepted : { ...accepted, session },
  });
}

/** Appends an entry of the current term, with the cluster time if sessions expire. */
export function appendOwn(
  { log, currentTerm, clock }: Server,
  entry: Omit<LogEntry, 'term' | 'clock'>,
): Pick<Server, 'log'> {
  const stamp = clock === undefined ? {} : { clock: clock.time };
  return { log: [...log, { term: currentTerm, ...entry, ...stamp }] };
}

/** Returns the fact for the entry that was just appended. */
export function appended(server: Server): readonly Fact[] {
  return appendedAfter(lastIndex(server) - 1, server.log.slice(-1));
}

// Replication (section 5.3).

/** Sends each follower the entries that it lacks, or a heartbeat if it lacks none. */
export function appendEntries(server: Server): readonly Outgoing[] {
  return getFollowers(server).map((follower) => appendEntriesTo(server, follower));
}

/**
 * Sends a new entry at once. Skips followers that need a snapshot, which they get with the next
 * heartbeat.
 */
export function appendNew(server: Server): readonly Outgoing[] {
  const { nextIndex, firstIndex } = server;
  const followers = getFollowers(server).filter((one) => firstIndex <= (nextIndex[one] ?? 1));
  return followers.map((follower) => appendEntriesTo(server, follower));
}

/**
 * Returns the AppendEntries for a follower, or an InstallSnapshot if the follower needs entries
 * that the log no longer has.
 */
export function appendEntriesTo(server: Server, follower: NodeId): Outgoing {
  const { self, currentTerm, firstIndex, commitIndex, nextIndex, reading, maxEntries } = server;
  const wanted = nextIndex[follower] ?? 1;
  if (wanted < firstIndex && canSendSnapshot(server)) return installSnapshotTo(server, follower);
  const next = Math.max(wanted, firstIndex);
  const entries = entriesFrom(server, next);
  const payload: Omit<AppendEntries, 'type'> = {
    term: currentTerm,
    leaderId: self,
    prevLogIndex: next - 1,
    prevLogTerm: termAt(server, next - 1),
    entries: maxEntries === undefined ? entries : entries.slice(0, maxEntries),
    leaderCommit: commitIndex,
  };
  return {
    to: address(follower, 'raft'),
    type: 'AppendEntries',
    payload: reading === undefined ? payload : { ...payload, round: getRound(server, reading) },
  };
}

/** A reply to AppendEntries or InstallSnapshot. */
type ReplicationReply = Delivered<AppendEntriesReply | InstallSnapshotReply>;
type AppendReply = Delivered<AppendEntriesReply>;

/**
 * True for a reply from this term that advances the match index. Duplicated and overtaken replies
 * do not.
 */
export function isProgress(server: Server, reply: AppendReply): boolean {
  return reply.success && advancesMatch(server, reply);
}

export function advancesMatch(server: Server, reply: ReplicationReply): boolean {
  return isCurrentTerm(server, reply) && getMatchIndex(server, reply) < reply.matchIndex;
}

export function recordProgress(
  server: Server,
  { from, matchIndex }: ReplicationReply,
): Partial<Server> {
  const next = Math.max(server.nextIndex[from] ?? 1, matchIndex + 1);
  return {
    matchIndex: { ...server.matchIndex, [from]: matchIndex },
    nextIndex: { ...server.nextIndex, [from]: next },
  };
}

/**
 * True if the follower reports a conflict at the leader's current `nextIndex`. Other rejections are
 * stale, and the leader has already acted on them.
 */
export function isConflict(server: Server, reply: AppendReply): boolean {
  const { conflict, from } = reply;
  if (conflict === null || !isCurrentTerm(server, reply)) return false;
  const next = server.nextIndex[from] ?? 1;
  return conflict.prevLogIndex === next - 1 && nextAfter(server, conflict, from) < next;
}

export function backUp(server: Server, { conflict, from }: AppendReply): Partial<Server> {
  if (conflict === null) return {};
  return { nextIndex: { ...server.nextIndex, [from]: nextAfter(server, conflict, from) } };
}

export function tryAgain(server: Server, { from }: ReplicationReply): Outgoing {
  return appendEntriesTo(server, from);
}

/**
 * Returns the index after the leader's last entry of the conflicting term, or else the start of
 * that term in the follower's log.
 */
function nextAfter(server: Server, conflict: Conflict, follower: NodeId): number {
  const { prevLogIndex, conflictTerm, conflictIndex } = conflict;
  const { log, firstIndex, matchIndex } = server;
  const offset =
    conflictTerm === null ? -1 : log.findLastIndex(({ term }) => term === conflictTerm);
  const next = offset < 0 ? conflictIndex : Math.min(firstIndex + offset + 1, prevLogIndex);
  return Math.max(next, (matchIndex[follower] ?? 0) + 1); // Entries that matched still match.
}

function getMatchIndex({ matchIndex }: Server, { from }: ReplicationReply): number {
  return matchIndex[from] ?? 0;
}

export function isCurrentTerm(
  { currentTerm }: Server,
  { term }: { readonly term: number },
): boolean {
  return term === currentTerm;
}

// Commitment (section 5.4.2).

export interface Commitment {
  /**
   * Servers that must have an entry for it to commit: a majority, unless a lesson is about another
   * rule.
   */
  readonly by: 'one' | 'majority' | 'all';
  /** Counts replicas of entries from older terms too: the bug of Figure 8. */
  readonly ofAnyTerm: boolean;
}

/**
 * Commits the last index that enough servers have. Its entry must be from this term, because older
 * entries may still be overwritten.
 */
export function commit(server: Server, { by, ofAnyTerm }: Commitment): Partial<Server> {
  const replicatedIndex = COMMITTED[by](server);
  const canCommit = ofAnyTerm || termAt(server, replicatedIndex) === server.currentTerm;
  return canCommit && server.commitIndex < replicatedIndex ? { commitIndex: replicatedIndex } : {};
}

const COMMITTED: Readonly<Record<Commitment['by'], (server: Server) => number>> = {
  one: lastIndex,
  majority: (server) => quorumIndex(server.configuration, (one) => getProgress(server, one)),
  all: (server) =>
    Math.min(...getVoters(server.configuration).map((one) => getProgress(server, one))),
};

/** Returns the index up to which a server's log is known to match the leader's. */
function getProgress(server: Server, one: NodeId): number {
  return one === server.self ? lastIndex(server) : (server.matchIndex[one] ?? 0);
}

// Stepping down without a quorum (thesis, section 6.2).

export function isFirstReply(server: Server, reply: ReplicationReply): boolean {
  return isCurrentTerm(server, reply) && !server.heard.includes(reply.from);
}

export function noteReply(server: Server, reply: ReplicationReply): Partial<Server> {
  return isFirstReply(server, reply) ? { heard: [...server.heard, reply.from] } : {};
}

export function heardFromMajority({ heard, self, configuration }: Server): boolean {
  return isQuorum(configuration, [self, ...heard]);
}

export function resetHeard(): Partial<Server> {
  return { heard: [] };
}

/** Clears the leader id, because the server knows of no successor. */
export function clearLeader(): Partial<Server> {
  return { leaderId: null };
}

// Stepping down.

export function steppedDown({ currentTerm }: Server): Fact {
  return { fact: 'resigns', term: currentTerm };
}

export function clearLeaderState(): Partial<Server> {
  return { nextIndex: {}, matchIndex: {}, heard: [] };
}

// Clients (section 8).

/** Redirects the client to the leader, if this server knows it. */
export function notLeader({ leaderId }: Server): ReplyEffect {
  const payload = { status: 'NOT_LEADER', response: null, leaderHint: leaderId } as const;
  return { type: 'ClientReply', payload };
}

/**
 * Redirects every client whose command this leader accepted but has not applied. The leader cannot
 * know whether the command will commit. A retry with the same sequence number is executed only once
 * (thesis, 6.3), so the client does not need to know either.
 */
export function redirectWaiting(server: Server): readonly Outgoing[] {
  const accepted = entriesFrom(server, server.lastApplied + 1).flatMap((entry) =>
    ownCommand(server, entry),
  );
  const waiting = new Map(accepted.map((command) => [requestId(command), command]));
  const payload = { status: 'NOT_LEADER', response: null, leaderHint: null } as const;
  return [...waiting.values()].map((command) => toClient(command, payload));
}

/**
 * Returns the entry's command if this leader received it from the client, that is, if it is from
 * the current term.
 */
export function ownCommand(
  { currentTerm }: Server,
  { term, command }: LogEntry,
): readonly Command[] {
  return term === currentTerm && command !== null ? [command] : [];
}

export function toClient(
  command: Pick<Command, 'clientId' | 'sequenceNum'>,
  payload: Omit<ClientReply, 'type'>,
): Outgoing {
  const to = address(command.clientId, 'client');
  return { to, type: 'ClientReply', payload, request: requestId(command) };
}

/**
 * Returns all servers that receive entries: the other members and new voters that are catching up.
 */
export function getFollowers({ configuration, self, changing }: Server): readonly NodeId[] {
  const members = getMembers(configuration).filter((server) => server !== self);
  const newServers = changing?.catchUp?.servers.filter((server) => !members.includes(server));
  return newServers === undefined ? members : [...members, ...newServers];
}
