/**
 * Raft server state, after the "State" box of Figure 2, plus the fields of the thesis's extensions.
 * Optional fields are absent when their feature is off.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Configuration } from './configuration.ts';
import type { PendingChanges } from './membership.ts';
import type { Command, LogEntry, Sessions, SnapshotData } from './messages.ts';
import type { Mistake } from './mistakes.ts';
import type { FollowerRead, ReadState } from './reads.ts';
import type { Transfer } from './transfer.ts';

export type Server = {
  readonly self: NodeId;
  readonly mistake?: Mistake;
  /** The most entries in one AppendEntries. */
  readonly maxEntries?: number;
  /**
   * The latest configuration in the log, committed or not. Otherwise the snapshot's, or else the
   * initial one.
   */
  readonly configuration: Configuration;
  /** The initial configuration, if membership can change. Empty on a server that joined later. */
  readonly first?: Configuration;

  // Persistent state, written to disk before any reply.
  readonly currentTerm: number;
  /** The candidate that got this server's vote in `currentTerm`. */
  readonly votedFor: NodeId | null;
  /** Indexes count from 1, as in the paper; see `log.ts`. */
  readonly log: readonly LogEntry[];
  /** The index of the log's first entry. Greater than 1 once a snapshot covers a prefix. */
  readonly firstIndex: number;
  readonly snapshot?: Snapshot | null;

  // Volatile state.
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** The leader of `currentTerm`, if known. Clients are redirected to it (section 8). */
  readonly leaderId: NodeId | null;
  /** The state machine's state. */
  readonly state: Json;
  readonly sessions: Sessions;
  /**
   * The cluster time and the matching reading of the server's monotonic clock. Set only if sessions
   * expire.
   */
  readonly clock?: ClusterTime;
  /**
   * True if the server heard from the current leader within the minimum election timeout (thesis,
   * 4.2.3).
   */
  readonly led?: boolean;
  /** Reads for which a follower has requested a read index from the leader. */
  readonly followerReads?: readonly FollowerRead[];
  /** Waiting clients by log index alone. Used only by the `answers by index` bug. */
  readonly waiting?: { readonly [index: string]: Command };

  /** On candidates: the servers that granted a vote in this term, or a pre-vote before that. */
  readonly votesGranted: readonly NodeId[];
  /** The term in which the server campaigns because of a leadership transfer. */
  readonly transferTerm?: number;

  // On leaders: the next index and match index of each server.
  readonly nextIndex: IndexByServer;
  readonly matchIndex: IndexByServer;
  /** The servers that replied since the last quorum check (thesis, 6.2). */
  readonly heard: readonly NodeId[];
  readonly reading?: ReadState;
  readonly changing?: PendingChanges;
  /** Servers that may not know that they are outside the configuration (`outsiders.ts`). */
  readonly outsiders?: readonly NodeId[];
  readonly transfer?: Transfer | null;
};

export type IndexByServer = { readonly [server: NodeId]: number };

type ClusterTime = { readonly time: Micros; readonly at: Micros };

/** Replaces all entries up to `lastIndex` (section 7). */
export type Snapshot = SnapshotData & {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly configuration: Configuration;
};
