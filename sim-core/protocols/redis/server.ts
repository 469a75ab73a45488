/** Redis server rules, for masters and replicas. */
import { address, parseAddress, type NodeId } from '../../base/names.ts';
import type { Range } from '../../base/integers.ts';
import type { Micros } from '../../base/time.ts';
import type { KeyedTimer, Outgoing, ReplyEffect } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { PartInput } from '../../kernel/part.ts';
import { isError, type Command, type Reply } from './commands.ts';
import {
  carryOut,
  expired,
  nextExpiry,
  READONLY,
  replyAsReplica,
  type Database,
  type Scripts,
} from './database.ts';
import type {
  Acknowledged,
  Asked,
  LinkChange,
  Propagated,
  TimerOver,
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
  readonly acknowledged: { readonly [copy: string]: number };
  /** The offset that `WAIT` waits for, by client node. Present only with replication. */
  readonly clientOffsets?: { readonly [client: NodeId]: number };
  /** Pending `WAIT` calls. */
  readonly waiting: readonly Waiting[];
};

/** Below every offset, so `WAIT` never counts a disconnected replica. */
const OFFLINE = -1;

type Waiting = Pick<WaitCommand, 'replicas' | 'timeout' | 'replyTo' | 'request'> & {
  readonly offset: number;
};

export interface FullResync extends Pick<Server, 'db' | 'offset'> {
  readonly type: 'FULLRESYNC' | 'REPLICAOF';
  readonly from: NodeId;
}

/** A replica's failover timer has fired. */
export interface FailOver {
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
export function serving(scripts: Scripts) {
  return {
    carryOut: (server: Server, asked: Asked): Partial<Server> => {
      const { db, reply, keys } = carryOut(server.db, commandIn(asked), asked.clock, scripts);
      const offset = server.offset + 1;
      return { db, reply, changed: keys ?? [], now: asked.clock, offset };
    },
    look: (server: Server, asked: Asked): ReplyEffect =>
      answer(carryOut(server.db, commandIn(asked), asked.clock, scripts).reply),
    answerAsReplica: (server: Server, asked: Asked): ReplyEffect =>
      answer(replyAsReplica(server.db, commandIn(asked), asked.clock, scripts)),
    copy: (server: Server, { command, offset, clock, at = clock }: Propagated): Partial<Server> => {
      const { db } = carryOut(server.db, command, at, scripts);
      return { db, offset, now: clock };
    },
  };
}

/** Extracts the command from a request by removing the message metadata. */
function commandIn({ replyTo: _to, request: _id, clock: _now, ...command }: Asked): Command {
  const { from: _from, ...own } = command as Command & { readonly from?: string };
  return own as Command;
}

export function committed({ db, changed, offset }: Server): readonly Fact[] {
  return changed.map((key) => {
    const value = db[key]?.value ?? null;
    return { fact: 'committed', store: 'Redis', key, version: offset, value };
  });
}

export function tellReply({ reply }: Server): ReplyEffect {
  return answer(reply);
}

function answer(reply: Reply): ReplyEffect {
  return { type: 'reply', payload: isError(reply) ? reply : { value: reply } };
}

export function isCopy({ master }: Server): boolean {
  return master !== '';
}

export function refuseWrite(): ReplyEffect {
  return answer(READONLY);
}

/** Replication is asynchronous, so a write is lost if the master crashes now. */
export function propagate(server: Server, asked: Asked): readonly Outgoing[] {
  const { copies, offset } = server;
  if (copies.length === 0) return [];
  const time = isAnyDue(server) ? { at: asked.clock } : {};
  const payload = { offset, command: commandIn(asked), ...time };
  return copies.map((copy) => ({ to: address(copy, 'redis'), type: 'propagate', payload }));
}

// Expiry. A replica only hides an expired key, and deletes it on its master's command.

export function hasOtherDue({ db, due, master }: Server): boolean {
  return master === '' && nextExpiry(db) !== due;
}

export function isAnyDue({ db }: Server): boolean {
  return nextExpiry(db) > 0;
}

export function noteDue({ db }: Server): Partial<Server> {
  return { due: nextExpiry(db) };
}

export function expiry(): KeyedTimer {
  return { name: 'expiry', key: '' };
}

export function untilDue({ due, now }: Pick<Server, 'due' | 'now'>): Range {
  const left = Math.max(0, due - now);
  return { low: left, high: left };
}

export function expire(server: Server): Partial<Server> {
  const { db, keys } = expired(server.db);
  return { db, now: server.due, offset: server.offset + keys.length };
}

export function toldExpired({ db, offset }: Server): readonly Fact[] {
  return expired(db).keys.map((key, place) => {
    return { fact: 'committed', store: 'Redis', key, version: offset + place + 1, value: null };
  });
}

export function propagateExpired({ db, copies, offset }: Server): readonly Outgoing[] {
  return expired(db).keys.flatMap((key, place) => {
    const payload = { offset: offset + place + 1, command: { type: 'DEL', key } };
    return copies.map((copy) => ({ to: address(copy, 'redis'), type: 'propagate', payload }));
  });
}

// WAIT.

function haveAll({ acknowledged, copies }: Server, offset: number): number {
  return copies.filter((copy) => (acknowledged[copy] ?? 0) >= offset).length;
}

/** `WAIT` covers the writes up to the client's last command (`woff` in Redis). */
export function recordClientOffset(server: Server, { replyTo }: Asked): Partial<Server> {
  const { clientOffsets, offset } = server;
  if (!clientOffsets) return {};
  return { clientOffsets: { ...clientOffsets, [parseAddress(replyTo).node]: offset } };
}

function awaitedOffset({ clientOffsets }: Server, { replyTo }: WaitCommand): number {
  return clientOffsets?.[parseAddress(replyTo).node] ?? 0;
}

/** A client's next connection has no writes, and a disconnected replica is not counted. */
export function forgetConnection(server: Server, { peer }: LinkChange): Partial<Server> {
  const { clientOffsets, acknowledged, copies } = server;
  if (copies.includes(peer)) return { acknowledged: { ...acknowledged, [peer]: OFFLINE } };
  return clientOffsets ? { clientOffsets: { ...clientOffsets, [peer]: 0 } } : {};
}

export function markOnline({ acknowledged }: Server, { peer }: LinkChange): Partial<Server> {
  return { acknowledged: { ...acknowledged, [peer]: 0 } };
}

export function refuseWait(): ReplyEffect {
  return answer({ error: 'ERR WAIT cannot be used with replica instances.' });
}

export function isEnough(server: Server, asked: WaitCommand): boolean {
  return haveAll(server, awaitedOffset(server, asked)) >= asked.replicas;
}

export function tellHowMany(server: Server, asked: WaitCommand): ReplyEffect {
  return answer(haveAll(server, awaitedOffset(server, asked)));
}

export function park(server: Server, asked: WaitCommand): Partial<Server> {
  const { replicas, timeout, replyTo, request } = asked;
  const waiting = { replicas, timeout, replyTo, request, offset: awaitedOffset(server, asked) };
  return { waiting: [...server.waiting, waiting] };
}

export function isTimed(_server: Server, { timeout }: WaitCommand): boolean {
  return timeout > 0;
}

export function patience(_server: Server, { request }: WaitCommand): KeyedTimer {
  return { name: 'waited', key: request };
}

export function patienceOf({ waiting }: Pick<Server, 'waiting'>): Range {
  const micros = (waiting.at(-1)?.timeout ?? 0) * 1000;
  return { low: micros, high: micros };
}

export function askHowFar({ copies }: Server): readonly Outgoing[] {
  return copies.map((copy) => ({ to: address(copy, 'redis'), type: 'REPLCONF GETACK' }));
}

export function sayHowFar({ offset }: Server): ReplyEffect {
  return { type: 'REPLCONF ACK', payload: { offset } };
}

export function noteHowFar(server: Server, { from, offset }: Acknowledged): Partial<Server> {
  return { acknowledged: { ...server.acknowledged, [from]: offset } };
}

function isServed(server: Server): (one: Waiting) => boolean {
  return ({ offset, replicas }) => haveAll(server, offset) >= replicas;
}

export function answerServed(server: Server): readonly ReplyEffect[] {
  return server.waiting.filter(isServed(server)).map((one) => answerTo(server, one));
}

export function forgetServed(server: Server): Partial<Server> {
  return { waiting: server.waiting.filter((one) => !isServed(server)(one)) };
}

export function answerLate(server: Server, { key }: TimerOver): readonly ReplyEffect[] {
  return server.waiting.filter(isFor(key)).map((one) => answerTo(server, one));
}

export function forgetLate({ waiting }: Server, { key }: TimerOver): Partial<Server> {
  return { waiting: waiting.filter((one) => !isFor(key)(one)) };
}

function isFor(key: string) {
  return ({ request }: Waiting): boolean => request === key;
}

function answerTo(server: Server, { replyTo: to, request, offset }: Waiting): ReplyEffect {
  return { ...answer(haveAll(server, offset)), to, request };
}

// Failover. A replica that loses its master promotes itself with the data that it has.

export function isMaster({ master }: Server, { peer }: LinkChange): boolean {
  return master !== '' && peer === master;
}

export function isOwnCopy({ copies }: Server, { peer }: LinkChange): boolean {
  return copies.includes(peer);
}

/** Sends a full resynchronisation, because the replica may have missed writes. */
export function resync({ db, offset }: Server, { peer }: LinkChange): readonly Outgoing[] {
  return [{ to: address(peer, 'redis'), type: 'FULLRESYNC', payload: { db, offset } }];
}

export function takeAll(_server: Server, { db, offset }: FullResync): Partial<Server> {
  return { db, offset };
}

export function takeOver(_server: Server, { clock }: FailOver): Partial<Server> {
  return { master: '', now: clock };
}

/** Makes a returning master a replica of the server that replaced it. */
export function depose({ db, offset }: Server, { from }: FullResync): Outgoing {
  return { to: address(from, 'redis'), type: 'REPLICAOF', payload: { db, offset } };
}

export function adopt(_server: Server, { from }: FullResync): Partial<Server> {
  return { copies: [from] };
}

export function follow(_server: Server, { db, offset, from }: FullResync): Partial<Server> {
  return { db, offset, master: from, copies: [] };
}

export function tellTakeOver({ self, offset }: Server): string {
  return `${self} is the master from now on, with ${offset} writes`;
}
