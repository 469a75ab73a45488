/**
 * What a Raft leader does, after Figure 2, "Rules for Servers: Leaders" (sections 5.3 and 5.4), and
 * with clients (section 8).
 */
import { address, type NodeId } from '../../base/names.ts';
import type { Outgoing, ReplyEffect } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { isQuorum, membersOf, quorumIndex, votersOf } from './configuration.ts';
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
import { roundOf } from './reads-by-name.ts';
import type { Places, Server } from './server.ts';
import { installSnapshotTo, maySendSnapshot } from './snapshots.ts';

// A leader begins.

export function leads({ currentTerm }: Server): Fact {
  return { fact: 'leads', term: currentTerm };
}

/** It takes the others' logs to be like its own until they refuse, and knows nothing of them. */
export function lead(server: Server): Partial<Server> {
  const places = (index: number): Places =>
    Object.fromEntries(followersOf(server).map((follower) => [follower, index]));
  return {
    leaderId: server.self,
    nextIndex: places(lastIndex(server) + 1),
    matchIndex: places(0),
    votesGranted: [],
    heard: [],
  };
}

/** It commits nothing of older terms before something of its own: so it begins with a no-op. */
export function appendNoOp(server: Server): Partial<Server> {
  return appendOwn(server, { command: null });
}

/** It only ever appends to its own log: it never overwrites or deletes (Figure 3). */
export function appendCommand(
  server: Server,
  request: Command & { readonly type: string },
): Partial<Server> {
  const { clientId, sequenceNum, command, session } = request;
  const asked: Command = { clientId, sequenceNum, command };
  return appendOwn(server, { command: session === undefined ? asked : { ...asked, session } });
}

/** An entry of its own term, with the cluster's time where that counts. */
export function appendOwn(
  { log, currentTerm, clock }: Server,
  entry: Omit<LogEntry, 'term' | 'clock'>,
): Pick<Server, 'log'> {
  const stamp = clock === undefined ? {} : { clock: clock.time };
  return { log: [...log, { term: currentTerm, ...entry, ...stamp }] };
}

/** The last entry, just appended. */
export function appended(server: Server): readonly Fact[] {
  return appendedAfter(lastIndex(server) - 1, server.log.slice(-1));
}

// Replication (section 5.3).

/** To each of the others, what it lacks: a heartbeat if it lacks nothing. */
export function appendEntries(server: Server): readonly Outgoing[] {
  return followersOf(server).map((follower) => appendEntriesTo(server, follower));
}

/** The same right after a command: a follower that needs a snapshot gets it with a heartbeat. */
export function appendNew(server: Server): readonly Outgoing[] {
  const { nextIndex, firstIndex } = server;
  const followers = followersOf(server).filter((one) => firstIndex <= (nextIndex[one] ?? 1));
  return followers.map((follower) => appendEntriesTo(server, follower));
}

/** What a follower needs and this log has no more is in the snapshot. */
export function appendEntriesTo(server: Server, follower: NodeId): Outgoing {
  const { self, currentTerm, firstIndex, commitIndex, nextIndex, reading } = server;
  const wanted = nextIndex[follower] ?? 1;
  if (wanted < firstIndex && maySendSnapshot(server)) return installSnapshotTo(server, follower);
  const next = Math.max(wanted, firstIndex);
  const payload: Omit<AppendEntries, 'type'> = {
    term: currentTerm,
    leaderId: self,
    prevLogIndex: next - 1,
    prevLogTerm: termAt(server, next - 1),
    entries: entriesFrom(server, next),
    leaderCommit: commitIndex,
  };
  return {
    to: address(follower, 'raft'),
    type: 'AppendEntries',
    payload: reading === undefined ? payload : { ...payload, round: roundOf(server, reading) },
  };
}

/** Of AppendEntries, or of InstallSnapshot. */
type Reply = Delivered<AppendEntriesReply | InstallSnapshotReply>;
type AppendReply = Delivered<AppendEntriesReply>;

/** An answer of this term that says more than was known. Doubled and overtaken ones do not. */
export function isProgress(server: Server, reply: AppendReply): boolean {
  return reply.success && saysMore(server, reply);
}

export function saysMore(server: Server, reply: Reply): boolean {
  return isOfThisTerm(server, reply) && known(server, reply) < reply.matchIndex;
}

export function progress(server: Server, { from, matchIndex }: Reply): Partial<Server> {
  const next = Math.max(server.nextIndex[from] ?? 1, matchIndex + 1);
  return {
    matchIndex: { ...server.matchIndex, [from]: matchIndex },
    nextIndex: { ...server.nextIndex, [from]: next },
  };
}

/**
 * The follower's log differs where this leader took it to be like its own. It acts on the answer to
 * what it would send now; others are late, and their effect is known already.
 */
export function isRefusal(server: Server, reply: AppendReply): boolean {
  const { conflict, from } = reply;
  if (conflict === null || !isOfThisTerm(server, reply)) return false;
  const next = server.nextIndex[from] ?? 1;
  return conflict.prevLogIndex === next - 1 && nextAfter(server, conflict, from) < next;
}

export function backUp(server: Server, { conflict, from }: AppendReply): Partial<Server> {
  if (conflict === null) return {};
  return { nextIndex: { ...server.nextIndex, [from]: nextAfter(server, conflict, from) } };
}

export function tryAgain(server: Server, { from }: Reply): Outgoing {
  return appendEntriesTo(server, from);
}

/** Behind this leader's own last entry of the term in conflict, or before all of that term. */
function nextAfter(server: Server, conflict: Conflict, follower: NodeId): number {
  const { prevLogIndex, conflictTerm, conflictIndex } = conflict;
  const { log, firstIndex, matchIndex } = server;
  const place = conflictTerm === null ? -1 : log.findLastIndex(({ term }) => term === conflictTerm);
  const next = place < 0 ? conflictIndex : Math.min(firstIndex + place + 1, prevLogIndex);
  return Math.max(next, (matchIndex[follower] ?? 0) + 1); // What matches goes on matching.
}

function known({ matchIndex }: Server, { from }: Reply): number {
  return matchIndex[from] ?? 0;
}

export function isOfThisTerm(
  { currentTerm }: Server,
  { term }: { readonly term: number },
): boolean {
  return term === currentTerm;
}

// Commitment (section 5.4.2).

export interface Commitment {
  /** Who has an entry that is committed: a majority, unless the lesson is about another rule. */
  readonly by: 'one' | 'majority' | 'all';
  /** Entries of older terms count like those of its own: the mistake of Figure 8. */
  readonly ofAnyTerm: boolean;
}

/** The last index that enough servers have; of this term, because older ones may yet be lost. */
export function commit(server: Server, { by, ofAnyTerm }: Commitment): Partial<Server> {
  const enough = COMMITTED[by](server);
  const mayCommit = ofAnyTerm || termAt(server, enough) === server.currentTerm;
  return mayCommit && server.commitIndex < enough ? { commitIndex: enough } : {};
}

const COMMITTED: Readonly<Record<Commitment['by'], (server: Server) => number>> = {
  one: lastIndex,
  majority: (server) => quorumIndex(server.configuration, (one) => placeOf(server, one)),
  all: (server) => Math.min(...votersOf(server.configuration).map((one) => placeOf(server, one))),
};

/** How far a server's log is known to be like this leader's. */
function placeOf(server: Server, one: NodeId): number {
  return one === server.self ? lastIndex(server) : (server.matchIndex[one] ?? 0);
}

// A leader that hears nothing (thesis, section 6.2).

export function isFirstReply(server: Server, reply: Reply): boolean {
  return isOfThisTerm(server, reply) && !server.heard.includes(reply.from);
}

export function noteReply(server: Server, reply: Reply): Partial<Server> {
  return isFirstReply(server, reply) ? { heard: [...server.heard, reply.from] } : {};
}

export function heardFromMajority({ heard, self, configuration }: Server): boolean {
  return isQuorum(configuration, [self, ...heard]);
}

export function resetHeard(): Partial<Server> {
  return { heard: [] };
}

/** It leads no more, and knows no other leader. */
export function giveUp(): Partial<Server> {
  return { leaderId: null };
}

// A leader ends.

export function resigns({ currentTerm }: Server): Fact {
  return { fact: 'resigns', term: currentTerm };
}

export function resign(): Partial<Server> {
  return { nextIndex: {}, matchIndex: {}, heard: [] };
}

// Clients (section 8).

/** It does not lead: the client should ask the leader, if this server knows it. */
export function notLeader({ leaderId }: Server): ReplyEffect {
  const payload = { status: 'NOT_LEADER', response: null, leaderHint: leaderId } as const;
  return { type: 'ClientReply', payload };
}

/**
 * To every client whose command this leader took and has not applied. Whether the command will
 * commit it cannot say: "ask another server". Sent again with its sequence number it is carried out
 * once (thesis, 6.3), so the client never has to know.
 */
export function refuseWaiting(server: Server): readonly Outgoing[] {
  const asked = entriesFrom(server, server.lastApplied + 1).flatMap((entry) =>
    ownCommand(server, entry),
  );
  const waiting = new Map(asked.map((command) => [requestId(command), command]));
  const payload = { status: 'NOT_LEADER', response: null, leaderHint: null } as const;
  return [...waiting.values()].map((command) => toClient(command, payload));
}

/** The entry's command, if this leader had it from a client itself: so if it is of its term. */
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

/** All that get entries from it: the members, and servers that are to vote. */
export function followersOf({ configuration, self, changing }: Server): readonly NodeId[] {
  const members = membersOf(configuration).filter((server) => server !== self);
  const newServers = changing?.catchUp?.servers.filter((server) => !members.includes(server));
  return newServers === undefined ? members : [...members, ...newServers];
}
