/** Settings, input types and timers shared by the states of a Raft server. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { defineMachine, setTimer } from '../../../../sim-core/kernel/parts/machine.ts';
import type { Applier } from './applying.ts';
import type { Configuration } from './configuration.ts';
import type { ChangeRule } from './membership.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  ClientQuery,
  ClientRequest,
  Command,
  ConfigurationRequest,
  Delivered,
  InstallSnapshot,
  InstallSnapshotReply,
  PreVote,
  PreVoteReply,
  ReadIndex,
  ReadIndexReply,
  RequestVote,
  RequestVoteReply,
  TimeoutNow,
  TransferLeadership,
} from './messages.ts';
import type { Mistake } from './mistakes.ts';
import type { Commitment } from './replication.ts';
import type { Server } from './server.ts';

/** Resolved options. See `RaftOptions` for the defaults. Null means that a feature is off. */
export interface Settings {
  /** The initial configuration, as this server knows it. */
  readonly first: Configuration;
  /** The state machine's state before any command. */
  readonly initial: Json;
  readonly disk: Pick<Server, 'currentTerm' | 'log'> | null;
  readonly applying: Applier;
  readonly commitment: Commitment;
  readonly persistsVotes: boolean;
  readonly stepsDownWithoutQuorum: boolean;
  readonly appendsNoOp: boolean;
  readonly preVote: 'logs' | 'full' | null;
  readonly refusesVotesWhileLed: boolean;
  readonly reads: 'local' | 'readIndex' | 'lease' | null;
  readonly followersRead: boolean;
  /** Number of applied entries after which a snapshot is taken. */
  readonly snapshotAfter: number | null;
  readonly maxEntries: number | null;
  readonly changes: ChangeRule | null;
  readonly tellsRemoved: boolean;
  readonly dismissesOutsiders: boolean;
  readonly catchesUp: boolean;
  readonly transfers: boolean;
  readonly sessionsExpire: boolean;
  readonly mistake: Mistake | null;
}

type Timers =
  | {
      readonly type:
        | 'electionTimeout'
        | 'heartbeat'
        | 'quorumTimeout'
        | 'leaderTimeout'
        | 'roundTimeout'
        | 'transferTimeout';
    }
  | { readonly type: 'lease'; readonly key: string };

type Message =
  | RequestVote
  | RequestVoteReply
  | PreVote
  | PreVoteReply
  | TimeoutNow
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply
  | ClientRequest
  | (Command & { readonly type: 'RegisterClient' | 'KeepAlive' })
  | ClientQuery
  | ReadIndex
  | ReadIndexReply
  | ConfigurationRequest
  | TransferLeadership;

export type Input = Timers | Delivered<Message>;

export const raft = defineMachine<Server, Input>()();

export const ELECTION = { name: 'electionTimeout', key: '' } as const;
export const HEARTBEAT = { name: 'heartbeat', key: '' } as const;
export const QUORUM = { name: 'quorumTimeout', key: '' } as const;
export const LEADER = { name: 'leaderTimeout', key: '' } as const;
export const ROUND = { name: 'roundTimeout', key: '' } as const;
export const TRANSFER = { name: 'transferTimeout', key: '' } as const;

export const awaitElection = setTimer(() => ELECTION);

/** True if the server needs to know when it last heard from a leader. */
export function tracksLeaderContact({ preVote, refusesVotesWhileLed }: Settings): boolean {
  return preVote === 'full' || refusesVotesWhileLed;
}

/** Inputs that may cause an entry to be appended or applied. */
export const TIMESTAMPED_INPUTS = [
  'electionTimeout',
  'RequestVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
  'InstallSnapshot',
  'InstallSnapshotReply',
  'ClientRequest',
  'RegisterClient',
  'KeepAlive',
  'AddServer',
  'AddLearner',
  'RemoveServer',
  'ChangeConfiguration',
  'transferTimeout',
  'heartbeat',
  'roundTimeout',
  'TimeoutNow',
] as const;
