/**
 * The RPC library: RPCClient and RPCServer over ZeroMQ's REQ and REP, as its author describes them
 * in "Summary of My Explorative Work on the RPC Library". The client is the Lazy Pirate of the
 * ZeroMQ guide, chapter 4: 2.5 s, and three sends in all.
 */
import type { Range } from '../../base/integers.ts';
import { canonical } from '../../base/json.ts';
import type { Address, NodeId } from '../../base/names.ts';
import { ms, type Micros } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec } from '../../kernel/part.ts';
import { simplifiedSocket, type SocketOptions } from '../zeromq/index.ts';
import { clientChart, type Client } from './client.machine.ts';
import { httpClientChart } from './http-client.machine.ts';
import { httpServerChart } from './http-server.machine.ts';
import { peerChart } from './peer.machine.ts';
import { serverChart, type Server } from './server.machine.ts';
import { timeFor, type Remembers, type Work } from './serving.ts';
import { stepServerChart, type ServerStep } from './steps.machine.ts';
import { listenerChart, threadChart, type Thread } from './threads.machine.ts';

export { requestId, type Request } from './messages.ts';
export type { ServerStep } from './steps.machine.ts';
export { timeFor, type Work } from './serving.ts';

/** `REQUEST_TIMEOUT` of the guide's `lpclient.py`, in microseconds. */
const REQUEST_TIMEOUT: Micros = ms(2500);

/** `REQUEST_RETRIES`: how often a request is sent in all. */
const REQUEST_RETRIES = 3;

export interface ClientOptions {
  /** Nodes, which are asked at their `rep`, or sockets: `Q/frontend`. */
  readonly servers: readonly Address[];
  /** How many requests it makes. Usual: one. */
  readonly requests?: number;
  /** Before each. */
  readonly think: Range;
  /**
   * How long it waits for an answer, by the number of the send, in microseconds; after the last of
   * them it gives up. `[]`: it sends once and waits for ever, as REQ does by itself.
   */
  readonly patience?: readonly Range[];
  /** Whether it closes its socket before it asks again. Usual: yes. */
  readonly renews?: boolean;
  /** Whether it looks if an answer is to its request. Usual: yes. */
  readonly compares?: boolean;
  /** Whether a request says until when its answer is wanted. Usual: no. */
  readonly saysUntil?: boolean;
  /** A DEALER sends no empty frame before the body, and a REP wants one. Usual: REQ. */
  readonly speaks?: 'REQ' | 'DEALER';
  /** Usual: `LINGER` 0, as in the guide. */
  readonly socket?: SocketOptions;
}

/** The Lazy Pirate's. */
export const LAZY_PIRATE: readonly Range[] = Array.from({ length: REQUEST_RETRIES }, () =>
  exactly(REQUEST_TIMEOUT),
);

/** Twice as long each time: what the author says could be added. The figures are ours. */
export const DOUBLED: readonly Range[] = [1, 2, 4].map((times) => exactly(REQUEST_TIMEOUT * times));

/** The same, and up to a quarter more or less by luck: clients that began together part. */
export const BACKOFF: readonly Range[] = [1, 2, 4].map((times) => ({
  low: (REQUEST_TIMEOUT * times * 3) / 4,
  high: (REQUEST_TIMEOUT * times * 5) / 4,
}));

/** Parts: `client`, and its socket `req`. */
export function rpcClient(name: NodeId, options: ClientOptions): NodeSpec {
  const { servers, requests = 1, think, patience = LAZY_PIRATE } = options;
  const { renews = true, compares = true, saysUntil = false } = options;
  const waits = ({ sends }: Client) => patience[sends - 1] ?? exactly(REQUEST_TIMEOUT);
  const machine = chartFor({ requests, renews, compares, saysUntil, patience });
  const timers = { think, patience: (context: object) => waits(context as Client) };
  const connects = servers.map((to) => (to.includes('/') ? to : `${to}/rep`));
  return defineNode(name, 'clients', [
    definePart({
      name: 'client',
      machine,
      timers,
      durable: [],
      ...(saysUntil
        ? { reads: { think: ['clock'], patience: ['clock'], received: ['clock'] } }
        : {}),
    }),
    simplifiedSocket('req', options.speaks ?? 'REQ', { linger: 0, ...options.socket, connects }),
  ]);
}

type Settings = Required<
  Pick<ClientOptions, 'requests' | 'renews' | 'compares' | 'saysUntil' | 'patience'>
>;

const charts = new Map<string, ReturnType<typeof clientChart>>();

/** Clients with the same settings share a chart: a hundred of them are made as fast as one. */
function chartFor({ patience, ...settings }: Settings): ReturnType<typeof clientChart> {
  const key = canonical({ ...settings, patience: patience.map((one) => ({ ...one })) });
  const known = charts.get(key);
  if (known) return known;
  const lengths = patience.map(({ low, high }) => Math.floor((low + high) / 2));
  const chart = clientChart({
    ...settings,
    isPatient: patience.length > 0,
    sends: Math.max(1, patience.length),
    patienceOf: ({ sends }) => lengths[sends - 1] ?? REQUEST_TIMEOUT,
  });
  charts.set(key, chart);
  return chart;
}

export interface ServerOptions {
  readonly work: Work;
  /** Usual: nothing. */
  readonly remembers?: Remembers;
  /** One that works for a proxy connects to it. Usual: it binds. */
  readonly socket?: SocketOptions;
}

/** Parts: `server`, and its socket `rep`. */
export function rpcServer(name: NodeId, options: ServerOptions): NodeSpec {
  const { work, remembers = 'nothing' } = options;
  return defineNode(name, 'servers', [
    definePart({
      name: 'server',
      machine: serverChart(work, remembers),
      timers: { work: (context) => (context as unknown as Pick<Server, 'takes'>).takes },
      durable: ['effects', 'results'],
      reads: { received: ['luck', 'clock'] },
    }),
    simplifiedSocket('rep', 'REP', options.socket),
  ]);
}

/**
 * A server that does what it is told, step by step. Parts: `server`, and its socket `rep`.
 *
 * @param takes how long it is until each step
 */
export function rpcStepServer(name: NodeId, steps: readonly ServerStep[], takes: Range): NodeSpec {
  return defineNode(name, 'servers', [
    definePart({
      name: 'server',
      machine: stepServerChart(steps),
      timers: { step: takes },
      durable: ['effects', 'results'],
    }),
    simplifiedSocket('rep', 'REP'),
  ]);
}

/** Over HTTP. Parts: `client`. It asks again when its connection breaks, three times in all. */
export function httpClient(name: NodeId, server: NodeId, think: Range): NodeSpec {
  const machine = httpClientChart(server, REQUEST_RETRIES);
  const timers = { think, again: exactly(ms(500)) };
  return defineNode(name, 'clients', [
    definePart({ name: 'client', machine, timers, durable: [] }),
  ]);
}

/** Over HTTP, with a thread for each request. Parts: `server`. */
export function httpServer(name: NodeId, work: Work): NodeSpec {
  return defineNode(name, 'servers', [
    definePart({
      name: 'server',
      machine: httpServerChart(work),
      timers: { work: (context) => (context as unknown as Pick<Server, 'takes'>).takes },
      durable: ['effects'],
      reads: { request: ['luck'] },
    }),
  ]);
}

export interface PeerOptions {
  /** Whose `g` its `f` asks for. */
  readonly asks: NodeId;
  /** Before each of its turns, and in `f` before it asks. */
  readonly rest: Range;
  readonly work: Range;
  /** How often it runs its `f`. Usual: once. */
  readonly turns?: number;
  /**
   * *blocks*: it waits for ever. *gives up*: after 2.5 s, three times. *serves meanwhile*: it waits
   * for ever, and goes on answering.
   */
  readonly waiting: 'blocks' | 'gives up' | 'serves meanwhile';
}

/** A service with one thread. Parts: `peer`, and its sockets `req` and `rep`. */
export function rpcPeer(name: NodeId, options: PeerOptions): NodeSpec {
  const { asks, rest, work, turns = 1, waiting } = options;
  const servesMeanwhile = waiting === 'serves meanwhile';
  const sends = waiting === 'gives up' ? REQUEST_RETRIES : 0;
  const connects = [`${asks}/rep`];
  return defineNode(name, 'services', [
    definePart({
      name: 'peer',
      machine: peerChart({ turns, sends, servesMeanwhile }),
      timers: { rest, work, patience: exactly(REQUEST_TIMEOUT) },
      durable: [],
    }),
    simplifiedSocket('req', servesMeanwhile ? 'DEALER' : 'REQ', { linger: 0, connects }),
    simplifiedSocket('rep', servesMeanwhile ? 'ROUTER' : 'REP'),
  ]);
}

export interface ThreadsOptions {
  readonly work: Work;
  /** Whether the threads write to the server's one socket, which ZeroMQ forbids. Usual: no. */
  readonly shareSocket?: boolean;
  /** Whether it answers a request that it has carried out from memory. Usual: no. */
  readonly remembers?: boolean;
}

/** Parts: `server`, its socket `router`, and a `thread` for each request that it has in hand. */
export function rpcThreads(name: NodeId, options: ThreadsOptions): NodeSpec {
  const { work, shareSocket = false, remembers = false } = options;
  const takes = ({ luck, request }: Thread) => timeFor(work, 0, luck, request.client);
  return defineNode(name, 'servers', [
    definePart({ name: 'server', machine: listenerChart(remembers), timers: {}, durable: [] }),
    definePart({
      name: 'thread',
      machine: threadChart(shareSocket),
      timers: { work: (context) => takes(context as unknown as Thread) },
      durable: [],
      instances: true,
      reads: { start: ['luck'] },
    }),
    simplifiedSocket('router', 'ROUTER'),
  ]);
}

function exactly(micros: Micros): Range {
  return { low: micros, high: micros };
}
