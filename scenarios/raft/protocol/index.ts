/**
 * Raft: servers that maintain a replicated log, and clients that submit commands to the leader. The
 * core follows Figure 2 of the paper. Every deviation is an option that is off by default.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../sim-core/kernel/parts/part.ts';
import { createApplier } from './nodes/applying.ts';
import { clientMachine } from './nodes/client.machine.ts';
import { createConfiguration, NO_CONFIGURATION } from './nodes/configuration.ts';
import { libraryMachine } from './nodes/library.machine.ts';
import type { ChangeRule } from './nodes/membership.ts';
import type { Mistake } from './nodes/mistakes.ts';
import { serverMachine } from './nodes/server.machine.ts';
import { TIMESTAMPED_INPUTS, type Settings } from './nodes/settings.ts';
import type { StateMachine } from './nodes/state-machine.ts';

export type { ClientRequest } from './nodes/messages.ts';
export { counter, lock, register, type StateMachine } from './nodes/state-machine.ts';

export interface RaftOptions {
  /** All servers of the cluster. Each may have different options. */
  readonly servers: readonly NodeId[];
  /** Each election timeout is chosen at random from this range (section 5.2). */
  readonly electionTimeout: Range;
  readonly heartbeat: Micros;
  /** The replicated state machine. */
  readonly machine: StateMachine;
  /** Applies each command once per (clientId, sequenceNum) (thesis, 6.3). Default: true. */
  readonly sessions?: boolean;
  /**
   * A leader that has not heard from a majority for an election timeout steps down (thesis, 6.2).
   * Default: false.
   */
  readonly stepsDownWithoutQuorum?: boolean;
  /**
   * Number of servers, including the leader, that must have an entry before the leader commits and
   * acknowledges it. Default: a majority.
   */
  readonly acknowledgeAfter?: 'one' | 'majority' | 'all';
  /**
   * Commits entries of older terms by counting replicas, which section 5.4.2 forbids. Default:
   * false.
   */
  readonly commitsOldTerms?: boolean;
  /** Persists term and vote before sending a vote, as Figure 2 requires. Default: true. */
  readonly persistsVotes?: boolean;
  /** A new leader appends a no-op (section 8). Figure 8 has none. Default: true. */
  readonly appendsNoOp?: boolean;
  /**
   * A server asks whether it would win before it increments its term. Voters compare only the logs
   * (`logs`), or also check for a recent leader (`full`; thesis, 9.6). Default: off. A server
   * replies to PreVote requests whether or not it sends any.
   */
  readonly preVote?: 'logs' | 'full';
  /**
   * A server with a recent leader votes for no other server (thesis, 4.2.3). Default: true only
   * with leases.
   */
  readonly refusesVotesWhileLed?: boolean;
  /**
   * Serves queries without writing them to the log (thesis, 6.4). `local` replies at once and may
   * be stale. `readIndex` waits for a round of heartbeats. `lease` relies on a lease, and servers
   * then deny votes while they have a recent leader. Default: queries are not accepted.
   */
  readonly reads?: 'local' | 'readIndex' | 'lease';
  /** Duration of a lease. Default: nine tenths of the minimum election timeout. */
  readonly lease?: Micros;
  /** Followers serve queries too, after they get the read index from the leader. */
  readonly followersRead?: boolean;
  /** Number of applied entries after which a snapshot replaces them (section 7). Default: never. */
  readonly snapshotAfter?: number;
  /** The most entries in one AppendEntries. Default: no limit. */
  readonly maxEntries?: number;
  /**
   * Allows membership changes (thesis, chapter 4): one server at a time, as published or with the
   * fix of 2015, or any number at once by joint consensus. Default: fixed membership.
   */
  readonly changes?: ChangeRule;
  /** The initial voters. The other servers start without a configuration. Default: all servers. */
  readonly members?: readonly NodeId[];
  /**
   * If true, a removed server receives the entry that removes it, as in etcd, but does not learn
   * that the entry is committed. Default: false, so the server receives nothing more (thesis,
   * 4.2.3).
   */
  readonly tellsRemoved?: boolean;
  /** A leader tells a removed server that its removal is committed. Default: false. */
  readonly dismissesOutsiders?: boolean;
  /** New voters catch up before they vote (thesis, 4.2.1). Default: true. */
  readonly catchesUp?: boolean;
  /** Allows leadership transfer (thesis, 3.10). Default: false. */
  readonly transfers?: boolean;
  /** Idle time after which a client's session expires (thesis, 6.3). Default: never. */
  readonly sessionTimeout?: Micros;
  readonly mistake?: Mistake;
  /** What the server has on its disk at its first start. Default: nothing. */
  readonly disk?: NonNullable<Settings['disk']>;
}

export interface ClientOptions {
  /** The servers, in the order in which the client tries them. */
  readonly servers: readonly NodeId[];
  /** Commands for the state machine, each an object `{ op, ... }`. */
  readonly commands: readonly Json[];
  /** Think time before each command. */
  readonly think: Range;
  /** Timeout after which the client tries the next server with the same sequenceNum. */
  readonly patience: Micros;
  /** Repeats the list of commands forever. Default: false. */
  readonly repeat?: boolean;
  /**
   * Number of attempts after which the client gives up on a command, whose outcome is then unknown.
   * Default: no limit.
   */
  readonly attempts?: number;
  /** The key of the client's operations in histories. Default: `state machine`. */
  readonly key?: string;
  /** Sends reads as queries, which bypass the log (thesis, 6.4). Default: false. */
  readonly queries?: boolean;
  /** Registers a session, which can expire (thesis, 6.3). Default: false. */
  readonly registers?: boolean;
  /** Interval of the keep-alives that preserve the session. Default: none are sent. */
  readonly keepAlive?: Micros;
}

/** A Raft server: a node with one part, named `raft`. */
export function raftServer(name: NodeId, options: RaftOptions): NodeSpec {
  const { servers, members = servers, snapshotAfter, sessionTimeout } = options;
  assert(servers.includes(name), 'a server must be listed in servers');
  validateOptions(options);
  const settings = resolveSettings(options);
  const first = members.includes(name) ? settings.first : NO_CONFIGURATION;
  const part: Part = {
    name: 'raft',
    machine: serverMachine({ ...settings, first }),
    timers: getTimers(options),
    durable: ['currentTerm', 'votedFor', 'log'],
    sets: ['votesGranted', 'heard', 'voters'],
  };
  const fullPart: Part = {
    ...part,
    ...(snapshotAfter === undefined ? {} : WITH_SNAPSHOT),
    ...(sessionTimeout === undefined ? {} : { reads: STEADY }),
  };
  return defineNode(name, 'servers', [definePart(fullPart)]);
}

/** Throws if the options contradict each other. */
function validateOptions(options: RaftOptions): void {
  const { reads, followersRead, lease, electionTimeout, snapshotAfter = 1 } = options;
  const { members, servers, changes, sessions, sessionTimeout, refusesVotesWhileLed } = options;
  const checksQuorum = reads === 'readIndex' || reads === 'lease';
  const isLeased = reads === 'lease';
  assert(!followersRead || checksQuorum, 'follower reads need readIndex or lease reads');
  assert(
    !isLeased || refusesVotesWhileLed !== false,
    'a lease needs servers that deny votes while they have a leader',
  );
  assert(isLeased || lease === undefined, 'a lease duration needs lease reads');
  assert(
    (lease ?? 0) < electionTimeout.low,
    'a lease must expire before another server can be elected',
  );
  assert(snapshotAfter >= 1, 'a snapshot must cover at least one entry');
  assert(
    !members || changes !== undefined || members.length === servers.length,
    'a server that is not an initial member needs membership changes',
  );
  assert(sessions !== false || sessionTimeout === undefined, 'a session timeout needs sessions');
}

/**
 * Durable fields in write order. A torn write never leaves a snapshot without its term, a compacted
 * log without its snapshot, or a log without its first index.
 */
const WITH_SNAPSHOT = {
  durable: ['currentTerm', 'votedFor', 'snapshot', 'log', 'firstIndex'],
  records: [['log', 'firstIndex']],
};

/**
 * Declares that every input that may append an entry reads the monotonic clock. Leaders timestamp
 * entries with that clock.
 */
const STEADY = Object.fromEntries(TIMESTAMPED_INPUTS.map((type) => [type, ['steady'] as const]));

function getTimers(options: RaftOptions) {
  const { electionTimeout, heartbeat } = options;
  const { low } = electionTimeout;
  const lease = options.lease ?? Math.floor((low * 9) / 10);
  return {
    electionTimeout,
    heartbeat: { low: heartbeat, high: heartbeat },
    quorumTimeout: electionTimeout,
    leaderTimeout: { low, high: low },
    lease: { low: lease, high: lease },
    roundTimeout: { low, high: low },
    transferTimeout: electionTimeout,
  };
}

/** A Raft client: a node with one part, named `client`. */
export function raftClient(name: NodeId, options: ClientOptions): NodeSpec {
  const { think, patience, repeat = false, attempts = Infinity, key = 'state machine' } = options;
  const { servers, commands, queries = false, registers = false, keepAlive } = options;
  const keepsAlive = keepAlive !== undefined;
  const program = { servers, commands, repeat, attempts, key, queries, registers, keepsAlive };
  const machine = clientMachine(program);
  const keepAliveInterval = keepAlive ?? 0;
  const timers = {
    think,
    patience: { low: patience, high: patience },
    keepAlive: { low: keepAliveInterval, high: keepAliveInterval },
  };
  const durable = ['sequenceNum', ...(registers ? ['asides'] : [])];
  return defineNode(name, 'clients', [definePart({ name: 'client', machine, timers, durable })]);
}

export interface LibraryOptions extends Pick<ClientOptions, 'servers' | 'patience' | 'attempts'> {
  /**
   * The key of the library's operations in histories. Default: commands are not recorded as
   * operations.
   */
  readonly key?: string;
  /** The part that handles requests on each server. Default: `raft`. */
  readonly part?: string;
  /**
   * For a user's commands. The library then sends reads as queries and accepts an operator's
   * requests. It also tries every server in turn, whatever their hints. Default: false.
   */
  readonly isInteractive?: boolean;
}

/**
 * Client library: a part named `client`, through which a node's other parts submit commands to
 * Raft. They call `command {command}` and are called back with `answered {command, response}`, or
 * with `unanswered {command}` if the library gives up.
 */
export function raftLibrary({
  servers,
  patience,
  attempts = Infinity,
  part = 'raft',
  key,
  isInteractive = false,
}: LibraryOptions): Part {
  const machine = libraryMachine({ servers, attempts, part, key: key ?? null, isInteractive });
  const timers = { patience: { low: patience, high: patience } };
  return definePart({ name: 'client', machine, timers, durable: ['sequenceNum'] });
}

/** Resolves options into settings. All defaults are defined here. */
export function resolveSettings(options: RaftOptions): Settings {
  const { servers, members = servers, machine, sessions = true, sessionTimeout } = options;
  const { snapshotAfter, mistake = null } = options;
  const isReplicaAtRisk = sessionTimeout !== undefined || snapshotAfter !== undefined;
  return {
    first: createConfiguration(members),
    initial: machine.initial,
    disk: options.disk ?? null,
    applying: createApplier(machine, {
      isEnabled: sessions,
      timeout: sessionTimeout ?? null,
      mistake,
      emitsStates: isReplicaAtRisk,
    }),
    commitment: {
      by: options.acknowledgeAfter ?? 'majority',
      ofAnyTerm: options.commitsOldTerms ?? false,
    },
    persistsVotes: options.persistsVotes ?? true,
    stepsDownWithoutQuorum: options.stepsDownWithoutQuorum ?? false,
    appendsNoOp: options.appendsNoOp ?? true,
    preVote: options.preVote ?? null,
    refusesVotesWhileLed: options.refusesVotesWhileLed ?? options.reads === 'lease',
    reads: options.reads ?? null,
    followersRead: options.followersRead ?? false,
    snapshotAfter: snapshotAfter ?? null,
    maxEntries: options.maxEntries ?? null,
    changes: options.changes ?? null,
    tellsRemoved: options.tellsRemoved ?? false,
    dismissesOutsiders: options.dismissesOutsiders ?? false,
    catchesUp: options.catchesUp ?? true,
    transfers: options.transfers ?? false,
    sessionsExpire: sessionTimeout !== undefined,
    mistake,
  };
}
