/**
 * Raft's remote calls and their answers, with the names of Figure 2 (Ongaro and Ousterhout, "In
 * Search of an Understandable Consensus Algorithm", 2014), and what Ongaro's thesis (2014) adds to
 * them: PreVote, TimeoutNow and what clients and operators ask (Figures 4.1 and 6.1). A remote call
 * is two messages here, since either may be lost.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Configuration } from './configuration.ts';

/** What a client asks: the command, and which of its commands it is (thesis, section 6.3). */
export type Command = {
  readonly clientId: NodeId;
  readonly sequenceNum: number;
  readonly command: Json;
  /** Where sessions expire: the one that the client has, by the index of its RegisterClient. */
  readonly session?: number;
};

/** A place in the log. The no-op with which a leader begins has no command. */
export type LogEntry = {
  readonly term: number;
  readonly command: Command | null;
  /** Who votes from here on: it counts as soon as it is in a log (thesis, section 4.1). */
  readonly configuration?: Configuration;
  /** Where sessions expire: the cluster's time when the leader appended it, in microseconds. */
  readonly clock?: number;
};

// Elections.

export interface RequestVote {
  readonly type: 'RequestVote';
  readonly term: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** The old leader wants it so: servers that hear from one vote all the same (thesis, 4.2.3). */
  readonly leadershipTransfer?: true;
}

export interface RequestVoteReply {
  readonly type: 'RequestVoteReply';
  readonly term: number;
  readonly voteGranted: boolean;
}

/** Would I win? Asked before a server raises its term (thesis, section 9.6). */
export interface PreVote {
  readonly type: 'PreVote';
  /** The term in which it would stand. No server adopts it. */
  readonly nextTerm: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface PreVoteReply {
  readonly type: 'PreVoteReply';
  /** The voter's own: a server that is behind finds out by it. */
  readonly term: number;
  readonly nextTerm: number;
  readonly voteGranted: boolean;
}

/** From a leader that hands over: stand now (thesis, section 3.10). */
export interface TimeoutNow {
  readonly type: 'TimeoutNow';
  readonly term: number;
  readonly leaderId: NodeId;
}

// Replication.

/** Without entries it is a heartbeat. */
export interface AppendEntries {
  readonly type: 'AppendEntries';
  readonly term: number;
  readonly leaderId: NodeId;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: number;
  /** Where reads ask for one: which round of heartbeats it belongs to. */
  readonly round?: Round;
}

export interface AppendEntriesReply {
  readonly type: 'AppendEntriesReply';
  readonly term: number;
  readonly success: boolean;
  /** How far the follower's log now matches. Ours: a reply that is late or doubled still says. */
  readonly matchIndex: number;
  /** Where the logs differ; null if the message was only of an old term, or all is well. */
  readonly conflict: Conflict | null;
  /** As it came. */
  readonly round?: Round;
}

/** The leader's own number; or, by mistake, the name of a read: see `reads-by-name.ts`. */
export type Round = number | string;

/** What lets a leader go back by a whole term at once (end of section 5.3). */
export type Conflict = {
  /** Of the message that was refused. Ours: so that the leader acts on a refusal once. */
  readonly prevLogIndex: number;
  /** The term of the follower's entry there; null if it has none. */
  readonly conflictTerm: number | null;
  /** The first index of that term in the follower's log; one past its last if it has none. */
  readonly conflictIndex: number;
};

/** For a follower that needs entries which the leader has no more. It comes whole. */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot';
  readonly term: number;
  readonly leaderId: NodeId;
  /** It stands for all entries up to this one. The paper: lastIncludedIndex. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly lastConfig: Configuration;
  readonly data: SnapshotData;
  readonly round?: number;
}

export interface InstallSnapshotReply {
  readonly type: 'InstallSnapshotReply';
  readonly term: number;
  /** How far the follower's log now matches. */
  readonly matchIndex: number;
  readonly round?: number;
}

/** What the entries came to. */
export type SnapshotData = {
  readonly state: Json;
  readonly sessions: Sessions;
  /** The cluster's time at its last entry; 0 where sessions do not expire. */
  readonly clock: number;
};

/**
 * Each client's last command that was applied, and its result (thesis, 6.3): by the client's name,
 * or by its session where sessions expire.
 */
export type Sessions = { readonly [session: string]: Session };

export type Session = {
  readonly sequenceNum: number;
  readonly response: Json;
  /** Where sessions expire: when the client was last heard, in microseconds. */
  readonly lastActive?: number;
};

// Clients.

export type ClientRequest = Command & { readonly type: 'ClientRequest' };

/** A read that is not written into the log (thesis, section 6.4). */
export interface ClientQuery {
  readonly type: 'ClientQuery';
  readonly query: Json;
}

/**
 * NOT_LEADER promises nothing of the command: an earlier leader may have it, and commit it. Nor
 * does SESSION_EXPIRED: an earlier copy may have been carried out.
 */
export interface ClientReply {
  readonly type: 'ClientReply';
  readonly status: Status;
  /** What the state machine answered. */
  readonly response: Json;
  readonly leaderHint: NodeId | null;
}

/** REFUSED: a change of the configuration, or a transfer, that cannot be; the response says why. */
export type Status = 'OK' | 'NOT_LEADER' | 'SESSION_EXPIRED' | 'TIMEOUT' | 'REFUSED';

/** A follower that was asked a query wants to know from which index on it may answer. */
export interface ReadIndex {
  readonly type: 'ReadIndex';
  readonly id: string;
}

export interface ReadIndexReply {
  readonly type: 'ReadIndexReply';
  readonly id: string;
  /** Null: its receiver does not lead. */
  readonly readIndex: number | null;
}

// Operators.

/**
 * The thesis's AddServer and RemoveServer (Figure 4.1), etcd's AddLearner, and any change at once.
 * The command has their arguments: `newServer`, `oldServer`, or a list of `changes`.
 */
export type ConfigurationRequest = Command & { readonly type: ConfigurationRequestType };

type ConfigurationRequestType = 'AddServer' | 'AddLearner' | 'RemoveServer' | 'ChangeConfiguration';

/** The leader is to hand over to the `target` of the command (thesis, section 3.10). */
export type TransferLeadership = Command & { readonly type: 'TransferLeadership' };

/** A message as it arrives, with its sender and the request that it is about. */
export type Delivered<M> = M & { readonly from: NodeId; readonly request: string };

/** `C1#3`: the third command of C1. Every copy and retry has this name. */
export function requestId({
  clientId,
  sequenceNum,
}: Pick<Command, 'clientId' | 'sequenceNum'> & { readonly command?: Json }): string {
  return `${clientId}#${sequenceNum}`;
}
