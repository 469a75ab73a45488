/** What a call comes to: an answer, an exception, or the end of the process. */
import type { Json } from '../../base/json.ts';
import type { End, PartCall } from '../../kernel/effects.ts';
import { KILL_ALL_EXIT_CODE, NON_RESTART_EXIT_CODE, UNCAUGHT, type Raised } from './errors.ts';
import type { Message } from './messages.ts';
import { idsOf } from './calling.ts';
import { peersOf, type Proxy } from './proxy.ts';

/** What its program is told, like by all client libraries here. */
export interface Result {
  readonly type: 'result';
  /** Ids, messages, or one message; null for nothing. */
  readonly value: Json;
  /** The exception's name; '' for none. */
  readonly error: string;
  readonly code: number;
  /** Of a reply: what was replied to, as it is now. */
  readonly message: Message | null;
}

/** `proxy.peers`: whom it lists, by type. */
function namesIn(peers: Proxy['peers']): Json {
  const listed = Object.entries(peers).map(([type, all]) => [type, all.map(({ name }) => name)]);
  return Object.fromEntries(listed) as Json;
}

/** Calls that return None where others return an empty list. */
const TO_ONE: ReadonlySet<string> = new Set(['send', 'isend', 'reply', 'forward']);

/** Replies where it waited for them, ids where it did not; of `receive` the message itself. */
function valueOf(proxy: Proxy): Json {
  const { call, options, peers } = proxy;
  if (!call) return null;
  if (call.name === 'Proxy') return namesIn(peers);
  if (call.name === 'receive') return call.replies[0] ?? null;
  if (call.name === 'receive_by_id' && !call.waits) return null;
  const ids = idsOf(proxy);
  // Nothing was sent, for the peer has left.
  if (ids.length === 0 && options.enable_rejoin && TO_ONE.has(call.name)) return null;
  return call.waits ? call.replies : ids;
}

export function answer(proxy: Proxy): PartCall {
  const { call } = proxy;
  const payload = { value: valueOf(proxy), error: '', code: 0, message: call?.message ?? null };
  return { part: call?.from ?? '', type: 'result', payload };
}

export function raises(raised: Raised) {
  return (): Partial<Proxy> => ({ raises: raised });
}

export function exception({ call, raises: { error, code = 0 } }: Proxy): PartCall {
  const payload = { value: null, error, code, message: null };
  return { part: call?.from ?? '', type: 'result', payload };
}

/** As its operation ends: what the replies say, without their ids; of the start, who is listed. */
export function returned({ call, peers }: Proxy): End {
  if (call?.name === 'Proxy') {
    return { outcome: 'ok', value: peersOf({ peers }).map(({ name }) => name) };
  }
  const value = (call?.replies ?? []).map(({ tag, source, payload }) => ({ tag, source, payload }));
  return { outcome: 'ok', value };
}

export function failed({ raises: { error, code } }: Proxy): End {
  return { outcome: 'fail', error: code === undefined ? error : `${error} ${code}` };
}

export function forgetCall(): Partial<Proxy> {
  return { call: null };
}

/** A call that its program waits for is an operation; `receive` is what it does all the time. */
export function isOperation({ call }: Proxy): boolean {
  return call !== null && call.waits && call.name !== 'receive';
}

/** It is over before its call is. */
export function isNoOperation({ call }: Proxy): Partial<Proxy> {
  return call ? { call: { ...call, waits: false } } : {};
}

export function catches({ options }: Proxy): boolean {
  return options.catches;
}

// How its process ends.

function endsWith(code: number) {
  return (): Partial<Proxy> => ({ code });
}

export const dontRestart = endsWith(NON_RESTART_EXIT_CODE);
export const stopTheJob = endsWith(KILL_ALL_EXIT_CODE);
export const uncaught = endsWith(UNCAUGHT);

/** `_signal_handler`: it leaves Redis, and exits with the signal's number. */
export const terminated = endsWith(15);

/** `sys.exit` */
export interface Exiting {
  readonly type: 'exit';
  readonly code: number;
}

export function endsAsAsked(_proxy: Proxy, { code }: Exiting): Partial<Proxy> {
  return { code };
}

export function codeOf({ code }: Proxy): number {
  return code;
}
