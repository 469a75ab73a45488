/** Program API: the methods of `Proxy` and `RegisterTable`. Each call returns a `result`. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { BroadcastCall, Draft, ScatterCall } from './calling.ts';
import type { Message, Reply } from './messages.ts';

export type { Result } from './results.ts';
export type { Message, Reply } from './messages.ts';

function callProxy(type: string, payload: object = {}): PartCall {
  return { part: 'proxy', type, payload: payload as Payload };
}

/** `Proxy(...)`. Returns when the proxy is online. */
export function makeProxy(): PartCall {
  return callProxy('Proxy');
}

/** @param timeout longest wait for a message, in microseconds; 0 means none, in all calls */
export function send(message: Draft, timeout: Micros = 0): PartCall {
  return callProxy('send', { message, timeout });
}

export function isend(message: Draft): PartCall {
  return callProxy('isend', { message });
}

type CallArgs<Call> = Omit<Call, 'type' | 'from'>;

export function scatter(args: CallArgs<ScatterCall>): PartCall {
  return callProxy('scatter', args);
}

export function iscatter(args: CallArgs<ScatterCall>): PartCall {
  return callProxy('iscatter', args);
}

export function broadcast(args: CallArgs<BroadcastCall>): PartCall {
  return callProxy('broadcast', args);
}

export function ibroadcast(args: CallArgs<BroadcastCall>): PartCall {
  return callProxy('ibroadcast', args);
}

export function receive(timeout: Micros = 0): PartCall {
  return callProxy('receive', { timeout });
}

export function receiveById(targets: Json, timeout: Micros = 0): PartCall {
  return callProxy('receive_by_id', { targets, timeout });
}

export function reply(message: Message, options: Reply = {}): PartCall {
  return callProxy('reply', { message, ...options });
}

export function closeProxy(): PartCall {
  return callProxy('close');
}

export function exitWith(code: number): PartCall {
  return callProxy('exit', { code });
}

/** SIGTERM from the cluster. The process removes its Redis entry before it exits. */
export function terminate(): PartCall {
  return callProxy('SIGTERM');
}

/** Registers all handlers of a table. Fails at the first event that is rejected. */
export function registerAll(): PartCall {
  return { part: 'table', type: 'register_event_handler' };
}

/** `push` followed by `get`. Returns the batches whose handlers are to be called. */
export function pushMessage(message: Message): PartCall {
  return { part: 'table', type: 'push', payload: { message } };
}

export function clearTable(): PartCall {
  return { part: 'table', type: 'clear' };
}
