/**
 * Sending calls: `send`, `scatter`, `broadcast`, their non-blocking *i* forms, and `reply`.
 * Defines the messages that they create and the values that they return.
 *
 *     isend        its session's id                 send        the same, and then `receive_by_id`
 *     iscatter     an id per peer                   scatter     on what the other form returns
 *     ibroadcast   one id, once per listed peer     broadcast
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Begin, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { sendTo } from '../../../shared/zeromq/index.ts';
import { afterReply, replyTo, type Message, type Reply, type SessionType } from './messages.ts';
import { isListed, getPeers, senderTo, type Call, type Proxy } from './proxy.ts';

interface CallSource {
  readonly from: string;
}

/** A message as the program writes it. The proxy adds the sender and the IDs. */
export type Draft = {
  readonly tag: string;
  readonly destination: NodeId;
  readonly payload?: Json;
  readonly session_type?: SessionType;
};

/** Timeouts are in microseconds here, and in milliseconds in MARO. */
export interface SendCall extends CallSource {
  readonly type: 'send' | 'isend';
  readonly message: Draft;
  readonly timeout?: Micros;
}

export interface ScatterCall extends CallSource {
  readonly type: 'scatter' | 'iscatter';
  readonly tag: string;
  readonly session_type?: SessionType;
  readonly destination_payload_list: readonly (readonly [NodeId, Json])[];
  readonly timeout?: Micros;
}

export interface BroadcastCall extends CallSource {
  readonly type: 'broadcast' | 'ibroadcast';
  /** Ignored in v0.1, which broadcasts to all peers. */
  readonly component_type: string;
  readonly tag: string;
  readonly session_type?: SessionType;
  readonly payload?: Json;
  readonly timeout?: Micros;
}

export interface ReplyCall extends CallSource, Reply {
  readonly type: 'reply';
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

/** @returns the messages, each in a new session, and the updated counters */
function createMessages(proxy: Proxy, drafts: readonly Draft[]) {
  const { self } = proxy;
  const outbox = drafts.map((draft, index): Message => {
    const { tag, destination, payload = {}, session_type = 'task' } = draft;
    return {
      tag,
      source: self,
      destination,
      payload,
      session_id: `${self}#${proxy.sessions + index + 1}.${destination}`,
      message_id: `${self}-${proxy.messages + index + 1}`,
      session_type,
      session_stage: `${session_type}_request`,
    };
  });
  const { length } = outbox;
  return { outbox, sessions: proxy.sessions + length, messages: proxy.messages + length };
}

export function beginSend(proxy: Proxy, { type, from, message, timeout = 0 }: SendCall) {
  const { outbox, ...counts } = createMessages(proxy, [message]);
  return { ...counts, call: newCall(type, from, { outbox, waits: type === 'send', timeout }) };
}

export function beginScatter(proxy: Proxy, request: ScatterCall): Partial<Proxy> {
  const { type, from, tag, session_type = 'task', destination_payload_list, timeout = 0 } = request;
  const drafts = destination_payload_list.map(([destination, payload]) => {
    return { tag, session_type, destination, payload };
  });
  const { outbox, ...counts } = createMessages(proxy, drafts);
  return { ...counts, call: newCall(type, from, { outbox, waits: type === 'scatter', timeout }) };
}

export function beginBroadcast(proxy: Proxy, request: BroadcastCall): Partial<Proxy> {
  const { type, from, component_type, timeout = 0, ...draft } = request;
  const isV01 = proxy.options.version === 'v0.1';
  const destination = isV01 ? '*' : component_type;
  const { outbox, ...counts } = createMessages(proxy, [{ ...draft, destination }]);
  const call = { outbox, topic: isV01 ? '' : component_type, waits: type === 'broadcast', timeout };
  return { ...counts, call: newCall(type, from, call) };
}

/** True if the proxy lists no peers of this type, which is an error since v0.2. */
export function isUnknownType(proxy: Proxy, { component_type }: BroadcastCall): boolean {
  return proxy.options.version !== 'v0.1' && !Object.hasOwn(proxy.peers, component_type);
}

/** The fields that the sender adds to a reply. */
function signature(proxy: Proxy) {
  const { options, self, messages } = proxy;
  return { version: options.version, self, message_id: `${self}-${messages + 1}` };
}

export function beginReply(proxy: Proxy, { from, message, ...options }: ReplyCall): Partial<Proxy> {
  const sent = replyTo(message, options, signature(proxy));
  const after = afterReply(message, sent, proxy.options.version);
  const call = newCall('reply', from, { outbox: [sent], message: after });
  return { messages: proxy.messages + 1, call };
}

/** v0.1 reads the session type of every message, and fails on a plain `Message`. */
export function hasNoSession({ options }: Proxy, { message }: ReplyCall): boolean {
  return options.version === 'v0.1' && message.session_type === undefined;
}

/** True if this proxy opened the session. */
export function isOwnSession({ self }: Proxy, session: string): boolean {
  return session.startsWith(`${self}#`);
}

// Returns the next message in the outbox. Messages are sent one at a time.

export function nextOutgoing({ call }: Proxy): Message | null {
  return call?.outbox[call.sent] ?? null;
}

export function hasSentAll(proxy: Proxy): boolean {
  return nextOutgoing(proxy) === null;
}

/** True if all messages are sent and the call waits for replies. */
export function shouldWait(proxy: Proxy): boolean {
  return hasSentAll(proxy) && proxy.call?.waits === true;
}

export function isBroadcast({ call }: Proxy): boolean {
  return (call?.topic ?? null) !== null;
}

/**
 * True if there is no socket for the destination. Either the name is wrong, or the destination
 * knows this proxy but is missing from this proxy's peer list.
 */
export function isUnknownPeer(proxy: Proxy): boolean {
  const to = nextOutgoing(proxy)?.destination ?? '';
  return !isListed(proxy, to);
}

/** v0.1 raises an exception where later versions exit. */
export function raisesForUnknownPeer(proxy: Proxy): boolean {
  return proxy.options.version === 'v0.1' && isUnknownPeer(proxy);
}

export function sendToSocket(proxy: Proxy): PartCall {
  const message = nextOutgoing(proxy);
  const part = isBroadcast(proxy) ? 'broadcast_sender' : senderTo(message?.destination ?? '');
  return sendTo(part, {
    as: message?.tag ?? '',
    body: message,
    envelope: isBroadcast(proxy) ? [proxy.call?.topic ?? ''] : [],
    about: message?.session_id ?? '',
  });
}

export function countSent({ call }: Proxy): Partial<Proxy> {
  return call ? { call: { ...call, sent: call.sent + 1 } } : {};
}

/** Returns the session IDs of the sent messages. A broadcast's ID appears once per listed peer. */
export function getSessionIds(proxy: Proxy): readonly string[] {
  const { call, peers } = proxy;
  if (!call || call.name === 'receive_by_id') return call?.ids ?? [];
  const sent = call.outbox.slice(0, call.sent).map(({ session_id }) => session_id);
  if (call.topic === null) return sent;
  const { length } = call.topic === '' ? getPeers(proxy) : (peers[call.topic] ?? []);
  return Array.from({ length }, () => sent[0] ?? '');
}

// Describes a blocking call as an operation.

export function toOperation(proxy: Proxy): Begin {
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
