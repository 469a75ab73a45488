/**
 * The calls that send (`send`, `scatter`, `broadcast`, their forms with an *i*, `reply` and
 * `forward`): which messages they make, and what they return.
 *
 *     isend        its session's id                 send        the same, and then `receive_by_id`
 *     iscatter     an id per peer                   scatter     on what the other form returns
 *     ibroadcast   one id, once per listed peer     broadcast
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { Begin, PartCall } from '../../kernel/effects.ts';
import { sendTo } from '../zeromq/index.ts';
import {
  afterReply,
  forwarded,
  replyTo,
  type Forward,
  type Message,
  type Reply,
  type SessionType,
} from './messages.ts';
import { isListed, peersOf, senderTo, type Call, type Proxy } from './proxy.ts';

interface From {
  readonly from: string;
}

/** What its program writes; the proxy adds who sends it, and the ids. */
export type Draft = {
  readonly tag: string;
  readonly destination: NodeId;
  readonly payload?: Json;
  readonly session_type?: SessionType;
};

/** Time limits are in microseconds here, and milliseconds there. */
export interface Sending extends From {
  readonly type: 'send' | 'isend';
  readonly message: Draft;
  readonly timeout?: Micros;
}

export interface Scattering extends From {
  readonly type: 'scatter' | 'iscatter';
  readonly tag: string;
  readonly session_type?: SessionType;
  readonly destination_payload_list: readonly (readonly [NodeId, Json])[];
  readonly timeout?: Micros;
}

export interface Broadcasting extends From {
  readonly type: 'broadcast' | 'ibroadcast';
  /** v0.1 has none, and sends to all. */
  readonly component_type: string;
  readonly tag: string;
  readonly session_type?: SessionType;
  readonly payload?: Json;
  readonly timeout?: Micros;
}

export interface Replying extends From, Reply {
  readonly type: 'reply';
  readonly message: Message;
}

export interface Forwarding extends From, Forward {
  readonly type: 'forward';
  readonly message: Message;
}

const NO_CALL: Omit<Call, 'name' | 'from'> = {
  outbox: [],
  sent: 0,
  topic: null,
  ids: [],
  waits: false,
  isText: false,
  pending: [],
  replies: [],
  timeout: 0,
  message: null,
  looks: 0,
  closed: 0,
};

export function newCall(name: string, from: string, rest: Partial<Call>): Call {
  return { ...NO_CALL, name, from, ...rest };
}

/** @returns messages of a new session each, and how many there are now */
function made(proxy: Proxy, drafts: readonly Draft[]) {
  const { self } = proxy;
  const outbox = drafts.map((draft, place): Message => {
    const { tag, destination, payload = {}, session_type = 'task' } = draft;
    return {
      tag,
      source: self,
      destination,
      payload,
      session_id: `${self}#${proxy.sessions + place + 1}.${destination}`,
      message_id: `${self}-${proxy.messages + place + 1}`,
      session_type,
      session_stage: `${session_type}_request`,
    };
  });
  const { length } = outbox;
  return { outbox, sessions: proxy.sessions + length, messages: proxy.messages + length };
}

export function beginSend(proxy: Proxy, { type, from, message, timeout = 0 }: Sending) {
  const { outbox, ...counts } = made(proxy, [message]);
  return { ...counts, call: newCall(type, from, { outbox, waits: type === 'send', timeout }) };
}

export function beginScatter(proxy: Proxy, asked: Scattering): Partial<Proxy> {
  const { type, from, tag, session_type = 'task', destination_payload_list, timeout = 0 } = asked;
  const drafts = destination_payload_list.map(([destination, payload]) => {
    return { tag, session_type, destination, payload };
  });
  const { outbox, ...counts } = made(proxy, drafts);
  return { ...counts, call: newCall(type, from, { outbox, waits: type === 'scatter', timeout }) };
}

export function beginBroadcast(proxy: Proxy, asked: Broadcasting): Partial<Proxy> {
  const { type, from, component_type, timeout = 0, ...draft } = asked;
  const isOld = proxy.options.version === 'v0.1';
  const destination = isOld ? '*' : component_type;
  const { outbox, ...counts } = made(proxy, [{ ...draft, destination }]);
  const call = { outbox, topic: isOld ? '' : component_type, waits: type === 'broadcast', timeout };
  return { ...counts, call: newCall(type, from, call) };
}

/** v0.2 and later: the type has to be one that it lists. */
export function isNoType(proxy: Proxy, { component_type }: Broadcasting): boolean {
  return proxy.options.version !== 'v0.1' && !Object.hasOwn(proxy.peers, component_type);
}

/** What an answer bears of the one that answers. */
function signature(proxy: Proxy) {
  const { options, self, messages } = proxy;
  return { version: options.version, self, message_id: `${self}-${messages + 1}` };
}

export function beginReply(proxy: Proxy, { from, message, ...how }: Replying): Partial<Proxy> {
  const sent = replyTo(message, how, signature(proxy));
  const after = afterReply(message, sent, proxy.options.version);
  const call = newCall('reply', from, { outbox: [sent], message: after });
  return { messages: proxy.messages + 1, call };
}

export function beginForward(proxy: Proxy, { from, message, ...how }: Forwarding): Partial<Proxy> {
  const sent = forwarded(message, how, signature(proxy));
  const after = afterReply(message, sent, proxy.options.version);
  const call = newCall('forward', from, { outbox: [sent], message: after });
  return { messages: proxy.messages + 1, call };
}

/** v0.1 asks every message for its session's type. */
export function hasNoSession({ options }: Proxy, { message }: Replying | Forwarding): boolean {
  return options.version === 'v0.1' && message.session_type === undefined;
}

/** It was opened here, and not by a peer. */
export function isOwn({ self }: Proxy, session: string): boolean {
  return session.startsWith(`${self}#`);
}

// One message after the other.

export function firstOut({ call }: Proxy): Message | null {
  return call?.outbox[call.sent] ?? null;
}

export function hasSentAll(proxy: Proxy): boolean {
  return firstOut(proxy) === null;
}

/** All are sent, and their replies are wanted. */
export function isToWait(proxy: Proxy): boolean {
  return hasSentAll(proxy) && proxy.call?.waits === true;
}

export function isForAll({ call }: Proxy): boolean {
  return (call?.topic ?? null) !== null;
}

/**
 * There is no socket to it: the name is wrong, or one that lists this proxy is not listed by it.
 */
export function isStranger(proxy: Proxy): boolean {
  const to = firstOut(proxy)?.destination ?? '';
  return !isListed(proxy, to);
}

/** v0.1 raises an exception where later versions end the process. */
export function raisesForStranger(proxy: Proxy): boolean {
  return proxy.options.version === 'v0.1' && isStranger(proxy);
}

export function handOver(proxy: Proxy): PartCall {
  const message = firstOut(proxy);
  const part = isForAll(proxy) ? 'broadcast_sender' : senderTo(message?.destination ?? '');
  return sendTo(part, {
    as: message?.tag ?? '',
    body: message,
    envelope: isForAll(proxy) ? [proxy.call?.topic ?? ''] : [],
    about: message?.session_id ?? '',
  });
}

export function countSent({ call }: Proxy): Partial<Proxy> {
  return call ? { call: { ...call, sent: call.sent + 1 } } : {};
}

/** Of what was sent: of a broadcast its id once for each listed peer. */
export function idsOf(proxy: Proxy): readonly string[] {
  const { call, peers } = proxy;
  if (!call || call.name === 'receive_by_id') return call?.ids ?? [];
  const sent = call.outbox.slice(0, call.sent).map(({ session_id }) => session_id);
  if (call.topic === null) return sent;
  const { length } = call.topic === '' ? peersOf(proxy) : (peers[call.topic] ?? []);
  return Array.from({ length }, () => sent[0] ?? '');
}

// As an operation: calls that wait.

export function operationOf(proxy: Proxy): Begin {
  const { name = '', outbox = [], topic = null, ids = [] } = proxy.call ?? {};
  if (name === 'Proxy') {
    return { operation: name, key: '', args: {} };
  }
  const [first] = outbox;
  const to = outbox.map(({ destination }) => destination);
  const args = first ? { tag: first.tag, to } : { ids };
  const key = topic === null ? to.join(' ') : topic || '*';
  return {
    operation: name,
    key,
    args,
    request: outbox.length === 1 ? (first?.session_id ?? '') : '',
  };
}
