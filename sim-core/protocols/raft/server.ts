/**
 * What a Raft server knows, after the box "State" of Figure 2, and after the thesis where a part of
 * it is on: fields that may be left out are left out of a server without that part.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { Configuration } from './configuration.ts';
import type { Changing } from './membership.ts';
import type { Command, LogEntry, Sessions, SnapshotData } from './messages.ts';
import type { Mistake } from './mistakes.ts';
import type { FollowerRead, Reading } from './reads.ts';
import type { Transfer } from './transfer.ts';

export type Server = {
  readonly self: NodeId;
  readonly mistake?: Mistake;
  /** The latest in its log, committed or not; else its snapshot's; else the first of all. */
  readonly configuration: Configuration;
  /** The one that the cluster began with, where it may change: none on a server that came later. */
  readonly first?: Configuration;

  // Persistent, on the disk before any message is answered.
  readonly currentTerm: number;
  /** The candidate that got this server's vote in `currentTerm`. */
  readonly votedFor: NodeId | null;
  /** Indexes count from 1, as in the paper; see `log.ts`. */
  readonly log: readonly LogEntry[];
  /** The index of the log's first entry: more than 1 once a snapshot stands for what was there. */
  readonly firstIndex: number;
  readonly snapshot?: Snapshot | null;

  // Volatile.
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** The leader of `currentTerm`, as far as it knows: where clients are sent (section 8). */
  readonly leaderId: NodeId | null;
  /** The state machine's state. */
  readonly state: Json;
  readonly sessions: Sessions;
  /** The cluster's time, and what its own steady clock said then: where sessions expire. */
  readonly clock?: ClusterTime;
  /** It heard from the current leader less than the least election timeout ago (thesis, 4.2.3). */
  readonly led?: boolean;
  /** Reads for which it has asked the leader: on followers that answer clients. */
  readonly followerReads?: readonly FollowerRead[];
  /** Clients that wait, by the index alone: a mistake. */
  readonly waiting?: { readonly [index: string]: Command };

  /** On candidates: the servers that voted for it in this term; before that, that would. */
  readonly votesGranted: readonly NodeId[];
  /** The term in which it stands because its leader wanted it so. */
  readonly transferTerm?: number;

  // On leaders: by server.
  readonly nextIndex: Places;
  readonly matchIndex: Places;
  /** The servers that answered since it last checked for a majority (thesis, 6.2). */
  readonly heard: readonly NodeId[];
  readonly reading?: Reading;
  readonly changing?: Changing;
  readonly transfer?: Transfer | null;
};

export type Places = { readonly [server: NodeId]: number };

type ClusterTime = { readonly time: Micros; readonly at: Micros };

/** What stands for all entries up to one (section 7). */
export type Snapshot = SnapshotData & {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly configuration: Configuration;
};
