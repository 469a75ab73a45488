/**
 * Rules for all Raft servers, after Figure 2: the term rule, and the follower's handling of
 * AppendEntries (section 5.3). Elections are in `elections.ts`, and the leader's rules in
 * `replication.ts`. Each rule is a pure function from a server and a message to an update or a
 * reply.
 *
 * A message with a newer term is handled "as of" that term, so that adopting the term, forgetting
 * the vote, becoming a follower and handling the message are one update.
 */
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { appendedAfter, lastIndex, NO_ENTRIES, snapshotIndex, termAt } from './log.ts';
import type { AppendEntries, AppendEntriesReply, Conflict, LogEntry } from './messages.ts';
import type { Server } from './server.ts';

/** Only a state machine's first input carries the part's start-up data from the kernel. */
interface FirstInput {
  readonly type: string;
  readonly input?: PartInput;
}

interface WithTerm {
  readonly type: string;
  readonly term: number;
}

// All servers.

export function isStale({ currentTerm }: Server, { term }: WithTerm): boolean {
  return term < currentTerm;
}

export function isNewer({ currentTerm }: Server, { term }: WithTerm): boolean {
  return currentTerm < term;
}

/** The fields that belong to a term. */
type TermState = Pick<Server, 'currentTerm' | 'votedFor' | 'leaderId'>;

/** The term rule: in a newer term the server has not voted and knows no leader. */
export function asOfTerm(server: Server, { term }: WithTerm): TermState {
  const { currentTerm, votedFor, leaderId } = server;
  if (currentTerm < term) return { currentTerm: term, votedFor: null, leaderId: null };
  return { currentTerm, votedFor, leaderId };
}

/**
 * Reports the entries that a server has at its first start, or that a restarted server has lost any
 * entries beyond those on its disk.
 */
export function restored(server: Server, { input }: FirstInput): readonly Fact[] {
  if ((input?.restored ?? null) === null) return appendedAfter(0, server.log);
  const last = lastIndex(server);
  return [{ fact: 'truncated', index: last + 1, lastTerm: termAt(server, last) }];
}

// Followers (section 5.3).

/**
 * The consistency check: false if the log has no entry at prevLogIndex whose term is prevLogTerm.
 * Entries that a snapshot covers cannot be compared and need not be: they are committed, so every
 * later leader has them.
 */
export function isConsistent(server: Server, request: AppendEntries): boolean {
  const { prevLogIndex, prevLogTerm } = request;
  if (prevLogIndex < snapshotIndex(server)) return true;
  return prevLogIndex <= lastIndex(server) && termAt(server, prevLogIndex) === prevLogTerm;
}

/** True for an ordinary heartbeat: it comes from the known leader and carries nothing new. */
export function isPlainHeartbeat(server: Server, request: AppendEntries): boolean {
  return (
    request.term === server.currentTerm &&
    request.leaderId === server.leaderId &&
    isConsistent(server, request) &&
    committedBy(request) <= server.commitIndex &&
    newEntries(server, request).length === 0
  );
}

/**
 * True if the request must be persisted before the reply, because it has new entries or a newer
 * term.
 */
export function needsPersist(server: Server, request: AppendEntries): boolean {
  if (!isConsistent(server, request)) return false;
  return isNewer(server, request) || newEntries(server, request).length > 0;
}

/**
 * Returns the entries that are not yet in the log, starting at the first index where the two
 * differ. An old message with fewer entries than the log is no reason to truncate.
 */
function newEntries(server: Server, request: AppendEntries): readonly LogEntry[] {
  const { prevLogIndex, entries } = request;
  if (entries.length === 0) return NO_ENTRIES;
  const alwaysTruncates = server.mistake === 'truncates without a conflict';
  const known = snapshotIndex(server) - prevLogIndex;
  const first = entries.findIndex(({ term }, i) => {
    return i >= known && (alwaysTruncates || termAt(server, prevLogIndex + 1 + i) !== term);
  });
  return first < 0 ? NO_ENTRIES : first === 0 ? entries : entries.slice(first);
}

/** Returns the facts that describe `append`. Must be called before `append`. */
export function appendFacts(server: Server, request: AppendEntries): readonly Fact[] {
  const added = newEntries(server, request);
  const prefixLength = lastSentIndex(request) - added.length;
  const isConflict = added.length > 0 && prefixLength < lastIndex(server);
  const cut: readonly Fact[] = isConflict ? [{ fact: 'truncated', index: prefixLength + 1 }] : [];
  return [...cut, ...appendedAfter(prefixLength, added)];
}

/**
 * Deletes a conflicting entry and all that follow it, appends the new entries and advances the
 * commit index.
 */
export function append(server: Server, request: AppendEntries): Partial<Server> {
  const added = newEntries(server, request);
  const prefixLength = lastSentIndex(request) - added.length - server.firstIndex + 1;
  const log = added.length === 0 ? server.log : [...server.log.slice(0, prefixLength), ...added];
  const commitIndex = Math.max(server.commitIndex, committedBy(request));
  const { currentTerm, votedFor } = asOfTerm(server, request);
  return { currentTerm, votedFor, leaderId: request.leaderId, log, commitIndex };
}

/** A message from the leader of a term. */
interface LeaderMessage extends WithTerm {
  readonly leaderId: string;
}

/** Records the sender as the leader of its term. */
export function follow(server: Server, request: LeaderMessage): Partial<Server> {
  const { currentTerm, votedFor } = asOfTerm(server, request);
  return { currentTerm, votedFor, leaderId: request.leaderId };
}

/**
 * Returns min(leaderCommit, index of last new entry). Beyond that entry, the log may differ from
 * the leader's.
 */
function committedBy(request: AppendEntries): number {
  return Math.min(request.leaderCommit, lastSentIndex(request));
}

function lastSentIndex({ prevLogIndex, entries }: AppendEntries): number {
  return prevLogIndex + entries.length;
}

interface AppendReplyEffect {
  readonly type: 'AppendEntriesReply';
  readonly payload: Omit<AppendEntriesReply, 'type'>;
}

/**
 * Returns a successful reply. If the request ends before the follower's snapshot does, the match
 * index is the follower's commit index.
 */
export function accept(server: Server, request: AppendEntries): AppendReplyEffect {
  const last = lastSentIndex(request);
  const matchIndex = last < snapshotIndex(server) ? server.commitIndex : last;
  return createReply(server, request, { success: true, matchIndex, conflict: null });
}

/**
 * Rejects a request from an older term. The reply has no round, because the sender may be leader
 * again by now and would mistake the old round for a round of its new term.
 */
export function rejectStale(server: Server, _request: AppendEntries): AppendReplyEffect {
  return createReply(server, {}, { success: false, matchIndex: 0, conflict: null });
}

export function reject(server: Server, request: AppendEntries): AppendReplyEffect {
  const conflict = findConflict(server, request.prevLogIndex);
  return createReply(server, request, { success: false, matchIndex: 0, conflict });
}

type AppendResult = Pick<AppendEntriesReply, 'success' | 'matchIndex' | 'conflict'>;

function createReply(
  { currentTerm: term }: Server,
  { round }: Pick<AppendEntries, 'round'>,
  { success, matchIndex, conflict }: AppendResult,
): AppendReplyEffect {
  const payload = { term, success, matchIndex, conflict };
  return {
    type: 'AppendEntriesReply',
    payload: round === undefined ? payload : { ...payload, round },
  };
}

function findConflict(server: Server, prevLogIndex: number): Conflict {
  const last = lastIndex(server);
  if (last < prevLogIndex) return { prevLogIndex, conflictTerm: null, conflictIndex: last + 1 };
  const conflictTerm = termAt(server, prevLogIndex);
  const first = server.log.findIndex(({ term }) => term === conflictTerm);
  return { prevLogIndex, conflictTerm, conflictIndex: server.firstIndex + first };
}
