/**
 * Control messages between a queue and its workers (the ZeroMQ guide, chapter 4, "Simple Pirate
 * Pattern" and "Paranoid Pirate Pattern"). The requests and replies that pass through have these
 * frames:
 *
 *     a client, a REQ          [empty, body]
 *     the queue's frontend     [client, empty, body]
 *     a worker, a DEALER       [client, empty, body], and the same for its reply
 *     a worker, a REQ          the same, after an empty frame that its socket adds
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Received, SentInput } from '../../../shared/zeromq/index.ts';

/** `PPP_READY` and `LRU_READY`, the frame `\x01`: the worker is alive and idle. */
export const READY = 1;

/** `PPP_HEARTBEAT`, the frame `\x02`: the sender is alive. */
export const HEARTBEAT = 2;

/** *simple*: workers are REQs. *paranoid*: they are DEALERs, and both sides send heartbeats. */
export type Pattern = 'simple' | 'paranoid';

/** A request or reply in transit. The envelope holds the client's identity. */
export type Job = Pick<Received, 'as' | 'envelope' | 'body' | 'about'>;

/** Input of a queue or a worker: a socket event or a poll timeout. */
export type PirateInput = (SentInput | Received | { readonly type: 'poll' }) & TimedInput;

/** Any input, with the node's local clock. */
export type TimedInput = { readonly type: string; readonly clock: Micros };

export function toJob({ as, envelope, body, about }: Received): Job {
  return { as, envelope, body, about };
}
