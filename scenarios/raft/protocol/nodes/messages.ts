/**
 * Raft's RPCs, named as in Figure 2 of Ongaro and Ousterhout, "In Search of an Understandable
 * Consensus Algorithm" (2014). Ongaro's thesis (2014) adds PreVote, TimeoutNow and the client and
 * operator requests (Figures 4.1 and 6.1). Each RPC is two messages here, because either may be
 * lost.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Configuration } from './configuration.ts';

/** A client's command with its sequence number (thesis, section 6.3). */
export type Command = {
  readonly clientId: NodeId;
  readonly sequenceNum: number;
  readonly command: Json;
  /** The client's session, if sessions expire. Its id is the index of the RegisterClient entry. */
  readonly session?: number;
};

/** A log entry. A new leader's no-op has no command. */
export type LogEntry = {
  readonly term: number;
  readonly command: Command | null;
  /**
   * The configuration from this entry on. It takes effect as soon as it is appended (thesis,
   * section 4.1).
   */
  readonly configuration?: Configuration;
  /**
   * The cluster time at which the leader appended the entry, in microseconds. Set only if sessions
   * expire.
   */
  readonly clock?: number;
  /** True for an entry that a server was started with. It stands for an unknown command. */
  readonly isGiven?: true;
};

// Elections.

export interface RequestVote {
  readonly type: 'RequestVote';
  readonly term: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /**
   * Marks a leadership transfer, so that servers with a recent leader still vote (thesis, 4.2.3).
   */
  readonly leadershipTransfer?: true;
}

export interface RequestVoteReply {
  readonly type: 'RequestVoteReply';
  readonly term: number;
  readonly voteGranted: boolean;
}

/** Asks whether the sender would win, before it increments its term (thesis, section 9.6). */
export interface PreVote {
  readonly type: 'PreVote';
  /** The term in which the sender would campaign. No server adopts it. */
  readonly nextTerm: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface PreVoteReply {
  readonly type: 'PreVoteReply';
  /** The voter's own term, from which a sender learns that it is behind. */
  readonly term: number;
  readonly nextTerm: number;
  readonly voteGranted: boolean;
}

/** Asks the target of a leadership transfer to start an election now (thesis, section 3.10). */
export interface TimeoutNow {
  readonly type: 'TimeoutNow';
  readonly term: number;
  readonly leaderId: NodeId;
}

// Replication.

/** An AppendEntries without entries is a heartbeat. */
export interface AppendEntries {
  readonly type: 'AppendEntries';
  readonly term: number;
  readonly leaderId: NodeId;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: number;
  /** The heartbeat round of this message, if reads need rounds. */
  readonly round?: Round;
}

export interface AppendEntriesReply {
  readonly type: 'AppendEntriesReply';
  readonly term: number;
  readonly success: boolean;
  /**
   * The index up to which the follower's log now matches. Not in the paper: it keeps late and
   * duplicated replies meaningful.
   */
  readonly matchIndex: number;
  /**
   * The point at which the logs differ. Null on success, or if the request was rejected only for
   * its term.
   */
  readonly conflict: Conflict | null;
  /** Echoed from the request. */
  readonly round?: Round;
}

/**
 * A number chosen by the leader or, as a deliberate bug, a read's request id. See
 * `reads-by-name.ts`.
 */
export type Round = number | string;

/** Lets a leader back up by a whole term at once (end of section 5.3). */
export type Conflict = {
  /**
   * Echoed from the rejected request. Not in the paper: it lets the leader act on each rejection
   * only once.
   */
  readonly prevLogIndex: number;
  /** The term of the follower's entry at that index, or null if it has none. */
  readonly conflictTerm: number | null;
  /**
   * The first index of that term in the follower's log. If the follower has no entry at
   * `prevLogIndex`, the index after its last entry.
   */
  readonly conflictIndex: number;
};

/**
 * Sent to a follower that needs entries which the leader has discarded. The snapshot is not split
 * into chunks.
 */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot';
  readonly term: number;
  readonly leaderId: NodeId;
  /** The last entry that the snapshot covers. The paper calls it lastIncludedIndex. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly lastConfig: Configuration;
  readonly data: SnapshotData;
  readonly round?: number;
}

export interface InstallSnapshotReply {
  readonly type: 'InstallSnapshotReply';
  readonly term: number;
  /** The index up to which the follower's log now matches. */
  readonly matchIndex: number;
  readonly round?: number;
}

/** The replicated state after the snapshot's last entry. */
export type SnapshotData = {
  readonly state: Json;
  readonly sessions: Sessions;
  /** The cluster time at the last entry, or 0 if sessions do not expire. */
  readonly clock: number;
};

/**
 * Each client's last applied command and its result (thesis, 6.3). The key is the client's name, or
 * its session id if sessions expire.
 */
export type Sessions = { readonly [session: string]: Session };

export type Session = {
  readonly sequenceNum: number;
  readonly response: Json;
  /** Time of the client's last activity, in microseconds. Set only if sessions expire. */
  readonly lastActive?: number;
};

// Clients.

export type ClientRequest = Command & { readonly type: 'ClientRequest' };

/** A read that bypasses the log (thesis, section 6.4). */
export interface ClientQuery {
  readonly type: 'ClientQuery';
  readonly query: Json;
}

/**
 * NOT_LEADER does not mean that the command failed, because an earlier leader may have it and
 * commit it. Nor does SESSION_EXPIRED, because an earlier copy may have been executed.
 */
export interface ClientReply {
  readonly type: 'ClientReply';
  readonly status: Status;
  /** The state machine's response. */
  readonly response: Json;
  readonly leaderHint: NodeId | null;
}

/** REFUSED marks an invalid configuration change or transfer. The response gives the reason. */
export type Status = 'OK' | 'NOT_LEADER' | 'SESSION_EXPIRED' | 'TIMEOUT' | 'REFUSED';

/** A follower's request for the index that it must apply before it serves a query. */
export interface ReadIndex {
  readonly type: 'ReadIndex';
  readonly id: string;
}

export interface ReadIndexReply {
  readonly type: 'ReadIndexReply';
  readonly id: string;
  /** Null if the sender of this reply is not the leader. */
  readonly readIndex: number | null;
}

// Operators.

/**
 * The thesis's AddServer and RemoveServer (Figure 4.1), etcd's AddLearner, and an arbitrary change.
 * The command holds the arguments: `newServer`, `oldServer`, or a list of `changes`.
 */
export type ConfigurationRequest = Command & { readonly type: ConfigurationRequestType };

type ConfigurationRequestType = 'AddServer' | 'AddLearner' | 'RemoveServer' | 'ChangeConfiguration';

/** Asks the leader to transfer leadership to the command's `target` (thesis, section 3.10). */
export type TransferLeadership = Command & { readonly type: 'TransferLeadership' };

/** A delivered message, with its sender and request id. */
export type Delivered<M> = M & { readonly from: NodeId; readonly request: string };

/**
 * Returns an id such as `C1#3`, the third command of C1. Every duplicate and retry has the same id.
 */
export function requestId({
  clientId,
  sequenceNum,
}: Pick<Command, 'clientId' | 'sequenceNum'> & { readonly command?: Json }): string {
  return `${clientId}#${sequenceNum}`;
}
