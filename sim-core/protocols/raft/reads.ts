/**
 * Reads that are not written into the log (thesis, section 6.4). A leader may be deposed without
 * knowing it, so it asks a majority whether it still leads: that is a round of heartbeats, and one
 * round serves all reads that wait for it.
 *
 *     client     S1 (leads)            S2         S3
 *       | query -> | readIndex = commitIndex
 *       |          | -- round 7 ------> | ------> |
 *       |          | <- round 7 ------- |
 *       | <- state | a majority; applied up to readIndex
 *
 * With a lease it does not ask: the last round that a majority answered is good for the least
 * election timeout, less what clocks may be apart (section 6.4.1), counted from when it was sent.
 */
import { address, type NodeId } from '../../base/names.ts';
import type { Json } from '../../base/json.ts';
import type { KeyedTimer, Outgoing } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { quorumIndex } from './configuration.ts';
import { knowsCommitted } from './log.ts';
import type {
  AppendEntriesReply,
  ClientQuery,
  ClientReply,
  Delivered,
  InstallSnapshotReply,
  ReadIndex,
  ReadIndexReply,
} from './messages.ts';
import { acknowledgeByName, isAskedAgain, isByName, readableByName } from './reads-by-name.ts';
import type { Places, Server } from './server.ts';

/** What a leader knows of its heartbeats' rounds, and the reads that wait for one. */
export type Reading = {
  /** The newest. */
  readonly round: number;
  /** By server: the newest that it has answered. */
  readonly acknowledged: Places;
  readonly waiting: readonly Read[];
  /** The newest whose lease is over. */
  readonly ended: number;
  /** It has said that it has a lease. */
  readonly isLeased: boolean;
  /**
   * It has told another server to stand: that may be late, so in this term it has no lease again.
   */
  readonly handsOver: boolean;
};

export type Read = {
  /** The client, or a follower that a client has asked. */
  readonly from: NodeId;
  readonly request: string;
  /** Null: a follower wants the index alone. */
  readonly query: Json;
  readonly id: string | null;
  /** Null: this leader has committed nothing of its own term yet, and may know too little. */
  readonly readIndex: number | null;
  readonly round: number;
  /** The servers that have answered it by its name: a mistake. */
  readonly acknowledgedBy?: readonly NodeId[];
};

/** A client's query, for which a follower has asked the leader. */
export type FollowerRead = {
  readonly id: string;
  readonly from: NodeId;
  readonly request: string;
  readonly query: Json;
  readonly readIndex: number | null;
};

export const NO_READS: Reading = {
  round: 0,
  acknowledged: {},
  waiting: [],
  ended: 0,
  isLeased: false,
  handsOver: false,
};

/** What the state machine answers, without a change. */
export type AnswerQuery = (state: Json, query: Json) => Json;

// Leaders.

export function takeRead(
  server: Server,
  { from, request, query }: Delivered<ClientQuery>,
): Partial<Server> {
  return waitWith(server, { from, request, query, id: null, readIndex: null, round: 0 });
}

export function takeReadIndex(
  server: Server,
  { from, request, id }: Delivered<ReadIndex>,
): Partial<Server> {
  return waitWith(server, { from, request, query: null, id, readIndex: null, round: 0 });
}

function waitWith(server: Server, read: Read): Partial<Server> {
  const { reading = NO_READS } = server;
  if (isAskedAgain(server, read)) return {};
  return { reading: { ...reading, waiting: [...reading.waiting, read] } };
}

function hasNewReads({ reading = NO_READS }: Server): boolean {
  return reading.waiting.some(({ readIndex }) => readIndex === null);
}

export function needsRound(server: Server): boolean {
  return hasNewReads(server) && knowsCommitted(server);
}

/** Heartbeats that are sent from now on belong to it. */
export function startRound({ reading = NO_READS }: Server): Partial<Server> {
  return { reading: { ...reading, round: reading.round + 1 } };
}

/** New reads may be answered as of what is committed now, if this leader leads in this round. */
export function placeReads(server: Server): Partial<Server> {
  return placedIn(server, (server.reading ?? NO_READS).round);
}

function placedIn({ reading = NO_READS, commitIndex }: Server, round: number): Partial<Server> {
  const waiting = reading.waiting.map((read) => {
    return read.readIndex === null ? { ...read, readIndex: commitIndex, round } : read;
  });
  return { reading: { ...reading, waiting } };
}

/** Any answer of this term will do, a refusal too: its sender follows no later leader. */
export function acknowledge(
  { reading = NO_READS }: Server,
  { from, round = 0 }: Delivered<AppendEntriesReply | InstallSnapshotReply>,
): Partial<Server> {
  if (typeof round === 'string') return { reading: acknowledgeByName(reading, from, round) };
  if (round <= (reading.acknowledged[from] ?? 0)) return {};
  return { reading: { ...reading, acknowledged: { ...reading.acknowledged, [from]: round } } };
}

/** The newest round that a majority has answered. It has answered its own. */
function quorumRound({ reading = NO_READS, configuration, self }: Server): number {
  return quorumIndex(configuration, (server) => {
    return server === self ? reading.round : (reading.acknowledged[server] ?? 0);
  });
}

/** Reads whose round a majority has answered. What is committed is applied. */
export function readableOf(server: Server): readonly Read[] {
  const { reading = NO_READS } = server;
  if (reading.waiting.length === 0) return [];
  if (isByName(server)) return readableByName(server, reading);
  const reached = quorumRound(server);
  return reading.waiting.filter(({ readIndex, round }) => readIndex !== null && round <= reached);
}

export function hasReadable(server: Server): boolean {
  return readableOf(server).length > 0;
}

export function answersToReads(server: Server, answer: AnswerQuery): readonly Outgoing[] {
  return readableOf(server).map((read) => {
    if (read.id !== null) return indexFor(read, read.readIndex);
    const response = answer(server.state, read.query);
    return toReader(read, { status: 'OK', response, leaderHint: server.self });
  });
}

export function forgetReadable(server: Server): Partial<Server> {
  const { reading = NO_READS } = server;
  const answered = readableOf(server);
  const waiting = reading.waiting.filter((read) => !answered.includes(read));
  return { reading: { ...reading, waiting } };
}

/** It leads no more. A read has no effect: to ask again is safe. */
export function refuseReads({ reading = NO_READS }: Server): readonly Outgoing[] {
  const payload = { status: 'NOT_LEADER', response: null, leaderHint: null } as const;
  return reading.waiting.map((read) =>
    read.id === null ? toReader(read, payload) : indexFor(read, null),
  );
}

/** Rounds begin anew in each term. */
export function forgetReads(): Partial<Server> {
  return { reading: NO_READS };
}

function toReader(
  { from, request }: Pick<Read, 'from' | 'request'>,
  payload: Omit<ClientReply, 'type'>,
): Outgoing {
  return { to: address(from, 'client'), type: 'ClientReply', payload, request };
}

function indexFor({ from, request, id }: Read, readIndex: number | null): Outgoing {
  const payload = { id, readIndex };
  return { to: address(from, 'raft'), type: 'ReadIndexReply', payload, request };
}

/** It does not lead: the follower tells its client so. */
export function refuseReadIndex(_server: Server, { id }: ReadIndex) {
  return { type: 'ReadIndexReply', payload: { id, readIndex: null } };
}

// Leases.

/** Rounds take turns with so many timers: a leader keeps no more, however long it leads. */
const LEASE_TIMERS = 256;

/** A timer for each round: the lease is over when that of the newest answered one is. */
export function leaseOfRound({ reading = NO_READS }: Server): KeyedTimer {
  return { name: 'lease', key: String(reading.round % LEASE_TIMERS) };
}

/** It matters no more if a majority has answered a later round, or if it is of an earlier term. */
export function endLease(
  server: Server,
  { key }: { readonly type: string; readonly key: string },
): Partial<Server> {
  const { reading = NO_READS } = server;
  const round = reading.round - ((reading.round + LEASE_TIMERS - Number(key)) % LEASE_TIMERS);
  return round < quorumRound(server) ? {} : { reading: { ...reading, ended: round } };
}

/** Before another server is told to stand: from now on a majority has to be asked. */
export function endAllLeases({ reading }: Server): Partial<Server> {
  return reading === undefined ? {} : { reading: { ...reading, isLeased: false, handsOver: true } };
}

/** A round whose timer a later one has taken gives none: its end would not be noticed. */
function hasLease(server: Server): boolean {
  const { round, ended, handsOver } = server.reading ?? NO_READS;
  return !handsOver && Math.max(ended, round - LEASE_TIMERS) < quorumRound(server);
}

export function mayReadByLease(server: Server): boolean {
  return needsRound(server) && hasLease(server);
}

/** No round has to be answered: 0 always is. */
export function placeByLease(server: Server): Partial<Server> {
  return placedIn(server, 0);
}

/** What the lease is differs from what was last said of it. */
export function isLeaseNews(server: Server): boolean {
  return hasLease(server) !== (server.reading ?? NO_READS).isLeased;
}

export function tellLease(server: Server): Fact {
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

// Local reads: the mistake that all of this is about.

export function answerLocally(server: Server, query: Json, answer: AnswerQuery) {
  const response = answer(server.state, query);
  return { type: 'ClientReply', payload: { status: 'OK', response, leaderHint: server.self } };
}

// Followers that answer clients.

/** A client has one query underway. If it asks again, the leader is asked under another id. */
export function askReadIndex(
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

export function isIndexRefused(_server: Server, { readIndex }: ReadIndexReply): boolean {
  return readIndex === null;
}

export function refuseFollowerRead(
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

function appliedReadsOf({ followerReads = [], lastApplied }: Server): readonly FollowerRead[] {
  return followerReads.filter(({ readIndex }) => readIndex !== null && readIndex <= lastApplied);
}

export function hasAppliedReads(server: Server): boolean {
  return appliedReadsOf(server).length > 0;
}

export function answersToApplied(server: Server, answer: AnswerQuery): readonly Outgoing[] {
  return appliedReadsOf(server).map((read) => {
    const response = answer(server.state, read.query);
    return toReader(read, { status: 'OK', response, leaderHint: server.leaderId });
  });
}

export function forgetApplied(server: Server): Partial<Server> {
  const answered = appliedReadsOf(server);
  const followerReads = (server.followerReads ?? []).filter((read) => !answered.includes(read));
  return { followerReads };
}
