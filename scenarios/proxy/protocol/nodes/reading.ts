/**
 * Receiving calls. `receive` takes the next message. `receive_by_id` waits for its sessions and
 * caches everything else. It returns by *counting* replies, and ignores who sent them and whether
 * the work is done.
 *
 *     unicast_receiver    --> unicast ---+          +--> `receive`, or a session that is wanted
 *                                        +-- take --+
 *     broadcast_receiver  --> broadcast -+          +--> cache
 *                             only if there is no unicast
 *
 * After its first read, the proxy reads one message ahead from each socket.
 */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import { recvFrom, type Received } from '../../../shared/zeromq/index.ts';
import { getSessionIds, isOwnSession, newCall } from './calling.ts';
import type { Message } from './messages.ts';
import { isListed, getReceiver, type Call, type Proxy } from './proxy.ts';

export interface ReceiveCall {
  readonly type: 'receive';
  readonly from: string;
  readonly timeout?: Micros;
}

export interface ReceiveByIdCall {
  readonly type: 'receive_by_id';
  readonly from: string;
  readonly targets: string | readonly string[] | null;
  readonly timeout?: Micros;
}

export function beginReceive(_proxy: Proxy, { from, timeout = 0 }: ReceiveCall): Partial<Proxy> {
  return { call: newCall('receive', from, { waits: true, pending: ['*'], timeout }) };
}

export function beginById(_proxy: Proxy, { from, targets, timeout = 0 }: ReceiveByIdCall) {
  const isText = typeof targets === 'string';
  const ids = isText ? [targets] : (targets ?? []);
  const waits = targets !== null;
  return { call: newCall('receive_by_id', from, { waits, ids, isText, timeout }) };
}

/**
 * True if `receive_by_id(None)` fails, as it does in v0.1, which copies the list first. Later
 * versions return None, because a send to a peer that has left returns None.
 */
export function rejectsNone({ options }: Proxy, { targets }: ReceiveByIdCall): boolean {
  return options.version === 'v0.1' && targets === null;
}

/**
 * Takes earlier replies from the cache. Each occurrence of a session ID in the call takes that
 * session's oldest reply.
 */
export function takeFromCache(proxy: Proxy): Partial<Proxy> {
  const { call, cache, options } = proxy;
  if (!call || isReceive(call)) return {};
  // v0.1 iterates over the characters of a string, so it finds nothing.
  if (options.version === 'v0.1' && call.isText) return { call: { ...call, pending: call.ids } };
  const ids = getSessionIds(proxy);
  const pending = [...ids];
  const replies: Message[] = [];
  const remaining = new Map(Object.entries(cache));
  for (const id of ids) {
    const waiting = remaining.get(id) ?? [];
    // In v0.1, one occurrence of an ID takes all of the session's replies.
    const taken = waiting.slice(0, options.version === 'v0.1' ? waiting.length : 1);
    for (const message of taken) {
      replies.push(message);
      pending.splice(pending.indexOf(id), 1);
    }
    if (waiting.length > taken.length) remaining.set(id, waiting.slice(taken.length));
    else remaining.delete(id);
  }
  return { call: { ...call, pending, replies }, cache: Object.fromEntries(remaining) };
}

function isReceive({ name }: Call): boolean {
  return name === 'receive';
}

/** True in v0.1 if the cache holds more replies than were requested. */
export function hasTooMany(proxy: Proxy): boolean {
  const { call, options } = proxy;
  if (options.version !== 'v0.1' || !call || isReceive(call) || call.isText) return false;
  return getSessionIds(proxy).some((id) => hasSurplus(proxy, id));
}

function hasSurplus(proxy: Proxy, id: string): boolean {
  const mentions = getSessionIds(proxy).filter((one) => one === id).length;
  return (proxy.cache[id] ?? []).length > mentions;
}

/** Discards the replies taken before the error. The surplus replies stay in the cache. */
export function discardTaken(proxy: Proxy): Partial<Proxy> {
  const ids = getSessionIds(proxy);
  const taken = ids.slice(
    0,
    ids.findIndex((id) => hasSurplus(proxy, id)),
  );
  const remaining = Object.entries(proxy.cache).filter(([id]) => !taken.includes(id));
  return { cache: Object.fromEntries(remaining) };
}

// Reading from the sockets.

export function isNotListening({ reads }: Proxy): boolean {
  return !reads;
}

export function listen(proxy: Proxy): readonly PartCall[] {
  return (['unicast', 'broadcast'] as const).map((kind) => recvFrom(getReceiver(proxy, kind)));
}

export function markListening(): Partial<Proxy> {
  return { reads: true };
}

export function bufferMessage(_proxy: Proxy, { socket, body }: Received): Partial<Proxy> {
  const message = body as Message;
  return socket.startsWith('unicast') ? { unicast: message } : { broadcast: message };
}

type Kind = 'unicast' | 'broadcast';

function nextKind({ unicast, broadcast, deaf }: Proxy): Kind | null {
  if (unicast && !deaf) return 'unicast';
  return broadcast ? 'broadcast' : null;
}

export function hasNext(proxy: Proxy): boolean {
  return nextKind(proxy) !== null;
}

function peekMessage(proxy: Proxy): Message | null {
  const kind = nextKind(proxy);
  return kind && proxy[kind];
}

export function readNext(proxy: Proxy): readonly PartCall[] {
  const kind = nextKind(proxy);
  return kind ? [recvFrom(getReceiver(proxy, kind))] : [];
}

function isWanted({ name, pending }: Call, { session_id }: Message): boolean {
  return name === 'receive' || pending.includes(session_id);
}

/** True if v0.1 fails on this message because a string has no `remove` method. */
export function failsOnStringId(proxy: Proxy): boolean {
  const { call, options } = proxy;
  const message = peekMessage(proxy);
  return options.version === 'v0.1' && !!call?.isText && !!message && isWanted(call, message);
}

/**
 * Reports a message that is cached and will never be read. A peer opened the message's session, so
 * this program does not know the ID and will never ask for it.
 */
export function reportSwallowed(proxy: Proxy): readonly Fact[] {
  const { call } = proxy;
  const message = peekMessage(proxy);
  if (!call || !message || isWanted(call, message)) return [];
  const { session_id } = message;
  if (isOwnSession(proxy, session_id)) return [];
  return [{ fact: 'dropped', to: 'receive', why: 'no call', for: session_id }];
}

/** Consumes the next message. It either satisfies one pending session or goes into the cache. */
export function take(proxy: Proxy): Partial<Proxy> {
  const { call, cache } = proxy;
  const kind = nextKind(proxy);
  const message = peekMessage(proxy);
  if (!call || !kind || !message) return {};
  const { session_id } = message;
  const read = { [kind]: null, ...(kind === 'broadcast' ? { deaf: false } : {}) };
  if (!isWanted(call, message)) {
    const cached = [...(cache[session_id] ?? []), message];
    return { ...read, cache: { ...cache, [session_id]: cached } };
  }
  const index = isReceive(call) ? 0 : call.pending.indexOf(session_id);
  const pending = call.pending.toSpliced(index, 1);
  return { ...read, call: { ...call, pending, replies: [...call.replies, message] } };
}

export function hasAll({ call }: Proxy): boolean {
  return call?.pending.length === 0;
}

export function hasTimeout({ call, options }: Proxy): boolean {
  return (call?.timeout ?? 0) > 0 || options.receive_timeout > 0;
}

/** The timeout applies to each wait for a message, not to the whole call. */
export function getTimeout({ call, options }: Pick<Proxy, 'call' | 'options'>) {
  const silence = call?.timeout || options.receive_timeout;
  return { low: silence, high: silence };
}

/** The v0.1 driver mistakes a timeout for an incoming broadcast, and blocks waiting for it. */
export function blocksOnTimeout({ options }: Proxy): boolean {
  return options.version === 'v0.1';
}

export function ignoreUnicast(): Partial<Proxy> {
  return { deaf: true };
}

// Facts for the wait-for graph.

/**
 * Returns the peer that a session was opened with. Returns null for a broadcast, or for a session
 * that a peer opened.
 */
function getAwaitedPeer(proxy: Proxy, session: string): string | null {
  const to = session.slice(session.indexOf('.') + 1);
  return isOwnSession(proxy, session) && isListed(proxy, to) ? to : null;
}

export function awaits(proxy: Proxy): readonly Fact[] {
  return [...new Set(proxy.call?.pending ?? [])].flatMap((request) => {
    const of = getAwaitedPeer(proxy, request);
    return of === null ? [] : [{ fact: 'awaits', request, of }];
  });
}

export function resumes(proxy: Proxy): readonly Fact[] {
  const message = peekMessage(proxy);
  const request = message?.session_id ?? '';
  const isAwaited =
    proxy.call?.pending.includes(request) && getAwaitedPeer(proxy, request) !== null;
  return isAwaited ? [{ fact: 'resumes', request }] : [];
}

/** Ends all waits after a timeout. */
export function resumesAll(proxy: Proxy): readonly Fact[] {
  return awaits(proxy).map((fact) => ({
    fact: 'resumes',
    request: 'request' in fact ? (fact.request ?? '') : '',
  }));
}
