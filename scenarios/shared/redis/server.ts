/** Redis server rules, for masters and replicas. */
import { address, parseAddress, type NodeId } from '../../../sim-core/base/names.ts';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import type { KeyedTimer, Outgoing, ReplyEffect } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../sim-core/kernel/parts/part.ts';
import { isError, type Command, type Reply } from './commands.ts';
import {
  executeCommand,
  removeExpired,
  nextExpiry,
  READONLY,
  replyAsReplica,
  type Database,
  type Scripts,
} from './database.ts';
import type {
  ReplicaAck,
  CommandRequest,
  LinkChange,
  PropagatedWrite,
  TimerEvent,
  WaitCommand,
} from './messages.ts';

export type Server = {
  readonly self: NodeId;
  readonly db: Database;
  /** Number of writes executed. */
  readonly offset: number;
  /** The reply to the last write, and the keys that it changed. */
  readonly reply: Reply;
  readonly changed: readonly string[];
  /** The last clock reading, and the expiry time that the timer is set for. */
  readonly now: Micros;
  readonly due: Micros;
  /** The server's replicas, and its master ('' if it is the master). */
  readonly copies: readonly NodeId[];
  readonly master: NodeId;
  /** Number of writes that each replica has acknowledged, or `OFFLINE`. */
  readonly acknowledged: { readonly [replica: string]: number };
  /** The offset that `WAIT` waits for, by client node. Present only with replication. */
  readonly clientOffsets?: { readonly [client: NodeId]: number };
  /** Pending `WAIT` calls. */
  readonly waiting: readonly PendingWait[];
};

/** Below every offset, so `WAIT` never counts a disconnected replica. */
const OFFLINE = -1;

type PendingWait = Pick<WaitCommand, 'replicas' | 'timeout' | 'replyTo' | 'request'> & {
  readonly offset: number;
};

export interface FullResync extends Pick<Server, 'db' | 'offset'> {
  readonly type: 'FULLRESYNC' | 'REPLICAOF';
  readonly from: NodeId;
}

/** A replica's failover timer has fired. */
export interface FailoverEvent {
  readonly type: 'failover';
  readonly clock: Micros;
}

export interface ServerOptions {
  /** The replicas of a master. */
  readonly copies?: readonly NodeId[];
  /** The master of a replica. */
  readonly master?: NodeId;
}

export function initialServer({ self, opened, restored, clock = 0 }: PartInput): Server {
  const { copies = [], master = '' } = opened as ServerOptions;
  const { db = {}, offset = 0 } = (restored ?? {}) as Partial<Server>;
  return {
    self: self.node,
    db,
    offset,
    reply: null,
    changed: [],
    now: clock,
    due: 0,
    copies,
    master,
    acknowledged: {},
    waiting: [],
    ...(copies.length > 0 || master !== '' ? { clientOffsets: {} } : {}),
  };
}

/** Creates the command rules for a server with the given scripts. */
export function createCommandRules(scripts: Scripts) {
  return {
    execute: (server: Server, input: CommandRequest): Partial<Server> => {
      const { db, reply, keys } = executeCommand(
        server.db,
        extractCommand(input),
        input.clock,
        scripts,
      );
      const offset = server.offset + 1;
      return { db, reply, changed: keys ?? [], now: input.clock, offset };
    },
    executeRead: (server: Server, input: CommandRequest): ReplyEffect =>
      toReply(executeCommand(server.db, extractCommand(input), input.clock, scripts).reply),
    replyAsReplica: (server: Server, input: CommandRequest): ReplyEffect =>
      toReply(replyAsReplica(server.db, extractCommand(input), input.clock, scripts)),
    applyReplicated: (
      server: Server,
      { command, offset, clock, at = clock }: PropagatedWrite,
    ): Partial<Server> => {
      const { db } = executeCommand(server.db, command, at, scripts);
      return { db, offset, now: clock };
    },
  };
}

/** Extracts the command from a request by removing the message metadata. */
function extractCommand({
  replyTo: _to,
  request: _id,
  clock: _now,
  ...command
}: CommandRequest): Command {
  const { from: _from, ...fields } = command as Command & { readonly from?: string };
  return fields as Command;
}

export function committed({ db, changed, offset }: Server): readonly Fact[] {
  return changed.map((key) => {
    const value = db[key]?.value ?? null;
    return { fact: 'committed', store: 'Redis', key, version: offset, value };
  });
}

export function sendReply({ reply }: Server): ReplyEffect {
  return toReply(reply);
}

function toReply(reply: Reply): ReplyEffect {
  return { type: 'reply', payload: isError(reply) ? reply : { value: reply } };
}

export function isReplica({ master }: Server): boolean {
  return master !== '';
}

export function rejectWrite(): ReplyEffect {
  return toReply(READONLY);
}

/**
 * Sends a write to the replicas. Replication is asynchronous, so the write is lost if the master
 * crashes before it arrives.
 */
export function propagate(server: Server, input: CommandRequest): readonly Outgoing[] {
  const { copies, offset } = server;
  if (copies.length === 0) return [];
  const time = hasExpiringKey(server) ? { at: input.clock } : {};
  const payload = { offset, command: extractCommand(input), ...time };
  return copies.map((replica) => ({
    to: address(replica, 'redis'),
    type: 'propagate',
    payload,
  }));
}

// Expiry. A replica only hides an expired key, and deletes it on its master's command.

export function hasExpiryChanged({ db, due, master }: Server): boolean {
  return master === '' && nextExpiry(db) !== due;
}

export function hasExpiringKey({ db }: Server): boolean {
  return nextExpiry(db) !== 0;
}

export function recordNextExpiry({ db }: Server): Partial<Server> {
  return { due: nextExpiry(db) };
}

export function expiry(): KeyedTimer {
  return { name: 'expiry', key: '' };
}

export function timeUntilExpiry({ due, now }: Pick<Server, 'due' | 'now'>): Range {
  const remaining = Math.max(0, due - now);
  return { low: remaining, high: remaining };
}

export function expire(server: Server): Partial<Server> {
  const { db, keys } = removeExpired(server.db);
  return { db, now: server.due, offset: server.offset + keys.length };
}

export function expiryFacts({ db, offset }: Server): readonly Fact[] {
  return removeExpired(db).keys.map((key, index) => {
    return { fact: 'committed', store: 'Redis', key, version: offset + index + 1, value: null };
  });
}

export function propagateExpired({ db, copies, offset }: Server): readonly Outgoing[] {
  return removeExpired(db).keys.flatMap((key, index) => {
    const payload = { offset: offset + index + 1, command: { type: 'DEL', key } };
    return copies.map((replica) => ({
      to: address(replica, 'redis'),
      type: 'propagate',
      payload,
    }));
  });
}

// WAIT.

function countReplicasAt({ acknowledged, copies }: Server, offset: number): number {
  return copies.filter((replica) => (acknowledged[replica] ?? 0) >= offset).length;
}

/**
 * Records the offset at a client's latest command (`woff` in Redis). The client's `WAIT` covers the
 * writes up to that offset.
 */
export function recordClientOffset(server: Server, { replyTo }: CommandRequest): Partial<Server> {
  const { clientOffsets, offset } = server;
  if (!clientOffsets) return {};
  return { clientOffsets: { ...clientOffsets, [parseAddress(replyTo).node]: offset } };
}

function awaitedOffset({ clientOffsets }: Server, { replyTo }: WaitCommand): number {
  return clientOffsets?.[parseAddress(replyTo).node] ?? 0;
}

/**
 * Handles a broken connection. A replica is marked offline, so `WAIT` does not count it. A client's
 * offset is reset, because its next connection starts with no writes.
 */
export function forgetConnection(server: Server, { peer }: LinkChange): Partial<Server> {
  const { clientOffsets, acknowledged, copies } = server;
  if (copies.includes(peer)) return { acknowledged: { ...acknowledged, [peer]: OFFLINE } };
  return clientOffsets ? { clientOffsets: { ...clientOffsets, [peer]: 0 } } : {};
}

export function markOnline({ acknowledged }: Server, { peer }: LinkChange): Partial<Server> {
  return { acknowledged: { ...acknowledged, [peer]: 0 } };
}

export function rejectWait(): ReplyEffect {
  return toReply({ error: 'ERR WAIT cannot be used with replica instances.' });
}

export function hasEnoughReplicas(server: Server, input: WaitCommand): boolean {
  return countReplicasAt(server, awaitedOffset(server, input)) >= input.replicas;
}

export function replyWithReplicaCount(server: Server, input: WaitCommand): ReplyEffect {
  return toReply(countReplicasAt(server, awaitedOffset(server, input)));
}

export function queueWait(server: Server, input: WaitCommand): Partial<Server> {
  const { replicas, timeout, replyTo, request } = input;
  const waiting = { replicas, timeout, replyTo, request, offset: awaitedOffset(server, input) };
  return { waiting: [...server.waiting, waiting] };
}

export function hasTimeout(_server: Server, { timeout }: WaitCommand): boolean {
  return timeout > 0;
}

export function waitTimer(_server: Server, { request }: WaitCommand): KeyedTimer {
  return { name: 'waited', key: request };
}

export function getWaitTimeout({ waiting }: Pick<Server, 'waiting'>): Range {
  const micros = (waiting.at(-1)?.timeout ?? 0) * 1000;
  return { low: micros, high: micros };
}

export function requestOffsets({ copies }: Server): readonly Outgoing[] {
  return copies.map((replica) => ({
    to: address(replica, 'redis'),
    type: 'REPLCONF GETACK',
  }));
}

export function replyWithOffset({ offset }: Server): ReplyEffect {
  return { type: 'REPLCONF ACK', payload: { offset } };
}

export function recordOffset(server: Server, { from, offset }: ReplicaAck): Partial<Server> {
  return { acknowledged: { ...server.acknowledged, [from]: offset } };
}

function isSatisfied(server: Server): (wait: PendingWait) => boolean {
  return ({ offset, replicas }) => countReplicasAt(server, offset) >= replicas;
}

export function replyToSatisfied(server: Server): readonly ReplyEffect[] {
  return server.waiting.filter(isSatisfied(server)).map((wait) => replyToWait(server, wait));
}

export function removeSatisfied(server: Server): Partial<Server> {
  return { waiting: server.waiting.filter((wait) => !isSatisfied(server)(wait)) };
}

export function replyToTimedOut(server: Server, { key }: TimerEvent): readonly ReplyEffect[] {
  return server.waiting.filter(isFor(key)).map((wait) => replyToWait(server, wait));
}

export function removeTimedOut({ waiting }: Server, { key }: TimerEvent): Partial<Server> {
  return { waiting: waiting.filter((wait) => !isFor(key)(wait)) };
}

function isFor(key: string) {
  return ({ request }: PendingWait): boolean => request === key;
}

function replyToWait(server: Server, { replyTo: to, request, offset }: PendingWait): ReplyEffect {
  return { ...toReply(countReplicasAt(server, offset)), to, request };
}

// Failover. A replica that loses its master promotes itself with the data that it has.

export function isMaster({ master }: Server, { peer }: LinkChange): boolean {
  return master !== '' && peer === master;
}

export function isOwnReplica({ copies }: Server, { peer }: LinkChange): boolean {
  return copies.includes(peer);
}

/** Sends a full resynchronisation, because the replica may have missed writes. */
export function resync({ db, offset }: Server, { peer }: LinkChange): readonly Outgoing[] {
  return [{ to: address(peer, 'redis'), type: 'FULLRESYNC', payload: { db, offset } }];
}

export function loadSnapshot(_server: Server, { db, offset }: FullResync): Partial<Server> {
  return { db, offset };
}

export function takeOver(_server: Server, { clock }: FailoverEvent): Partial<Server> {
  return { master: '', now: clock };
}

/** Makes a returning master a replica of the server that replaced it. */
export function demoteOldMaster({ db, offset }: Server, { from }: FullResync): Outgoing {
  return { to: address(from, 'redis'), type: 'REPLICAOF', payload: { db, offset } };
}

export function addReplica(_server: Server, { from }: FullResync): Partial<Server> {
  return { copies: [from] };
}

export function becomeReplica(_server: Server, { db, offset, from }: FullResync): Partial<Server> {
  return { db, offset, master: from, copies: [] };
}

export function describeTakeover({ self, offset }: Server): string {
  return `${self} is the master from now on, with ${offset} writes`;
}
