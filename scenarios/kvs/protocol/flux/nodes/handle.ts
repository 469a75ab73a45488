/** State and rules of a client handle. It matches responses to pending requests by matchtag. */
import { assert } from '../../../../../sim-core/base/assert.ts';
import { address, type NodeId } from '../../../../../sim-core/base/names.ts';
import type { Json } from '../../../../../sim-core/base/json.ts';
import type {
  Begin,
  End,
  Outgoing,
  PartCall,
  Payload,
  ReplyEffect,
} from '../../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../../sim-core/kernel/parts/part.ts';
import type { Invocation } from './api.ts';
import {
  getRequestTopic,
  ERRNO,
  errorName,
  hasFlag,
  getPayload,
  responseType,
  READY,
  getService,
  type Header,
  type Msg,
  type Rpc,
  type WireMessage,
} from './messages.ts';
import { createHeader, rankName } from './rules.ts';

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
  readonly held?: readonly QueuedCall[];
};

type QueuedCall = { readonly type: string; readonly payload: Payload };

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

/** Creates a handle's initial state (`flux_open`). */
export function openHandle({ self, opened: { rank }, lives = 0 }: PartInput): Handle {
  const { node } = self;
  return { self: node, rank: Number(rank), sent: 1000 * lives, invocation: null, futures: {} };
}

export function hasRestarted({ sent }: Handle): boolean {
  return sent > 0;
}

// Operations.

export function startOperation({ sent }: Handle, { invocation }: Invoke): Partial<Handle> {
  const matchtag = sent + 1;
  return { sent: matchtag, invocation: { ...invocation, matchtag } };
}

export function beginOperation(handle: Handle, { invocation }: Invoke): Begin {
  const { operation, key, args = {} } = invocation;
  return { operation, key, args, request: requestId(handle, handle.sent) };
}

export function sendRequest(handle: Handle, { invocation }: Invoke): Outgoing {
  return createRequest(handle, invocation, handle.sent);
}

/** Requests are numbered per client. `A#3` is A's third request. */
function requestId({ self }: Handle, matchtag: number): string {
  return `${self}#${matchtag}`;
}

function createRequest(handle: Handle, rpc: Rpc, matchtag: number): Outgoing {
  const { topic, payload = {} } = rpc;
  return {
    to: address(rankName(handle.rank), 'broker'),
    type: topic,
    payload: { ...payload, msg: createHeader(rpc, matchtag, handle.rank) },
    ...(matchtag === 0 ? {} : { request: requestId(handle, matchtag) }),
  };
}

export function isAwaited({ invocation }: Handle, { type, msg }: WireMessage): boolean {
  return (
    getRequestTopic(type) !== null && invocation !== null && msg?.matchtag === invocation.matchtag
  );
}

export function endOperation({ invocation }: Handle, response: WireMessage): End {
  const errnum = response.msg?.errnum ?? 0;
  if (errnum === 0)
    return { outcome: 'ok', value: extractResult(invocation, getPayload(response)) };
  return { outcome: classifyError(errnum), error: errorName(errnum) };
}

/**
 * Returns `info` if the error leaves the outcome unknown, because only the response may have been
 * lost. Returns `fail` otherwise.
 */
function classifyError(errnum: number): 'fail' | 'info' {
  const unknown: readonly number[] = [
    ERRNO.EHOSTUNREACH,
    ERRNO.ECONNRESET,
    ERRNO.ETIMEDOUT,
    ERRNO.ECANCELED,
  ];
  return unknown.includes(errnum) ? 'info' : 'fail';
}

function extractResult(invocation: Invocation | null, payload: Payload): Json {
  const path = invocation?.returns;
  if (path === undefined) return Object.keys(payload).length === 0 ? null : payload;
  return path.split('.').reduce(getField, payload as Json);
}

function getField(value: Json, field: string): Json {
  if (typeof value !== 'object' || value === null) return null;
  return (value as Payload)[field] ?? null;
}

export function reportResult(handle: Handle, response: WireMessage): PartCall {
  const { outcome, error = null, value = null } = endOperation(handle, response);
  const { operation = '', key = '' } = handle.invocation ?? {};
  const payload = { operation, key, outcome, error, value };
  return { part: 'program', type: 'result', payload };
}

export function clearOperation(): Partial<Handle> {
  return { invocation: null };
}

// Futures.

/** Registers a future, unless it expects no response. */
export function addFuture({ sent, futures }: Handle, { future, rpc }: Start): Partial<Handle> {
  if (isOneWay(rpc)) return {};
  assert(!Object.hasOwn(futures, future), `the future name ${future} is not in use`);
  const { topic, nodeid } = rpc;
  const pending = { matchtag: sent + 1, topic, ...(nodeid === undefined ? {} : { nodeid }) };
  return { sent: sent + 1, futures: { ...futures, [future]: pending } };
}

export function sendAsyncRequest(handle: Handle, { rpc }: Start): Outgoing {
  return createRequest(handle, rpc, isOneWay(rpc) ? 0 : handle.sent);
}

function isOneWay({ flags = [] }: Rpc): boolean {
  return hasFlag('noresponse', { flags });
}

export function cancelFuture(handle: Handle, { future }: CancelFuture): Outgoing[] {
  const open = handle.futures[future];
  if (!open) return [];
  const { matchtag, topic, nodeid } = open;
  const rpc: Rpc = {
    topic: `${getService(topic)}.cancel`,
    ...(nodeid === undefined ? {} : { nodeid }),
    flags: ['noresponse'],
    payload: { matchtag },
  };
  return [createRequest(handle, rpc, 0)];
}

export function isFutureResponse(handle: Handle, response: WireMessage): boolean {
  return getRequestTopic(response.type) !== null && findFuture(handle, response) !== null;
}

function findFuture({ futures }: Handle, { msg }: WireMessage): string | null {
  const found = Object.entries(futures).find(([, { matchtag }]) => matchtag === msg?.matchtag);
  return found?.[0] ?? null;
}

export function deliverResponse(handle: Handle, response: WireMessage): PartCall {
  return createResponseInput(findFuture(handle, response) ?? '', {
    topic: getRequestTopic(response.type) ?? '',
    matchtag: response.msg?.matchtag ?? 0,
    errnum: response.msg?.errnum ?? 0,
    payload: getPayload(response),
  });
}

function createResponseInput(future: string, response: Payload): PartCall {
  return { part: 'program', type: 'response', payload: { future, ...response } };
}

/** Removes a completed future. A stream continues until an error response. */
export function removeFuture(handle: Handle, response: WireMessage): Partial<Handle> {
  if (hasFlag('streaming', response.msg ?? {}) && response.msg?.errnum === undefined) return {};
  const { [findFuture(handle, response) ?? '']: _done, ...futures } = handle.futures;
  return { futures };
}

// Events.

export function isEvent(_handle: Handle, { msg }: WireMessage): boolean {
  return msg === undefined;
}

export function forwardToProgram(_handle: Handle, event: WireMessage): PartCall {
  return { part: 'program', type: event.type, payload: getPayload(event) };
}

// Requests for a service that this client registered.

export function isRequest(_handle: Handle, { type, msg }: WireMessage): boolean {
  return msg !== undefined && getRequestTopic(type) === null;
}

export function deliverRequest(_handle: Handle, input: WireMessage): PartCall {
  const { type: topic, msg: header, request = '' } = input;
  const msg = { ...header, topic, request };
  return { part: 'program', type: topic, payload: { ...getPayload(input), msg } };
}

export function response({ rank }: Handle, { msg, errnum, payload }: Respond): ReplyEffect {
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
  return createErrorResult(invocation, 'info', 'ETIMEDOUT');
}

export function connectionLost(): End {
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
    createResponseInput(future, { topic, matchtag, errnum: ERRNO.ECONNRESET, payload: {} }),
  );
}

export function clearFutures(): Partial<Handle> {
  return { futures: {} };
}

/** An unsent request definitely had no effect. */
export function unsent(): End {
  return { outcome: 'fail', error: 'ECONNRESET' };
}

export function unsentResult({ invocation }: Handle): PartCall {
  return createErrorResult(invocation, 'fail', 'ECONNRESET');
}

export function failUnsentFuture(_handle: Handle, { future, rpc }: Start): PartCall[] {
  if (isOneWay(rpc)) return [];
  const { topic } = rpc;
  return [
    createResponseInput(future, { topic, matchtag: 0, errnum: ERRNO.ECONNRESET, payload: {} }),
  ];
}

// Reconnecting.

/** A client can also have a connection to another client. */
export function isOwnBroker({ rank }: Handle, { peer }: { readonly peer: NodeId }): boolean {
  return peer === rankName(rank);
}

/**
 * Asks the broker whether it is ready (`try_reconnect` in `shell.c`). If the broker is down, the
 * request is sent again when it is back up.
 */
export function sendReadyRequest({ rank }: Handle): Outgoing {
  const msg: Header = { matchtag: 0, route: [] };
  return { to: address(rankName(rank), 'broker'), type: READY, payload: { msg } };
}

export function queueCall({ held = [] }: Handle, input: Invoke | Start): Partial<Handle> {
  const { type, from: _program, ...payload } = input as unknown as { type: string } & Payload;
  return { held: [...held, { type, payload }] };
}

export function replayQueuedCalls({ held = [] }: Handle): PartCall[] {
  return held.map((queuedCall) => ({ part: 'flux', ...queuedCall }));
}

export function clearQueue(): Partial<Handle> {
  return { held: [] };
}

function createErrorResult(
  invocation: Invocation | null,
  outcome: HandleResult['outcome'],
  error: string,
): PartCall {
  const { operation = '', key = '' } = invocation ?? {};
  const payload = { operation, key, outcome, error, value: null };
  return { part: 'program', type: 'result', payload };
}
