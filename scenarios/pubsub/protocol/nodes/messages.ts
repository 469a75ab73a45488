/**
 * Types of the calls that a program makes to its node's Publisher or Subscriber, and of their
 * result.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { SocketError } from '../../../shared/zeromq/index.ts';

/** `open` acts as the constructor of both classes. The call completes with `result`. */
export interface OpenCall {
  readonly type: 'open' | 'close';
  readonly from: string;
}

export interface PublishCall {
  readonly type: 'publish';
  readonly from: string;
  readonly topic: string;
  readonly value: Json;
}

/** Waits for the next subscription. Only for a Publisher on an XPUB socket. */
export interface SubscriptionCall {
  readonly type: 'subscription';
  readonly from: string;
}

export interface ReceiveCall {
  readonly type: 'receive';
  readonly from: string;
  /** Maximum time to block, in microseconds. Default: forever. */
  readonly timeout?: Micros;
}

/** The result of a completed call. */
export interface Result {
  readonly type: 'result';
  readonly topic: string;
  readonly value: Json;
  /** `EAGAIN`: the call timed out. `ETERM`: the context was terminated. */
  readonly error: SocketError;
}

/** A socket monitor's report that a connection has broken. */
export interface LinkDown {
  readonly type: 'link.down';
}
