/**
 * Raft: servers that keep one replicated log, and clients that give commands to the leader. After
 * Figure 2 of the paper; what differs from it is an option, and off unless asked for.
 */
import { assert } from '../../base/assert.ts';
import type { Range } from '../../base/integers.ts';
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import { applying } from './applying.ts';
import { clientChart } from './client.machine.ts';
import { configurationOf, NO_CONFIGURATION } from './configuration.ts';
import { libraryChart } from './library.machine.ts';
import type { ChangeRule } from './membership.ts';
import type { Mistake } from './mistakes.ts';
import { serverChart } from './server.machine.ts';
import { STAMPED, type Settings } from './settings.ts';
import type { StateMachine } from './state-machine.ts';

export { jobs } from './jobs/jobs.ts';
export type { ClientRequest } from './messages.ts';
export { counter, lock, register, type StateMachine } from './state-machine.ts';

export interface RaftOptions {
  /** All of them. Each may have other options than the rest. */
  readonly servers: readonly NodeId[];
  /** An election timeout is drawn from this range each time (section 5.2). */
  readonly electionTimeout: Range;
  readonly heartbeat: Micros;
  /** What is replicated. */
  readonly machine: StateMachine;
  /** Commands are applied once per (clientId, sequenceNum) (thesis, 6.3). Usual: true. */
  readonly sessions?: boolean;
  /**
   * A leader that has not heard from a majority for an election timeout steps down (thesis, 6.2).
   * Usual: false.
   */
  readonly stepsDownWithoutQuorum?: boolean;
  /**
   * How many servers, itself included, have an entry before the leader takes it for committed and
   * acknowledges it. Usual: a majority.
   */
  readonly acknowledgeAfter?: 'one' | 'majority' | 'all';
  /** Section 5.4.2 forbids it: commits entries of older terms by counting. Usual: false. */
  readonly commitsOldTerms?: boolean;
  /** Figure 2 demands it: term and vote are on the disk before a vote goes out. Usual: true. */
  readonly persistsVotes?: boolean;
  /** A leader begins with an entry of its own (section 8). Figure 8 has none. Usual: true. */
  readonly appendsNoOp?: boolean;
  /**
   * Before it raises its term, a server asks whether it would win: for its log alone (`logs`), or
   * also whether the others hear a leader (`full`; thesis, 9.6). Usual: it does not ask.
   * A server answers such requests whether or not it sends any.
   */
  readonly preVote?: 'logs' | 'full';
  /** While a server hears a leader it votes for no other (thesis, 4.2.3). Usual: with leases. */
  readonly refusesVotesWhileLed?: boolean;
  /**
   * How a leader answers queries, which are not written into the log (thesis, 6.4): out of its
   * state at once, which may be old; after a round of heartbeats; or by a lease, and then no server
   * votes while it hears a leader. Usual: it takes none.
   */
  readonly reads?: 'local' | 'readIndex' | 'lease';
  /** How long a lease is good. Usual: nine tenths of the least election timeout. */
  readonly lease?: Micros;
  /** Followers answer queries too, once the leader has told them from which index on. */
  readonly followersRead?: boolean;
  /** After so many applied entries a snapshot stands for them (section 7). Usual: never. */
  readonly snapshotAfter?: number;
  /**
   * Members can be added and removed (thesis, chapter 4): one at a time, as published or with the
   * repair of 2015, or any at once by joint consensus. Usual: the servers are always the same.
   */
  readonly changes?: ChangeRule;
  /** Who votes at first; the other servers know no configuration yet. Usual: all of them. */
  readonly members?: readonly NodeId[];
  /**
   * A server that is removed gets the entry that removes it, though not the word that it is
   * committed: as in etcd. Usual: false, it gets nothing more (thesis, 4.2.3).
   */
  readonly tellsRemoved?: boolean;
  /** New voters are brought up to date before they vote (thesis, 4.2.1). Usual: true. */
  readonly catchesUp?: boolean;
  /** A leader can be told to hand over (thesis, 3.10). Usual: false. */
  readonly transfers?: boolean;
  /** A client that is silent for longer loses its session (thesis, 6.3). Usual: none ever does. */
  readonly sessionTimeout?: Micros;
  readonly mistake?: Mistake;
}

export interface ClientOptions {
  /** In the order in which it tries them. */
  readonly servers: readonly NodeId[];
  /** Objects, `{ op, ... }`, for the state machine. */
  readonly commands: readonly Json[];
  /** Before each command. */
  readonly think: Range;
  /** No answer in this time: try the next server, with the same sequenceNum. */
  readonly patience: Micros;
  /** After the last command the first one again, for ever. Usual: false. */
  readonly repeat?: boolean;
  /** After so many requests of one command it gives up: its outcome is unknown. Usual: never. */
  readonly attempts?: number;
  /** What its operations are on, in histories. Usual: `state machine`. */
  readonly key?: string;
  /** Its reads are queries, which are not written into the log (thesis, 6.4). Usual: false. */
  readonly queries?: boolean;
  /** It registers, for its session can expire (thesis, 6.3). Usual: false. */
  readonly registers?: boolean;
  /** So often it says that it is there, to keep its session. Usual: never. */
  readonly keepAlive?: Micros;
}

/** One part, named `raft`. */
export function raftServer(name: NodeId, options: RaftOptions): NodeSpec {
  const { servers, members = servers, snapshotAfter, sessionTimeout } = options;
  assert(servers.includes(name), 'a server is one of all servers');
  refuseSenseless(options);
  const settings = settingsOf(options);
  const first = members.includes(name) ? settings.first : NO_CONFIGURATION;
  const part: Part = {
    name: 'raft',
    machine: serverChart({ ...settings, first }),
    timers: timersOf(options),
    durable: ['currentTerm', 'votedFor', 'log'],
    sets: ['votesGranted', 'heard', 'voters'],
  };
  const whole: Part = {
    ...part,
    ...(snapshotAfter === undefined ? {} : WITH_SNAPSHOT),
    ...(sessionTimeout === undefined ? {} : { reads: STEADY }),
  };
  return defineNode(name, 'servers', [definePart(whole)]);
}

/** Throws a sentence for options that would not do what they say. */
function refuseSenseless(options: RaftOptions): void {
  const { reads, followersRead, lease, electionTimeout, snapshotAfter = 1 } = options;
  const { members, servers, changes, sessions, sessionTimeout, refusesVotesWhileLed } = options;
  const asks = reads === 'readIndex' || reads === 'lease';
  const isLeased = reads === 'lease';
  assert(!followersRead || asks, 'a follower reads only if its leader asks a majority');
  assert(
    !isLeased || refusesVotesWhileLed !== false,
    'a lease needs servers that refuse votes while they hear a leader',
  );
  assert(isLeased || lease === undefined, 'only reads by lease have a lease');
  assert(
    (lease ?? 0) < electionTimeout.low,
    'a lease is over before another server can be elected',
  );
  assert(snapshotAfter >= 1, 'a snapshot stands for one entry or more');
  assert(
    !members || changes !== undefined || members.length === servers.length,
    'a server that is no member at first needs changes of members to become one',
  );
  assert(sessions !== false || sessionTimeout === undefined, 'only sessions can expire');
}

/**
 * In the order of writing. A write that is torn leaves no snapshot without its term, no short log
 * without its snapshot, and no log without the index at which it begins.
 */
const WITH_SNAPSHOT = {
  durable: ['currentTerm', 'votedFor', 'snapshot', 'log', 'firstIndex'],
  records: [['log', 'firstIndex']],
};

/** Whatever may lead to an entry comes with the steady clock, by which leaders stamp entries. */
const STEADY = Object.fromEntries(STAMPED.map((type) => [type, ['steady'] as const]));

function timersOf(options: RaftOptions) {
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

/** One part, named `client`. */
export function raftClient(name: NodeId, options: ClientOptions): NodeSpec {
  const { think, patience, repeat = false, attempts = Infinity, key = 'state machine' } = options;
  const { servers, commands, queries = false, registers = false, keepAlive } = options;
  const keepsAlive = keepAlive !== undefined;
  const program = { servers, commands, repeat, attempts, key, queries, registers, keepsAlive };
  const machine = clientChart(program);
  const every = keepAlive ?? 0;
  const timers = {
    think,
    patience: { low: patience, high: patience },
    keepAlive: { low: every, high: every },
  };
  const durable = ['sequenceNum', ...(registers ? ['asides'] : [])];
  return defineNode(name, 'clients', [definePart({ name: 'client', machine, timers, durable })]);
}

export interface LibraryOptions extends Pick<ClientOptions, 'servers' | 'patience' | 'attempts'> {
  /** What its operations are on, in histories. Usual: its commands are no operations. */
  readonly key?: string;
  /** What answers on each server. Usual: its part `raft`. */
  readonly part?: string;
}

/**
 * A part named `client`, for a node whose other parts have something to ask of Raft: they call
 * `command {command}`, and are called `answered {command, response}`, or `unanswered {command}` if
 * it gives up.
 */
export function raftLibrary({
  servers,
  patience,
  attempts = Infinity,
  part = 'raft',
  key,
}: LibraryOptions): Part {
  const machine = libraryChart({ servers, attempts, part, key: key ?? null });
  const timers = { patience: { low: patience, high: patience } };
  return definePart({ name: 'client', machine, timers, durable: ['sequenceNum'] });
}

/** What the options come to: the one place that knows what is usual. */
export function settingsOf(options: RaftOptions): Settings {
  const { servers, members = servers, machine, sessions = true, sessionTimeout } = options;
  const { snapshotAfter, mistake = null } = options;
  const isReplicaAtRisk = sessionTimeout !== undefined || snapshotAfter !== undefined;
  return {
    first: configurationOf(members),
    initial: machine.initial,
    applying: applying(machine, {
      isKept: sessions,
      timeout: sessionTimeout ?? null,
      mistake,
      tellsStates: isReplicaAtRisk,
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
    changes: options.changes ?? null,
    tellsRemoved: options.tellsRemoved ?? false,
    catchesUp: options.catchesUp ?? true,
    transfers: options.transfers ?? false,
    sessionsExpire: sessionTimeout !== undefined,
    mistake,
  };
}
