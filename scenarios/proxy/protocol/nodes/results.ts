/** Call completion. A call ends with a result, an exception or the exit of the process. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { End, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import {
  KILL_ALL_EXIT_CODE,
  NON_RESTART_EXIT_CODE,
  UNCAUGHT,
  type PythonException,
} from './errors.ts';
import type { Message } from './messages.ts';
import { getSessionIds } from './calling.ts';
import { getPeers, type Proxy } from './proxy.ts';

/** The result that the program receives, in the same form as from the other client libraries. */
export interface Result {
  readonly type: 'result';
  /** Session IDs, messages or a single message. Null stands for None. */
  readonly value: Json;
  /** The exception's name, or '' for none. */
  readonly error: string;
  readonly code: number;
  /** After `reply`: the message that was replied to, in its current state. */
  readonly message: Message | null;
}

/** `proxy.peers`: the names of the listed peers, by type. */
function listPeerNames(peers: Proxy['peers']): Json {
  const listed = Object.entries(peers).map(([type, all]) => [type, all.map(({ name }) => name)]);
  return Object.fromEntries(listed) as Json;
}

/**
 * Calls with a single recipient. If they send nothing, they return None instead of an empty list.
 */
const TO_ONE: ReadonlySet<string> = new Set(['send', 'isend', 'reply']);

/**
 * Returns the replies of a blocking call, the IDs of a non-blocking one, or the message of
 * `receive`.
 */
function getReturnValue(proxy: Proxy): Json {
  const { call, options, peers } = proxy;
  if (!call) return null;
  if (call.name === 'Proxy') return listPeerNames(peers);
  if (call.name === 'receive') return call.replies[0] ?? null;
  if (call.name === 'receive_by_id' && !call.waits) return null;
  const ids = getSessionIds(proxy);
  // Nothing was sent because the peer has left.
  if (ids.length === 0 && options.enable_rejoin && TO_ONE.has(call.name)) return null;
  return call.waits ? call.replies : ids;
}

export function returnResult(proxy: Proxy): PartCall {
  const { call } = proxy;
  const payload = {
    value: getReturnValue(proxy),
    error: '',
    code: 0,
    message: call?.message ?? null,
  };
  return { part: call?.from ?? '', type: 'result', payload };
}

export function setException(raised: PythonException) {
  return (): Partial<Proxy> => ({ raises: raised });
}

export function returnException({ call, raises: { error, code = 0 } }: Proxy): PartCall {
  const payload = { value: null, error, code, message: null };
  return { part: call?.from ?? '', type: 'result', payload };
}

/**
 * The operation's result: the replies without their IDs or, for the constructor, the listed peers.
 */
export function okOutcome({ call, peers }: Proxy): End {
  if (call?.name === 'Proxy') {
    return { outcome: 'ok', value: getPeers({ peers }).map(({ name }) => name) };
  }
  const value = (call?.replies ?? []).map(({ tag, source, payload }) => ({ tag, source, payload }));
  return { outcome: 'ok', value };
}

export function failOutcome({ raises: { error, code } }: Proxy): End {
  return { outcome: 'fail', error: code === undefined ? error : `${error} ${code}` };
}

export function forgetCall(): Partial<Proxy> {
  return { call: null };
}

/**
 * True for blocking calls, which are recorded as operations. `receive` is excluded, because a
 * program calls it constantly.
 */
export function isOperation({ call }: Proxy): boolean {
  return call !== null && call.waits && call.name !== 'receive';
}

/** Marks the operation as ended while its call is still in progress. */
export function endOperation({ call }: Proxy): Partial<Proxy> {
  return call ? { call: { ...call, waits: false } } : {};
}

export function catchesExceptions({ options }: Proxy): boolean {
  return options.catches;
}

// Returns an update that sets the exit code.

function setExitCode(code: number) {
  return (): Partial<Proxy> => ({ code });
}

export const exitWithoutRestart = setExitCode(NON_RESTART_EXIT_CODE);
export const exitAndStopJob = setExitCode(KILL_ALL_EXIT_CODE);
export const exitOnException = setExitCode(UNCAUGHT);

/** `_signal_handler`: the process leaves Redis and exits with the signal's number. */
export const exitOnSignal = setExitCode(15);

/** `sys.exit` */
export interface ExitCall {
  readonly type: 'exit';
  readonly code: number;
}

export function exitWithCode(_proxy: Proxy, { code }: ExitCall): Partial<Proxy> {
  return { code };
}

export function getExitCode({ code }: Proxy): number {
  return code;
}
