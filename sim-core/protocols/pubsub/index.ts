/**
 * Pub/sub protocol: the Publisher and Subscriber classes of an RPC library built on ZeroMQ, and
 * programs that use them. The classes hide the setup of PUB and SUB sockets, but none of their
 * behaviour.
 */
import { address, type NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec } from '../../kernel/part.ts';
import { simplifiedSocket, type SocketOptions } from '../zeromq/index.ts';
import { creditChart } from './credit.machine.ts';
import { healthChart } from './health.machine.ts';
import { monitorChart } from './monitor.machine.ts';
import { loop, main } from './programs/listening.ts';
import { publisherChart } from './publisher.machine.ts';
import { NEWS, publishing, READY, type Publishing } from './programs/publishing.ts';
import { subscribing, type Subscribing } from './programs/subscribing.ts';
import { blockingSubscriberChart, subscriberChart } from './subscriber.machine.ts';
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
  { socket: set, onCredit = false, ...program }: PublisherOptions,
): NodeSpec {
  const { by } = program.handshake;
  const type = onCredit ? 'ROUTER' : by === 'subscriptions' ? 'XPUB' : 'PUB';
  const isAsked = by === 'requests' || by === 'hello';
  const options = { sockets: isAsked ? [NEWS, READY] : [NEWS] };
  const machine = onCredit ? creditChart : publisherChart;
  return defineNode(name, 'publishers', [
    publishing(program),
    definePart({ name: 'publisher', machine, options, ...plain }),
    simplifiedSocket(NEWS, type, {
      opens: false,
      ...(type === 'XPUB' ? { verbose: true } : {}),
      ...set,
    }),
    ...(isAsked ? [simplifiedSocket(READY, 'REP', { opens: false })] : []),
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
  { publisher: from, credit = 0, socket: set, ...program }: SubscriberOptions,
): NodeSpec {
  const reports = program.reports !== 'never';
  const to = (service: string) => ({ opens: false, connects: [address(from, service)] });
  const options = { sockets: reports ? [NEWS, READY] : [NEWS], topic: NEWS, credit };
  return defineNode(name, 'subscribers', [
    subscribing(program),
    definePart({ name: 'subscriber', machine: subscriberChart, options, ...plain }),
    credit === 0
      ? simplifiedSocket(NEWS, 'SUB', { ...to(NEWS), topics: [''], ...set })
      : simplifiedSocket(NEWS, 'DEALER', { ...to(NEWS), ...set }),
    ...(reports ? [simplifiedSocket(READY, 'REQ', to(READY))] : []),
  ]);
}

/** No timers and no durable state. */
const plain = { timers: {}, durable: [] };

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
  const isAlone = listening.in === 'the main loop';
  const thread = isAlone ? 'main' : 'loop';
  const timeout = isAlone ? listening.timeout : null;
  const receiving = { ...loop({ timeout, notifies: isAlone ? 'health' : 'program' }), thread };
  return defineNode(name, 'subscribers', [
    ...(isAlone
      ? [receiving]
      : [
          { ...receiving, name: 'loop' },
          { ...main(listening.ends), thread: 'main' },
        ]),
    definePart({
      name: 'subscriber',
      machine: blockingSubscriberChart,
      thread,
      ...plain,
      options: { sockets: [NEWS], topic: NEWS, credit: 0 },
    }),
    definePart({
      name: 'health',
      machine: healthChart,
      thread: 'main',
      ...plain,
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
    definePart({ name: 'monitor', machine: monitorChart, timers, durable: [], options }),
  ]);
}
