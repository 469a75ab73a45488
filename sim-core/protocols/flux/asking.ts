/**
 * How modules and programs ask for messages. Neither ever touches the network: a module asks the
 * broker of its process, a program the handle that its client library gave it.
 */
import type { PartCall, Payload } from '../../kernel/effects.ts';
import type { Msg, Rpc } from './messages.ts';

// For modules.

/**
 * Sends a request. Its responses come as inputs `response`, with the matchtag.
 *
 * @param matchtag another one for each request that is still open, from 1
 * @param about the id of the request that this one is part of (`msg.request`); left out: its own
 */
export function rpc({
  matchtag,
  about,
  ...rpc
}: Rpc & { readonly matchtag: number; readonly about?: string }): PartCall {
  return { part: 'broker', type: 'rpc', payload: { matchtag, rpc, about: about ?? null } };
}

/** Answers a request, at once or later; of a stream as often as one likes, with an error last. */
export function respond(
  msg: Msg,
  { errnum = 0, payload = {} }: { readonly errnum?: number; readonly payload?: Payload } = {},
): PartCall {
  return { part: 'broker', type: 'respond', payload: { msg, errnum, payload } };
}

/** Rank 0 numbers the event and sends it down the tree. Its receivers do not confirm it. */
export function publish(event: { readonly topic: string; readonly payload?: Payload }): PartCall {
  return rpc(unanswered('event.publish', { payload: {}, ...event }, 0));
}

/** From now on events whose topic begins so come as inputs of their topic. */
export function subscribe(topic: string): PartCall {
  return rpc(unanswered('event.subscribe', { topic }));
}

function unanswered(topic: string, payload: Payload, nodeid?: number) {
  const target = nodeid === undefined ? {} : { nodeid };
  return { matchtag: 0, topic, ...target, flags: ['noresponse'], payload } as const;
}

// For programs, to their handle.

/** A call that its program waits for: an operation, in the words of a history. */
export type Invocation = Rpc & {
  readonly operation: string;
  /** What it is on. */
  readonly key: string;
  /** What it is called with, as the history has it; left out: nothing. */
  readonly args?: Payload;
  /** The field of the answer that is its value, by its path (`val.data`); left out: all of them. */
  readonly returns?: string;
};

/** Asks and waits (`flux_future_get`). The program is told `result`. */
export function invoke(invocation: Invocation): PartCall {
  return { part: 'flux', type: 'invoke', payload: { invocation } };
}

/**
 * Asks and goes on (`flux_future_then`). The program is told `response` whenever an answer comes,
 * with the future's name.
 */
export function start(future: string, rpc: Rpc): PartCall {
  return { part: 'flux', type: 'start', payload: { future, rpc } };
}

/**
 * Connects to the broker again after an error, however long that takes (`flux_reconnect`). What the
 * program had subscribed to and registered is forgotten.
 */
export function reconnect(): PartCall {
  return { part: 'flux', type: 'reconnect' };
}

/**
 * Asks the service to end a request that it has not answered for good (RFC 6, Cancellation).
 * @public
 */
export function cancel(future: string): PartCall {
  return { part: 'flux', type: 'cancel', payload: { future } };
}

/** From now on events whose topic begins so come as inputs of their topic. */
export function listen(topic: string): PartCall {
  const { matchtag: _none, ...rpc } = unanswered('event.subscribe', { topic });
  return start('', rpc);
}

/** From now on requests for this service come as inputs of their topic, each with its `msg`. */
export function serve(service: string): PartCall {
  const { matchtag: _none, ...rpc } = unanswered('service.add', { service });
  return start('', rpc);
}

/** Answers a request that came to this program. */
export function answer(
  msg: Msg,
  { errnum = 0, payload = {} }: { readonly errnum?: number; readonly payload?: Payload } = {},
): PartCall {
  return { part: 'flux', type: 'respond', payload: { msg, errnum, payload } };
}
