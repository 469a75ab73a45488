/**
 * What every Raft server does, after Figure 2: the rule about terms, and what a follower makes of
 * AppendEntries (section 5.3). Elections are in `elections.ts`, what a leader does in
 * `replication.ts`. A rule is given the server as it is and a message, and says what changes or
 * what is answered; none changes anything itself.
 *
 * Each message is taken "as of" its own term if that is newer, so that "adopt the term, forget the
 * vote, be a follower, then handle it" is one change.
 */
import type { Fact } from '../../kernel/facts.ts';
import type { PartInput } from '../../kernel/part.ts';
import { appendedAfter, lastIndex, NO_ENTRIES, snapshotIndex, termAt } from './log.ts';
import type { AppendEntries, AppendEntriesReply, Conflict, LogEntry } from './messages.ts';
import type { Server } from './server.ts';

/** A chart's very first input, and no other, has with it what the kernel tells a part. */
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

/** What a server knows of terms. */
type Term = Pick<Server, 'currentTerm' | 'votedFor' | 'leaderId'>;

/** The rule about terms: in a newer one it has not voted, and knows no leader. */
export function asOfTerm(server: Server, { term }: WithTerm): Term {
  const { currentTerm, votedFor, leaderId } = server;
  if (currentTerm < term) return { currentTerm: term, votedFor: null, leaderId: null };
  return { currentTerm, votedFor, leaderId };
}

/** A server that starts again has lost whatever stood behind what its disk has. */
export function restored(server: Server, { input }: FirstInput): readonly Fact[] {
  const isFirst = (input?.restored ?? null) === null;
  return isFirst ? [] : [{ fact: 'truncated', index: lastIndex(server) + 1 }];
}

// Followers (section 5.3).

/**
 * Reply false if the log has no entry at prevLogIndex whose term is prevLogTerm. What a snapshot
 * stands for cannot be compared, and need not be: it is committed, so every later leader has it.
 */
export function isConsistent(server: Server, request: AppendEntries): boolean {
  const { prevLogIndex, prevLogTerm } = request;
  if (prevLogIndex < snapshotIndex(server)) return true;
  return prevLogIndex <= lastIndex(server) && termAt(server, prevLogIndex) === prevLogTerm;
}

/** The usual heartbeat: of its own leader, and it knows all of it already. */
export function bringsNothing(server: Server, request: AppendEntries): boolean {
  return (
    request.term === server.currentTerm &&
    request.leaderId === server.leaderId &&
    isConsistent(server, request) &&
    committedBy(request) <= server.commitIndex &&
    newEntries(server, request).length === 0
  );
}

/** Something to write down before it is answered: entries, or a newer term. */
export function bringsEntries(server: Server, request: AppendEntries): boolean {
  if (!isConsistent(server, request)) return false;
  return isNewer(server, request) || newEntries(server, request).length > 0;
}

/**
 * The entries that are not yet in the log. They begin at the first place where the two differ: an
 * old message that brings less than the log has is no reason to cut anything off.
 */
function newEntries(server: Server, request: AppendEntries): readonly LogEntry[] {
  const { prevLogIndex, entries } = request;
  if (entries.length === 0) return NO_ENTRIES;
  const isCareless = server.mistake === 'truncates without a conflict';
  const known = snapshotIndex(server) - prevLogIndex;
  const first = entries.findIndex(({ term }, i) => {
    return i >= known && (isCareless || termAt(server, prevLogIndex + 1 + i) !== term);
  });
  return first < 0 ? NO_ENTRIES : first === 0 ? entries : entries.slice(first);
}

/** What `append` does to the log, in facts. Asked before it. */
export function appending(server: Server, request: AppendEntries): readonly Fact[] {
  const added = newEntries(server, request);
  const kept = lastIndexOf(request) - added.length;
  const isConflict = added.length > 0 && kept < lastIndex(server);
  const cut: readonly Fact[] = isConflict ? [{ fact: 'truncated', index: kept + 1 }] : [];
  return [...cut, ...appendedAfter(kept, added)];
}

/** Deletes what conflicts and all that follows it, appends what is new, commits what is known. */
export function append(server: Server, request: AppendEntries): Partial<Server> {
  const added = newEntries(server, request);
  const kept = lastIndexOf(request) - added.length - server.firstIndex + 1;
  const log = added.length === 0 ? server.log : [...server.log.slice(0, kept), ...added];
  const commitIndex = Math.max(server.commitIndex, committedBy(request));
  return { ...follow(server, request), log, commitIndex };
}

/** What comes from the leader of a term is word of that leader. */
interface OfLeader extends WithTerm {
  readonly leaderId: string;
}

/** The sender of AppendEntries leads its term. */
export function follow(server: Server, request: OfLeader): Partial<Server> {
  return { ...asOfTerm(server, request), leaderId: request.leaderId };
}

/** min(leaderCommit, index of last new entry): beyond it the log may differ from the leader's. */
function committedBy(request: AppendEntries): number {
  return Math.min(request.leaderCommit, lastIndexOf(request));
}

function lastIndexOf({ prevLogIndex, entries }: AppendEntries): number {
  return prevLogIndex + entries.length;
}

interface AppendAnswer {
  readonly type: 'AppendEntriesReply';
  readonly payload: Omit<AppendEntriesReply, 'type'>;
}

/** Of a message that ends before its snapshot it says how far it is committed itself. */
export function accept(server: Server, request: AppendEntries): AppendAnswer {
  const last = lastIndexOf(request);
  const matchIndex = last < snapshotIndex(server) ? server.commitIndex : last;
  return answer(server, request, { success: true, matchIndex, conflict: null });
}

/**
 * That term is over: the answer's term tells its sender so. The answer has no round, for the sender
 * may lead again by now, and would take it for one of its new term.
 */
export function refuseStale(server: Server, _request: AppendEntries): AppendAnswer {
  return answer(server, {}, { success: false, matchIndex: 0, conflict: null });
}

export function refuse(server: Server, request: AppendEntries): AppendAnswer {
  const conflict = conflictAt(server, request.prevLogIndex);
  return answer(server, request, { success: false, matchIndex: 0, conflict });
}

type Said = Pick<AppendEntriesReply, 'success' | 'matchIndex' | 'conflict'>;

function answer(
  { currentTerm: term }: Server,
  { round }: Pick<AppendEntries, 'round'>,
  { success, matchIndex, conflict }: Said,
): AppendAnswer {
  const payload = { term, success, matchIndex, conflict };
  return {
    type: 'AppendEntriesReply',
    payload: round === undefined ? payload : { ...payload, round },
  };
}

function conflictAt(server: Server, prevLogIndex: number): Conflict {
  const last = lastIndex(server);
  if (last < prevLogIndex) return { prevLogIndex, conflictTerm: null, conflictIndex: last + 1 };
  const conflictTerm = termAt(server, prevLogIndex);
  const first = server.log.findIndex(({ term }) => term === conflictTerm);
  return { prevLogIndex, conflictTerm, conflictIndex: server.firstIndex + first };
}
