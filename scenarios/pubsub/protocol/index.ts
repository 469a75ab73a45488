/**
 * Pub/sub protocol: the Publisher and Subscriber classes of an RPC library built on ZeroMQ, and
 * programs that use them. The classes hide the setup of PUB and SUB sockets, but none of their
 * behaviour.
 */
import { address, type NodeId } from '../../../sim-core/base/names.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { defineNode, definePart, type NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import { simplifiedSocket, type SocketOptions } from '../../shared/zeromq/index.ts';
import { creditMachine } from './nodes/credit.machine.ts';
import { healthMachine } from './nodes/health.machine.ts';
import { monitorMachine } from './nodes/monitor.machine.ts';
import { loop, main } from './programs/listening.ts';
import { publisherMachine } from './nodes/publisher.machine.ts';
import { NEWS, publishing, READY, type Publishing } from './programs/publishing.ts';
import { subscribing, type Subscribing } from './programs/subscribing.ts';
import { blockingSubscriberMachine, subscriberMachine } from './nodes/subscriber.machine.ts';
export type { Handshake } from './programs/publishing.ts';

export interface PublisherOptions extends Publishing {
  /**
   * If true, sends only the messages that a subscriber has requested. Default: false, which sends
   * every message to all subscribers.
   */
  readonly onCredit?: boolean;
  /** Options of the publishing socket. */
  readonly socket?: SocketOptions;
}

/** Creates a publisher node. */
export function publisher(
  name: NodeId,
  { socket: socketOptions, onCredit = false, ...program }: PublisherOptions,
): NodeSpec {
  const { by } = program.handshake;
  const type = onCredit ? 'ROUTER' : by === 'subscriptions' ? 'XPUB' : 'PUB';
  const acceptsRequests = by === 'requests' || by === 'hello';
  const options = { sockets: acceptsRequests ? [NEWS, READY] : [NEWS] };
  const machine = onCredit ? creditMachine : publisherMachine;
  return defineNode(name, 'publishers', [
    publishing(program),
    definePart({ name: 'publisher', machine, options, ...NO_TIMERS_OR_DISK }),
    simplifiedSocket(NEWS, type, {
      opens: false,
      ...(type === 'XPUB' ? { verbose: true } : {}),
      ...socketOptions,
    }),
    ...(acceptsRequests ? [simplifiedSocket(READY, 'REP', { opens: false })] : []),
  ]);
}

export interface SubscriberOptions extends Subscribing {
  /** The publisher node. */
  readonly publisher: NodeId;
  /** Number of messages to request in advance from a credit-based publisher. Default: 0. */
  readonly credit?: number;
  /** Options of the receiving socket. */
  readonly socket?: SocketOptions;
}

/** Creates a node that subscribes to all messages. */
export function subscriber(
  name: NodeId,
  { publisher: from, credit = 0, socket: socketOptions, ...program }: SubscriberOptions,
): NodeSpec {
  const reports = program.reports !== 'never';
  const to = (service: string) => ({ opens: false, connects: [address(from, service)] });
  const options = { sockets: reports ? [NEWS, READY] : [NEWS], topic: NEWS, credit };
  return defineNode(name, 'subscribers', [
    subscribing(program),
    definePart({ name: 'subscriber', machine: subscriberMachine, options, ...NO_TIMERS_OR_DISK }),
    credit === 0
      ? simplifiedSocket(NEWS, 'SUB', { ...to(NEWS), topics: [''], ...socketOptions })
      : simplifiedSocket(NEWS, 'DEALER', { ...to(NEWS), ...socketOptions }),
    ...(reports ? [simplifiedSocket(READY, 'REQ', { ...to(READY), linger: 0 })] : []),
  ]);
}

/** No timers and no durable state. */
const NO_TIMERS_OR_DISK = { timers: {}, durable: [] };

export type Listening =
  /** A single thread receives, and does all other work between messages. */
  | { readonly in: 'the main loop'; readonly timeout: Micros | null }
  /** The loop has its own thread, which the main thread waits for (`join`) at shutdown. */
  | { readonly in: 'a thread'; readonly ends: 'by a flag' | 'with the context' };

export interface ListenerOptions {
  readonly publisher: NodeId;
  readonly monitor: NodeId;
  readonly listening: Listening;
  /** Heartbeat interval. */
  readonly period: Micros;
}

/**
 * Creates a subscriber that also sends heartbeats and handles a stop request. ZeroMQ's own thread,
 * `io`, accepts incoming messages while the other threads block.
 */
export function listener(name: NodeId, options: ListenerOptions): NodeSpec {
  const { publisher: from, monitor: by, listening, period } = options;
  const isSingleThreaded = listening.in === 'the main loop';
  const thread = isSingleThreaded ? 'main' : 'loop';
  const timeout = isSingleThreaded ? listening.timeout : null;
  const receiving = {
    ...loop({ timeout, notifies: isSingleThreaded ? 'health' : 'program' }),
    thread,
  };
  return defineNode(name, 'subscribers', [
    ...(isSingleThreaded
      ? [receiving]
      : [
          { ...receiving, name: 'loop' },
          { ...main(listening.ends), thread: 'main' },
        ]),
    definePart({
      name: 'subscriber',
      machine: blockingSubscriberMachine,
      thread,
      ...NO_TIMERS_OR_DISK,
      options: { sockets: [NEWS], topic: NEWS, credit: 0 },
    }),
    definePart({
      name: 'health',
      machine: healthMachine,
      thread: 'main',
      ...NO_TIMERS_OR_DISK,
      timers: { period: { low: period, high: period } },
      options: { monitor: address(by, 'monitor') },
    }),
    simplifiedSocket(NEWS, 'SUB', {
      thread: 'io',
      opens: false,
      connects: [address(from, NEWS)],
      topics: [NEWS],
    }),
  ]);
}

export interface MonitorOptions {
  /** The monitored node. */
  readonly of: NodeId;
  /** Heartbeat timeout. */
  readonly patience: Micros;
  /** Time at which the monitor asks the node to stop, and how long it then waits. */
  readonly shift: Micros;
  readonly grace: Micros;
}

export function monitor(name: NodeId, { of, ...times }: MonitorOptions): NodeSpec {
  const timers = Object.fromEntries(
    Object.entries(times).map(([timer, micros]) => [timer, { low: micros, high: micros }]),
  );
  const options = { of };
  return defineNode(name, 'monitors', [
    definePart({ name: 'monitor', machine: monitorMachine, timers, durable: [], options }),
  ]);
}
