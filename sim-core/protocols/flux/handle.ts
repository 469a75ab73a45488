/** State and rules of a client handle. It matches responses to pending requests by matchtag. */
import { assert } from '../../base/assert.ts';
import { address, type NodeId } from '../../base/names.ts';
import type { Json } from '../../base/json.ts';
import type { Begin, End, Outgoing, PartCall, Payload, ReplyEffect } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import type { Invocation } from './asking.ts';
import {
  answeredBy,
  ERRNO,
  errorName,
  has,
  payloadOf,
  responseType,
  READY,
  serviceOf,
  type Header,
  type Msg,
  type Rpc,
  type Wire,
} from './messages.ts';
import { headerOf, rankName } from './rules.ts';

export type Handle = {
  readonly self: NodeId;
  /** Rank of the client's broker. */
  readonly rank: number;
  /**
   * Number of the last request, which is also its matchtag. Numbers start at 1, and at 1001 after a
   * restart, so that responses from before the restart do not match.
   */
  readonly sent: number;
  /** The blocking call in progress. */
  readonly invocation: (Invocation & { readonly matchtag: number }) | null;
  /** Pending asynchronous requests, by the names that the program gave them. */
  readonly futures: { readonly [name: string]: Future };
  /** Requests queued during a reconnect. Default: none. */
  readonly held?: readonly Held[];
};

type Held = { readonly type: string; readonly payload: Payload };

type Future = {
  readonly matchtag: number;
  readonly topic: string;
  readonly nodeid?: number | 'upstream';
};

export interface Invoke {
  readonly type: 'invoke';
  readonly invocation: Invocation;
}

export interface Start {
  readonly type: 'start';
  readonly future: string;
  readonly rpc: Rpc;
}

export interface CancelFuture {
  readonly type: 'cancel';
  readonly future: string;
}

export interface Respond {
  readonly type: 'respond';
  readonly msg: Msg;
  readonly errnum: number;
  readonly payload: Payload;
}

/** Input that notifies a program that its broker connection has broken. */
export const COMMS_ERROR = 'comms_error';

/** Input that a program receives when an operation ends. */
export interface HandleResult {
  readonly type: 'result';
  readonly operation: string;
  readonly key: string;
  readonly outcome: 'ok' | 'fail' | 'info';
  /** An error name such as `ENOENT`, or null. */
  readonly error: string | null;
  readonly value: Json;
}

/** `flux_open` */
export function opened({ self, opened: { rank }, lives = 0 }: PartInput): Handle {
  const { node } = self;
  return { self: node, rank: Number(rank), sent: 1000 * lives, invocation: null, futures: {} };
}

export function isReborn({ sent }: Handle): boolean {
  return sent > 0;
}

// Operations.

export function takeUp({ sent }: Handle, { invocation }: Invoke): Partial<Handle> {
  const matchtag = sent + 1;
  return { sent: matchtag, invocation: { ...invocation, matchtag } };
}

export function operation(handle: Handle, { invocation }: Invoke): Begin {
  const { operation, key, args = {} } = invocation;
  return { operation, key, args, request: requestId(handle, handle.sent) };
}

export function ask(handle: Handle, { invocation }: Invoke): Outgoing {
  return requestFor(handle, invocation, handle.sent);
}

/** Requests are numbered per client. `A#3` is A's third request. */
function requestId({ self }: Handle, matchtag: number): string {
  return `${self}#${matchtag}`;
}

function requestFor(handle: Handle, rpc: Rpc, matchtag: number): Outgoing {
  const { topic, payload = {} } = rpc;
  return {
    to: address(rankName(handle.rank), 'broker'),
    type: topic,
    payload: { ...payload, msg: headerOf(rpc, matchtag, handle.rank) },
    ...(matchtag === 0 ? {} : { request: requestId(handle, matchtag) }),
  };
}

export function isAwaited({ invocation }: Handle, { type, msg }: Wire): boolean {
  return answeredBy(type) !== null && invocation !== null && msg?.matchtag === invocation.matchtag;
}

export function ended({ invocation }: Handle, answer: Wire): End {
  const errnum = answer.msg?.errnum ?? 0;
  if (errnum === 0) return { outcome: 'ok', value: valueIn(invocation, payloadOf(answer)) };
  return { outcome: outcomeOf(errnum), error: errorName(errnum) };
}

/**
 * Classifies an error. After some errors the outcome is unknown, because only the response may have
 * been lost.
 */
function outcomeOf(errnum: number): 'fail' | 'info' {
  const unknown: readonly number[] = [
    ERRNO.EHOSTUNREACH,
    ERRNO.ECONNRESET,
    ERRNO.ETIMEDOUT,
    ERRNO.ECANCELED,
  ];
  return unknown.includes(errnum) ? 'info' : 'fail';
}

function valueIn(invocation: Invocation | null, payload: Payload): Json {
  const path = invocation?.returns;
  if (path === undefined) return Object.keys(payload).length === 0 ? null : payload;
  return path.split('.').reduce(fieldIn, payload as Json);
}

function fieldIn(value: Json, field: string): Json {
  if (typeof value !== 'object' || value === null) return null;
  return (value as Payload)[field] ?? null;
}

export function result(handle: Handle, answer: Wire): PartCall {
  const { outcome, error = null, value = null } = ended(handle, answer);
  const { operation = '', key = '' } = handle.invocation ?? {};
  const payload = { operation, key, outcome, error, value };
  return { part: 'program', type: 'result', payload };
}

export function putDown(): Partial<Handle> {
  return { invocation: null };
}

// Futures.

/** Registers a future, unless it expects no response. */
export function keep({ sent, futures }: Handle, { future, rpc }: Start): Partial<Handle> {
  if (isUnanswered(rpc)) return {};
  assert(!Object.hasOwn(futures, future), `the future name ${future} is not in use`);
  const { topic, nodeid } = rpc;
  const kept = { matchtag: sent + 1, topic, ...(nodeid === undefined ? {} : { nodeid }) };
  return { sent: sent + 1, futures: { ...futures, [future]: kept } };
}

export function askOn(handle: Handle, { rpc }: Start): Outgoing {
  return requestFor(handle, rpc, isUnanswered(rpc) ? 0 : handle.sent);
}

function isUnanswered({ flags = [] }: Rpc): boolean {
  return has('noresponse', { flags });
}

export function cancelFuture(handle: Handle, { future }: CancelFuture): Outgoing[] {
  const open = handle.futures[future];
  if (!open) return [];
  const { matchtag, topic, nodeid } = open;
  const rpc: Rpc = {
    topic: `${serviceOf(topic)}.cancel`,
    ...(nodeid === undefined ? {} : { nodeid }),
    flags: ['noresponse'],
    payload: { matchtag },
  };
  return [requestFor(handle, rpc, 0)];
}

export function isOfFuture(handle: Handle, answer: Wire): boolean {
  return answeredBy(answer.type) !== null && futureOf(handle, answer) !== null;
}

function futureOf({ futures }: Handle, { msg }: Wire): string | null {
  const found = Object.entries(futures).find(([, { matchtag }]) => matchtag === msg?.matchtag);
  return found?.[0] ?? null;
}

export function tell(handle: Handle, answer: Wire): PartCall {
  return responseTo(futureOf(handle, answer) ?? '', {
    topic: answeredBy(answer.type) ?? '',
    matchtag: answer.msg?.matchtag ?? 0,
    errnum: answer.msg?.errnum ?? 0,
    payload: payloadOf(answer),
  });
}

function responseTo(future: string, response: Payload): PartCall {
  return { part: 'program', type: 'response', payload: { future, ...response } };
}

/** Removes a completed future. A stream continues until an error response. */
export function drop(handle: Handle, answer: Wire): Partial<Handle> {
  if (has('streaming', answer.msg ?? {}) && answer.msg?.errnum === undefined) return {};
  const { [futureOf(handle, answer) ?? '']: _done, ...futures } = handle.futures;
  return { futures };
}

// Events.

export function isEvent(_handle: Handle, { msg }: Wire): boolean {
  return msg === undefined;
}

export function pass(_handle: Handle, event: Wire): PartCall {
  return { part: 'program', type: event.type, payload: payloadOf(event) };
}

// Requests for a service that this client registered.

export function isRequest(_handle: Handle, { type, msg }: Wire): boolean {
  return msg !== undefined && answeredBy(type) === null;
}

export function serve(_handle: Handle, input: Wire): PartCall {
  const { type: topic, msg: header, request = '' } = input;
  const msg = { ...header, topic, request };
  return { part: 'program', type: topic, payload: { ...payloadOf(input), msg } };
}

export function answer({ rank }: Handle, { msg, errnum, payload }: Respond): ReplyEffect {
  const { topic, request, ...header } = msg;
  return {
    to: address(rankName(rank), 'broker'),
    type: responseType(topic),
    payload: { ...payload, msg: errnum === 0 ? header : { ...header, errnum } },
    request,
  };
}

// Timeouts and lost connections.

export function timedOut(): End {
  return { outcome: 'info', error: 'ETIMEDOUT' };
}

export function timeoutResult({ invocation }: Handle): PartCall {
  return resultOf(invocation, 'info', 'ETIMEDOUT');
}

export function cutOff(): End {
  return { outcome: 'info', error: 'ECONNRESET' };
}

/** Invokes the program's error callback (`flux_comms_error_set`). */
export function commsError(): PartCall {
  return { part: 'program', type: COMMS_ERROR };
}

/** Fails all futures in the order in which they were started. */
export function failFutures({ futures }: Handle): PartCall[] {
  const inOrder = Object.entries(futures).sort(([, a], [, b]) => a.matchtag - b.matchtag);
  return inOrder.map(([future, { matchtag, topic }]) =>
    responseTo(future, { topic, matchtag, errnum: ERRNO.ECONNRESET, payload: {} }),
  );
}

export function dropAll(): Partial<Handle> {
  return { futures: {} };
}

/** An unsent request definitely had no effect. */
export function unsent(): End {
  return { outcome: 'fail', error: 'ECONNRESET' };
}

export function unsentResult({ invocation }: Handle): PartCall {
  return resultOf(invocation, 'fail', 'ECONNRESET');
}

export function unsentFuture(_handle: Handle, { future, rpc }: Start): PartCall[] {
  if (isUnanswered(rpc)) return [];
  const { topic } = rpc;
  return [responseTo(future, { topic, matchtag: 0, errnum: ERRNO.ECONNRESET, payload: {} })];
}

// Reconnecting.

/** `try_reconnect` in `shell.c`. If the broker is down, this is sent again when it is back up. */
export function askReady({ rank }: Handle): Outgoing {
  const msg: Header = { matchtag: 0, route: [] };
  return { to: address(rankName(rank), 'broker'), type: READY, payload: { msg } };
}

export function hold({ held = [] }: Handle, input: Invoke | Start): Partial<Handle> {
  const { type, from: _program, ...payload } = input as unknown as { type: string } & Payload;
  return { held: [...held, { type, payload }] };
}

export function takeHeld({ held = [] }: Handle): PartCall[] {
  return held.map((one) => ({ part: 'flux', ...one }));
}

export function letGo(): Partial<Handle> {
  return { held: [] };
}

function resultOf(
  invocation: Invocation | null,
  outcome: HandleResult['outcome'],
  error: string,
): PartCall {
  const { operation = '', key = '' } = invocation ?? {};
  const payload = { operation, key, outcome, error, value: null };
  return { part: 'program', type: 'result', payload };
}
