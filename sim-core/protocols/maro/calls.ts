/** Program API: the methods of `Proxy` and `RegisterTable`. Each call returns a `result`. */
import type { Json } from '../../base/json.ts';
import type { Micros } from '../../base/time.ts';
import type { PartCall, Payload } from '../../kernel/effects.ts';
import type { Broadcasting, Draft, Scattering } from './calling.ts';
import type { Message, Reply } from './messages.ts';

export type { Result } from './answering.ts';
export type { Draft } from './calling.ts';
export type { Message, Reply } from './messages.ts';

function ask(type: string, payload: object = {}): PartCall {
  return { part: 'proxy', type, payload: payload as Payload };
}

/** `Proxy(...)`. Returns when the proxy is online. */
export function makeProxy(): PartCall {
  return ask('Proxy');
}

/** @param timeout longest wait for a message, in microseconds; 0 means none, in all calls */
export function send(message: Draft, timeout: Micros = 0): PartCall {
  return ask('send', { message, timeout });
}

export function isend(message: Draft): PartCall {
  return ask('isend', { message });
}

type Rest<Call> = Omit<Call, 'type' | 'from'>;

export function scatter(what: Rest<Scattering>): PartCall {
  return ask('scatter', what);
}

export function iscatter(what: Rest<Scattering>): PartCall {
  return ask('iscatter', what);
}

export function broadcast(what: Rest<Broadcasting>): PartCall {
  return ask('broadcast', what);
}

export function ibroadcast(what: Rest<Broadcasting>): PartCall {
  return ask('ibroadcast', what);
}

export function receive(timeout: Micros = 0): PartCall {
  return ask('receive', { timeout });
}

export function receiveById(targets: Json, timeout: Micros = 0): PartCall {
  return ask('receive_by_id', { targets, timeout });
}

export function reply(message: Message, how: Reply = {}): PartCall {
  return ask('reply', { message, ...how });
}

/** @param how may have another tag and payload @public */
export function forward(message: Message, destination: string, how: Reply = {}): PartCall {
  return ask('forward', { message, destination, ...how });
}

export function closeProxy(): PartCall {
  return ask('close');
}

export function exitWith(code: number): PartCall {
  return ask('exit', { code });
}

/** SIGTERM from the cluster. The process removes its Redis entry before it exits. */
export function terminate(): PartCall {
  return ask('SIGTERM');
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
