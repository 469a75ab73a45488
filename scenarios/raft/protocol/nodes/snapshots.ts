/**
 * Snapshots (section 7; thesis, chapter 5). Every server replaces its applied entries with a
 * snapshot. A leader sends it to a follower that needs discarded entries.
 */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { configurationAt, entriesFrom, NO_ENTRIES, snapshotIndex, termAt } from './log.ts';
import type { InstallSnapshot, InstallSnapshotReply } from './messages.ts';
import { follow } from './rules.ts';
import type { Server, Snapshot } from './server.ts';

// Taking snapshots.

/**
 * A server that does not know the members yet takes no snapshot, which would lack a configuration.
 *
 * @param after the number of applied entries that triggers a snapshot
 */
export function isSnapshotDue(server: Server, after: number): boolean {
  const { lastApplied } = server;
  if (lastApplied - snapshotIndex(server) < after) return false;
  return configurationAt(server, lastApplied).voters.length > 0;
}

/** Covers only applied entries. The log is kept until the snapshot is on disk. */
export function takeSnapshot(server: Server): Partial<Server> {
  const { lastApplied, state, sessions, log, firstIndex, mistake } = server;
  const snapshot: Snapshot = {
    lastIndex: lastApplied,
    lastTerm: termAt(server, lastApplied),
    configuration: configurationAt(server, lastApplied),
    state,
    sessions: mistake === 'snapshots without sessions' ? {} : sessions,
    clock: log[lastApplied - firstIndex]?.clock ?? 0,
  };
  return { snapshot };
}

export function compactLog(server: Server): Partial<Server> {
  const firstIndex = (server.snapshot?.lastIndex ?? 0) + 1;
  return { log: entriesFrom(server, firstIndex), firstIndex };
}

/**
 * Restores a snapshot after a restart. If the crash came before the log was compacted, the log
 * still has the entries that the snapshot covers. If the log has different entries there, the
 * snapshot was meant to replace the whole log.
 */
export function fromSnapshot(server: Server, snapshot: Snapshot): Partial<Server> {
  const { lastIndex: last, lastTerm, state, sessions } = snapshot;
  const restored = { snapshot, commitIndex: last, lastApplied: last, state, sessions };
  const isUncompacted = server.firstIndex <= last;
  const conflicts = isUncompacted && termAt(server, last) !== lastTerm;
  if (conflicts) return { ...restored, log: NO_ENTRIES, firstIndex: last + 1 };
  return { ...restored, ...compactLog({ ...server, snapshot }) };
}

// Leaders.

export function canSendSnapshot({ mistake }: Server): boolean {
  return mistake !== 'sends no snapshots';
}

export function installSnapshotTo(server: Server, follower: NodeId): Outgoing {
  const { self, currentTerm, snapshot, reading } = server;
  const { lastIndex: last = 0, lastTerm = 0, configuration, ...data } = snapshot ?? {};
  const payload = {
    term: currentTerm,
    leaderId: self,
    lastIndex: last,
    lastTerm,
    lastConfig: configuration ?? server.configuration,
    data,
    ...(reading === undefined ? {} : { round: reading.round }),
  };
  return { to: address(follower, 'raft'), type: 'InstallSnapshot', payload };
}

// Followers.

/**
 * True if the log already contains the snapshot's last entry. Such a log has every entry that the
 * snapshot covers, so the follower keeps its later entries. Any other log conflicts or is too
 * short.
 */
export function hasSnapshot(server: Server, { lastIndex: last, lastTerm }: InstallSnapshot) {
  if (server.mistake === 'installs every snapshot') return false;
  return last <= server.commitIndex || termAt(server, last) === lastTerm;
}

export function commitSnapshot(server: Server, request: InstallSnapshot): Partial<Server> {
  const commitIndex = Math.max(server.commitIndex, request.lastIndex);
  return { ...follow(server, request), commitIndex };
}

export function installedFact(
  _server: Server,
  { lastIndex: index, lastTerm: term }: InstallSnapshot,
): Fact {
  return { fact: 'installed', index, term };
}

export function installSnapshot(server: Server, request: InstallSnapshot): Partial<Server> {
  const { lastIndex: last, lastTerm, lastConfig: configuration, data } = request;
  return {
    ...follow(server, request),
    snapshot: { lastIndex: last, lastTerm, configuration, ...data },
    configuration,
    log: NO_ENTRIES,
    firstIndex: last + 1,
    commitIndex: last,
    lastApplied: last,
    state: data.state,
    sessions: data.sessions,
  };
}

interface SnapshotReplyEffect {
  readonly type: 'InstallSnapshotReply';
  readonly payload: Omit<InstallSnapshotReply, 'type'>;
}

/** Up to its commitIndex, the follower's log matches that of every later leader. */
export function acceptSnapshot(server: Server, { round }: InstallSnapshot): SnapshotReplyEffect {
  const payload = { term: server.currentTerm, matchIndex: server.commitIndex };
  return {
    type: 'InstallSnapshotReply',
    payload: round === undefined ? payload : { ...payload, round },
  };
}

export function rejectSnapshot({ currentTerm }: Server): SnapshotReplyEffect {
  return { type: 'InstallSnapshotReply', payload: { term: currentTerm, matchIndex: 0 } };
}
