/**
 * The classes Publisher and Subscriber of a library for remote calls on ZeroMQ, and programs that
 * use them. They hide how a PUB and a SUB socket are set up, and nothing of how these behave.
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
  /** Whether it sends only what was asked for. Usual: no, it sends to all that have subscribed. */
  readonly onCredit?: boolean;
  /** Of the socket that it publishes on. */
  readonly socket?: SocketOptions;
}

/** A node that publishes. */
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
  /** The node that publishes. */
  readonly publisher: NodeId;
  /** How many messages it asks for ahead, of a publisher that sends on credit. Usual: 0. */
  readonly credit?: number;
  /** Of the socket that it hears news on. */
  readonly socket?: SocketOptions;
}

/** A node that hears of all that is published. */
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

/** Neither timers nor a disk. */
const plain = { timers: {}, durable: [] };

export type Listening =
  /** One thread: it receives, and does all else in between. */
  | { readonly in: 'the main loop'; readonly timeout: Micros | null }
  /** The loop has a thread of its own; in the end the main thread waits for it (`join`). */
  | { readonly in: 'a thread'; readonly ends: 'by a flag' | 'with the context' };

export interface ListenerOptions {
  readonly publisher: NodeId;
  readonly monitor: NodeId;
  readonly listening: Listening;
  /** How often it sends a heartbeat. */
  readonly period: Micros;
}

/**
 * A subscriber that has more to do than that. ZeroMQ's own thread, `io`, takes what arrives while
 * the others block.
 */
export function listener(name: NodeId, options: ListenerOptions): NodeSpec {
  const { publisher: from, monitor: by, listening, period } = options;
  const isAlone = listening.in === 'the main loop';
  const thread = isAlone ? 'main' : 'loop';
  const timeout = isAlone ? listening.timeout : null;
  const receiving = { ...loop({ timeout, tells: isAlone ? 'health' : 'program' }), thread };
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
  /** The node that it looks after. */
  readonly of: NodeId;
  /** How long it does without a heartbeat. */
  readonly patience: Micros;
  /** When it tells the node to stop, and how long it waits for that. */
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
