/**
 * Messaging API for Flux modules and client programs. Neither uses the network directly. A module
 * calls the broker in its process, and a program calls its client handle.
 */
import type { PartCall, Payload } from '../../../../../sim-core/kernel/parts/effects.ts';
import type { Msg, Rpc } from './messages.ts';

// Calls for modules.

/**
 * Sends a request. Its responses arrive as `response` inputs with the matchtag.
 *
 * @param matchtag unique among the sender's pending requests, starting at 1
 * @param about id of the parent request (`msg.request`); by default the request gets its own
 */
export function rpc({
  matchtag,
  about,
  ...rpc
}: Rpc & { readonly matchtag: number; readonly about?: string }): PartCall {
  return { part: 'broker', type: 'rpc', payload: { matchtag, rpc, about: about ?? null } };
}

/**
 * Responds to a request, immediately or later. A stream has any number of responses and ends with
 * an error.
 */
export function respond(
  msg: Msg,
  { errnum = 0, payload = {} }: { readonly errnum?: number; readonly payload?: Payload } = {},
): PartCall {
  return { part: 'broker', type: 'respond', payload: { msg, errnum, payload } };
}

/**
 * Publishes an event. Rank 0 numbers it and sends it down the tree. Receivers do not acknowledge
 * it.
 */
export function publish(event: { readonly topic: string; readonly payload?: Payload }): PartCall {
  return rpc(createOneWayRpc('event.publish', { payload: {}, ...event }, 0));
}

/** Subscribes to a topic prefix. Each matching event arrives as an input named after its topic. */
export function subscribe(topic: string): PartCall {
  return rpc(createOneWayRpc('event.subscribe', { topic }));
}

function createOneWayRpc(topic: string, payload: Payload, nodeid?: number) {
  const target = nodeid === undefined ? {} : { nodeid };
  return { matchtag: 0, topic, ...target, flags: ['noresponse'], payload } as const;
}

// Calls for programs.

/** A blocking call, recorded as an operation in the history. */
export type Invocation = Rpc & {
  readonly operation: string;
  /** The key that the operation acts on. */
  readonly key: string;
  /** Arguments to record in the history. Default: none. */
  readonly args?: Payload;
  /** Path of the result in the response (`val.data`), or '' for none. Default: the payload. */
  readonly returns?: string;
};

/** Sends a request and waits (`flux_future_get`). The program receives `result`. */
export function invoke(invocation: Invocation): PartCall {
  return { part: 'flux', type: 'invoke', payload: { invocation } };
}

/**
 * Sends a request without waiting (`flux_future_then`). The program receives each response as a
 * `response` input with the future's name.
 */
export function start(future: string, rpc: Rpc): PartCall {
  return { part: 'flux', type: 'start', payload: { future, rpc } };
}

/**
 * Reconnects to the broker after an error, without a timeout (`flux_reconnect`). The program's
 * subscriptions and services are lost.
 */
export function reconnect(): PartCall {
  return { part: 'flux', type: 'reconnect' };
}

/** Asks the service to end a pending request (RFC 6, Cancellation). */
export function cancel(future: string): PartCall {
  return { part: 'flux', type: 'cancel', payload: { future } };
}

/** Subscribes to a topic prefix. Each matching event arrives as an input named after its topic. */
export function listen(topic: string): PartCall {
  const { matchtag: _none, ...rpc } = createOneWayRpc('event.subscribe', { topic });
  return start('', rpc);
}

/** Registers a service. Each request arrives with its `msg`, as an input named after its topic. */
export function serve(service: string): PartCall {
  const { matchtag: _none, ...rpc } = createOneWayRpc('service.add', { service });
  return start('', rpc);
}

/** Responds to a request that this program received. */
export function respondToRequest(
  msg: Msg,
  { errnum = 0, payload = {} }: { readonly errnum?: number; readonly payload?: Payload } = {},
): PartCall {
  return { part: 'flux', type: 'respond', payload: { msg, errnum, payload } };
}
