/**
 * Reads that bypass the log (thesis, section 6.4). A leader may have been deposed without knowing
 * it, so it confirms its leadership with a round of heartbeats to a majority. One round serves all
 * reads that wait for it.
 *
 *     client     S1 (leads)            S2         S3
 *       | query -> | readIndex = commitIndex
 *       |          | -- round 7 ------> | ------> |
 *       |          | <- round 7 ------- |
 *       | <- state | a majority; applied up to readIndex
 *
 * A leader with a lease skips the round. The last round that a majority acknowledged is valid for
 * the minimum election timeout less the clock drift (section 6.4.1), counted from when it was sent.
 */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { KeyedTimer, Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { quorumIndex } from './configuration.ts';
import { hasCommittedInTerm } from './log.ts';
import type {
  AppendEntriesReply,
  ClientQuery,
  ClientReply,
  Delivered,
  InstallSnapshotReply,
  ReadIndex,
  ReadIndexReply,
} from './messages.ts';
import { acknowledgeByName, isRetry, isByName, readableByName } from './reads-by-name.ts';
import type { IndexByServer, Server } from './server.ts';

/** A leader's heartbeat rounds and the reads that wait for them. */
export type ReadState = {
  /** The newest round. */
  readonly round: number;
  /** The newest round that each server has acknowledged. */
  readonly acknowledged: IndexByServer;
  readonly waiting: readonly PendingRead[];
  /** The newest round whose lease has expired. */
  readonly ended: number;
  /** True if the leader has reported that it holds a lease. */
  readonly isLeased: boolean;
  /**
   * True after TimeoutNow was sent. That message may be delayed, so the leader takes no further
   * lease in this term.
   */
  readonly handsOver: boolean;
};

export type PendingRead = {
  /** The client, or a follower acting for a client. */
  readonly from: NodeId;
  readonly request: string;
  /** Null if a follower wants only the read index. */
  readonly query: Json;
  readonly id: string | null;
  /**
   * Null until the leader has committed an entry of its own term, because its commit index may be
   * behind.
   */
  readonly readIndex: number | null;
  readonly round: number;
  /**
   * Servers that confirmed this read by its request id. Used only by the bug in `reads-by-name.ts`.
   */
  readonly acknowledgedBy?: readonly NodeId[];
};

/** A client's query for which a follower has requested a read index. */
export type FollowerRead = {
  readonly id: string;
  readonly from: NodeId;
  readonly request: string;
  readonly query: Json;
  readonly readIndex: number | null;
};

export const NO_READS: ReadState = {
  round: 0,
  acknowledged: {},
  waiting: [],
  ended: 0,
  isLeased: false,
  handsOver: false,
};

/** Evaluates a read-only query on the state machine. */
export type QueryFunction = (state: Json, query: Json) => Json;

// Leaders.

export function queueRead(
  server: Server,
  { from, request, query }: Delivered<ClientQuery>,
): Partial<Server> {
  return enqueue(server, { from, request, query, id: null, readIndex: null, round: 0 });
}

export function queueReadIndex(
  server: Server,
  { from, request, id }: Delivered<ReadIndex>,
): Partial<Server> {
  return enqueue(server, { from, request, query: null, id, readIndex: null, round: 0 });
}

function enqueue(server: Server, read: PendingRead): Partial<Server> {
  const { reading = NO_READS } = server;
  if (isRetry(server, read)) return {};
  return { reading: { ...reading, waiting: [...reading.waiting, read] } };
}

function hasNewReads({ reading = NO_READS }: Server): boolean {
  return reading.waiting.some(({ readIndex }) => readIndex === null);
}

export function needsRound(server: Server): boolean {
  return hasNewReads(server) && hasCommittedInTerm(server);
}

/** Starts a round. Heartbeats sent from now on belong to it. */
export function startRound({ reading = NO_READS }: Server): Partial<Server> {
  return { reading: { ...reading, round: reading.round + 1 } };
}

/**
 * Gives new reads the current commit index. They may be served once the current round confirms the
 * leader.
 */
export function assignReadIndex(server: Server): Partial<Server> {
  return assignToRound(server, (server.reading ?? NO_READS).round);
}

function assignToRound(
  { reading = NO_READS, commitIndex }: Server,
  round: number,
): Partial<Server> {
  const waiting = reading.waiting.map((read) => {
    return read.readIndex === null ? { ...read, readIndex: commitIndex, round } : read;
  });
  return { reading: { ...reading, waiting } };
}

/**
 * Records that a server has acknowledged a round. Any reply from this term counts, even a
 * rejection, because its sender follows no later leader.
 */
export function acknowledge(
  { reading = NO_READS }: Server,
  { from, round = 0 }: Delivered<AppendEntriesReply | InstallSnapshotReply>,
): Partial<Server> {
  if (typeof round === 'string') return { reading: acknowledgeByName(reading, from, round) };
  if (round <= (reading.acknowledged[from] ?? 0)) return {};
  return { reading: { ...reading, acknowledged: { ...reading.acknowledged, [from]: round } } };
}

/** Returns the newest round that a majority, including the leader, has acknowledged. */
function quorumRound({ reading = NO_READS, configuration, self }: Server): number {
  return quorumIndex(configuration, (server) => {
    return server === self ? reading.round : (reading.acknowledged[server] ?? 0);
  });
}

/**
 * Returns the reads whose round a majority has acknowledged. A leader has already applied
 * everything that it committed.
 */
export function getReadable(server: Server): readonly PendingRead[] {
  const { reading = NO_READS } = server;
  if (reading.waiting.length === 0) return [];
  if (isByName(server)) return readableByName(server, reading);
  const reached = quorumRound(server);
  return reading.waiting.filter(({ readIndex, round }) => readIndex !== null && round <= reached);
}

export function hasReadable(server: Server): boolean {
  return getReadable(server).length > 0;
}

export function readReplies(server: Server, evaluate: QueryFunction): readonly Outgoing[] {
  return getReadable(server).map((read) => {
    if (read.id !== null) return readIndexReply(read, read.readIndex);
    const response = evaluate(server.state, read.query);
    return toReader(read, { status: 'OK', response, leaderHint: server.self });
  });
}

export function forgetReadable(server: Server): Partial<Server> {
  const { reading = NO_READS } = server;
  const served = getReadable(server);
  const waiting = reading.waiting.filter((read) => !served.includes(read));
  return { reading: { ...reading, waiting } };
}

/** Redirects pending reads when the leader steps down. Reads have no effect, so a retry is safe. */
export function rejectReads({ reading = NO_READS }: Server): readonly Outgoing[] {
  const payload = { status: 'NOT_LEADER', response: null, leaderHint: null } as const;
  return reading.waiting.map((read) =>
    read.id === null ? toReader(read, payload) : readIndexReply(read, null),
  );
}

/** Round numbers restart in each term. */
export function forgetReads(): Partial<Server> {
  return { reading: NO_READS };
}

function toReader(
  { from, request }: Pick<PendingRead, 'from' | 'request'>,
  payload: Omit<ClientReply, 'type'>,
): Outgoing {
  return { to: address(from, 'client'), type: 'ClientReply', payload, request };
}

function readIndexReply({ from, request, id }: PendingRead, readIndex: number | null): Outgoing {
  const payload = { id, readIndex };
  return { to: address(from, 'raft'), type: 'ReadIndexReply', payload, request };
}

/** Replies that this server is not the leader. The follower passes that on to its client. */
export function rejectReadIndex(_server: Server, { id }: ReadIndex) {
  return { type: 'ReadIndexReply', payload: { id, readIndex: null } };
}

// Leases.

/** Rounds reuse this many timers, which bounds their number however long the leader lasts. */
const LEASE_TIMERS = 256;

/**
 * Each round has a timer. The lease expires when the timer of the newest acknowledged round fires.
 */
export function leaseTimer({ reading = NO_READS }: Server): KeyedTimer {
  return { name: 'lease', key: String(reading.round % LEASE_TIMERS) };
}

/**
 * Handles a round's lease timer. Ignores it if a majority has acknowledged a later round, or if the
 * timer is from an earlier term.
 */
export function endLease(
  server: Server,
  { key }: { readonly type: string; readonly key: string },
): Partial<Server> {
  const { reading = NO_READS } = server;
  const round = reading.round - ((reading.round + LEASE_TIMERS - Number(key)) % LEASE_TIMERS);
  return round < quorumRound(server) ? {} : { reading: { ...reading, ended: round } };
}

/** Ends the lease before TimeoutNow is sent. From now on every read needs a majority. */
export function endAllLeases({ reading }: Server): Partial<Server> {
  return reading === undefined ? {} : { reading: { ...reading, isLeased: false, handsOver: true } };
}

/**
 * True if the leader holds a lease. A round whose timer has been reused gives no lease, because its
 * expiry would go unnoticed.
 */
function hasLease(server: Server): boolean {
  const { round, ended, handsOver } = server.reading ?? NO_READS;
  return !handsOver && Math.max(ended, round - LEASE_TIMERS) < quorumRound(server);
}

export function canReadByLease(server: Server): boolean {
  return needsRound(server) && hasLease(server);
}

/** Assigns round 0, which always counts as acknowledged. */
export function assignByLease(server: Server): Partial<Server> {
  return assignToRound(server, 0);
}

/** True if the lease has been gained or lost since it was last reported. */
export function hasLeaseChanged(server: Server): boolean {
  return hasLease(server) !== (server.reading ?? NO_READS).isLeased;
}

export function leaseFact(server: Server): Fact {
  const fact = hasLease(server) ? 'holds' : 'releases';
  return { fact, resource: 'lease', mode: 'exclusive' };
}

export function noteLease(server: Server): Partial<Server> {
  const { reading = NO_READS } = server;
  return { reading: { ...reading, isLeased: hasLease(server) } };
}

export function dropLease({ reading }: Server): readonly Fact[] {
  return reading?.isLeased ? [{ fact: 'releases', resource: 'lease', mode: 'exclusive' }] : [];
}

// Serves a read without any check. This is the bug that the rest of this file prevents.

export function readLocally(server: Server, query: Json, evaluate: QueryFunction) {
  const response = evaluate(server.state, query);
  return { type: 'ClientReply', payload: { status: 'OK', response, leaderHint: server.self } };
}

// Follower reads.

/**
 * Queues a client's query in place of that client's previous query. For a retry, the follower
 * requests a read index under a new id.
 */
export function queueFollowerRead(
  { followerReads = [] }: Server,
  { from, request, query }: Delivered<ClientQuery>,
): Partial<Server> {
  const earlier = followerReads.find((read) => read.from === from);
  const n = earlier?.request === request ? Number(earlier.id.slice(request.length + 1)) + 1 : 1;
  const read = { id: `${request}/${n}`, from, request, query, readIndex: null };
  return { followerReads: [...followerReads.filter((one) => one !== earlier), read] };
}

export function readIndexRequest({ followerReads = [], leaderId }: Server): readonly Outgoing[] {
  const read = followerReads.at(-1);
  if (!read || leaderId === null) return [];
  const { id, request } = read;
  return [{ to: address(leaderId, 'raft'), type: 'ReadIndex', payload: { id }, request }];
}

export function knowsLeader({ leaderId }: Server): boolean {
  return leaderId !== null;
}

export function noteReadIndex(
  { followerReads = [] }: Server,
  { id, readIndex }: ReadIndexReply,
): Partial<Server> {
  const known = followerReads.map((read) => (read.id === id ? { ...read, readIndex } : read));
  return { followerReads: known };
}

export function isIndexRejected(_server: Server, { readIndex }: ReadIndexReply): boolean {
  return readIndex === null;
}

export function rejectFollowerRead(
  { followerReads = [] }: Server,
  { id }: ReadIndexReply,
): readonly Outgoing[] {
  const payload = { status: 'NOT_LEADER', response: null, leaderHint: null } as const;
  return followerReads.filter((read) => read.id === id).map((read) => toReader(read, payload));
}

export function dropFollowerRead(
  { followerReads = [] }: Server,
  { id }: ReadIndexReply,
): Partial<Server> {
  return { followerReads: followerReads.filter((read) => read.id !== id) };
}

function getAppliedReads({ followerReads = [], lastApplied }: Server): readonly FollowerRead[] {
  return followerReads.filter(({ readIndex }) => readIndex !== null && readIndex <= lastApplied);
}

export function hasAppliedReads(server: Server): boolean {
  return getAppliedReads(server).length > 0;
}

export function followerReadReplies(server: Server, evaluate: QueryFunction): readonly Outgoing[] {
  return getAppliedReads(server).map((read) => {
    const response = evaluate(server.state, read.query);
    return toReader(read, { status: 'OK', response, leaderHint: server.leaderId });
  });
}

export function forgetApplied(server: Server): Partial<Server> {
  const served = getAppliedReads(server);
  const followerReads = (server.followerReads ?? []).filter((read) => !served.includes(read));
  return { followerReads };
}
