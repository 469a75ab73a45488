/**
 * RPC library: RPCClient and RPCServer over ZeroMQ's REQ and REP sockets, as its author describes
 * them in "Summary of My Explorative Work on the RPC Library". The client is the Lazy Pirate from
 * chapter 4 of the ZeroMQ guide, with a 2.5 s timeout and three attempts.
 */
import { exactly, type Range } from '../../../sim-core/base/random/integers.ts';
import { canonical } from '../../../sim-core/base/json.ts';
import type { Address, NodeId } from '../../../sim-core/base/names.ts';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { CommandSpecs } from '../../../sim-core/kernel/parts/command-spec.ts';
import {
  RANDOM,
  defineNode,
  definePart,
  type NodeSpec,
} from '../../../sim-core/kernel/parts/part.ts';
import { simplifiedSocket, type SocketOptions } from '../../shared/zeromq/index.ts';
import { NEW_ACCOUNT } from './account.ts';
import { createClientMachine, type Client } from './client.machine.ts';
import { createHttpClientMachine } from './http-client.machine.ts';
import { createHttpServerMachine } from './http-server.machine.ts';
import { createPeerMachine } from './peer.machine.ts';
import { createServerMachine, type Server } from './server.machine.ts';
import { getWorkDuration, type DedupPolicy, type Work } from './server-rules.ts';
import { createStepServerMachine, type ServerStep } from './steps.machine.ts';
import { createListenerMachine, createThreadMachine, type Thread } from './threads.machine.ts';

export { requestId, type Request } from './messages.ts';
export type { ServerStep } from './steps.machine.ts';
export { getWorkDuration, type Work } from './server-rules.ts';

/** `REQUEST_TIMEOUT` of the guide's `lpclient.py`, in microseconds. */
const REQUEST_TIMEOUT: Micros = ms(2500);

/** `REQUEST_RETRIES`: the total number of attempts per request. */
const REQUEST_RETRIES = 3;

/** Request numbers that each life of a client has for commands. A run has fewer actions. */
const MAX_COMMANDS = 1000;

export interface ClientOptions {
  /**
   * Node names, which stand for the node's `rep` socket, or socket addresses such as `Q/frontend`.
   */
  readonly servers: readonly Address[];
  /** Number of requests to make. Default: 1. */
  readonly requests?: number;
  /** Think time before each request. Default: none. */
  readonly think?: Range;
  /**
   * Procedures that a user calls, which replace `requests` and `think`. A procedure's argument is
   * its amount. Default: none.
   */
  readonly commands?: CommandSpecs;
  /**
   * Timeout of each attempt, in microseconds. The client gives up after the last. With `[]`, it
   * sends once and waits forever, as a plain REQ socket does.
   */
  readonly patience?: readonly Range[];
  /** Close and reopen the socket before a retry. Default: true. */
  readonly renews?: boolean;
  /** Check that a reply matches the request. Default: true. */
  readonly compares?: boolean;
  /** Send a deadline with each request. Default: false. */
  readonly saysUntil?: boolean;
  /**
   * Socket type. A DEALER omits the empty frame that a REP expects before the body. Default: REQ.
   */
  readonly speaks?: 'REQ' | 'DEALER';
  /** Default: `LINGER` 0, as in the guide. */
  readonly socket?: SocketOptions;
}

/** The Lazy Pirate's timeouts. */
export const LAZY_PIRATE: readonly Range[] = Array.from({ length: REQUEST_RETRIES }, () =>
  exactly(REQUEST_TIMEOUT),
);

/** Exponential backoff, which the author suggests as an addition. The figures are ours. */
export const DOUBLING_BACKOFF: readonly Range[] = [1, 2, 4].map((times) =>
  exactly(REQUEST_TIMEOUT * times),
);

/**
 * Exponential backoff with up to 25% jitter either way, which spreads out clients that started
 * together.
 */
export const BACKOFF: readonly Range[] = [1, 2, 4].map((times) => ({
  low: (REQUEST_TIMEOUT * times * 3) / 4,
  high: (REQUEST_TIMEOUT * times * 5) / 4,
}));

/** Parts: `client`, and its socket `req`. */
export function rpcClient(name: NodeId, options: ClientOptions): NodeSpec {
  const { servers, commands, think = exactly(0), patience = LAZY_PIRATE } = options;
  const takesCommands = commands !== undefined;
  const requests = takesCommands ? MAX_COMMANDS : (options.requests ?? 1);
  const { renews = true, compares = true, saysUntil = false } = options;
  const getTimeout = ({ sends }: Client) => patience[sends - 1] ?? exactly(REQUEST_TIMEOUT);
  const settings = { requests, renews, compares, saysUntil, patience, takesCommands };
  const machine = getClientMachine(settings);
  const timers = { think, patience: (context: object) => getTimeout(context as Client) };
  const connects = servers.map((to) => (to.includes('/') ? to : `${to}/rep`));
  return defineNode(name, 'clients', [
    definePart({
      name: 'client',
      machine,
      timers,
      durable: [],
      ...(commands && { commands }),
      ...(saysUntil
        ? { reads: { think: ['clock'], patience: ['clock'], received: ['clock'] } }
        : {}),
    }),
    simplifiedSocket('req', options.speaks ?? 'REQ', { linger: 0, ...options.socket, connects }),
  ]);
}

type Settings = Required<
  Pick<ClientOptions, 'requests' | 'renews' | 'compares' | 'saysUntil' | 'patience'>
> & { readonly takesCommands: boolean };

const machines = new Map<string, ReturnType<typeof createClientMachine>>();

/**
 * Clients with the same settings share a state machine, so creating a hundred is as fast as
 * creating one.
 */
function getClientMachine({
  patience,
  ...settings
}: Settings): ReturnType<typeof createClientMachine> {
  const key = canonical({ ...settings, patience: patience.map((one) => ({ ...one })) });
  const cached = machines.get(key);
  if (cached) return cached;
  const lengths = patience.map(({ low, high }) => Math.floor((low + high) / 2));
  const machine = createClientMachine({
    ...settings,
    hasTimeout: patience.length > 0,
    sends: Math.max(1, patience.length),
    getTimeout: ({ sends }) => lengths[sends - 1] ?? REQUEST_TIMEOUT,
  });
  machines.set(key, machine);
  return machine;
}

export interface ServerOptions {
  readonly work: Work;
  /** Deduplication policy. Default: `nothing`. */
  readonly remembers?: DedupPolicy;
  /** Apply each request to an account, and reply with the balance. Default: false. */
  readonly keepsAccount?: boolean;
  /** A server behind a proxy connects to the proxy. By default the socket binds. */
  readonly socket?: SocketOptions;
}

/** Parts: `server`, and its socket `rep`. */
export function rpcServer(name: NodeId, options: ServerOptions): NodeSpec {
  const { work, remembers = 'nothing', keepsAccount = false } = options;
  const durable = ['effects', 'results', ...(keepsAccount ? ['account'] : [])];
  return defineNode(name, 'servers', [
    definePart({
      name: 'server',
      machine: createServerMachine(work, remembers),
      timers: { work: (context) => (context as unknown as Pick<Server, 'takes'>).takes },
      durable,
      records: remembers === 'with the effect' ? [durable] : [],
      ...(keepsAccount && { options: { account: NEW_ACCOUNT } }),
      reads: { received: [RANDOM, 'clock'] },
    }),
    simplifiedSocket('rep', 'REP', options.socket),
  ]);
}

/**
 * A server that follows a script of steps. Parts: `server`, and its socket `rep`.
 *
 * @param takes the delay before each step
 */
export function rpcStepServer(name: NodeId, steps: readonly ServerStep[], takes: Range): NodeSpec {
  return defineNode(name, 'servers', [
    definePart({
      name: 'server',
      machine: createStepServerMachine(steps),
      timers: { step: takes },
      durable: ['effects', 'results'],
    }),
    simplifiedSocket('rep', 'REP'),
  ]);
}

/** An HTTP client. It retries when its connection breaks, up to three attempts. Parts: `client`. */
export function httpClient(name: NodeId, server: NodeId, think: Range): NodeSpec {
  const machine = createHttpClientMachine(server, REQUEST_RETRIES);
  const timers = { think, again: exactly(ms(500)) };
  return defineNode(name, 'clients', [
    definePart({ name: 'client', machine, timers, durable: [] }),
  ]);
}

/** An HTTP server with a thread per request. Parts: `server`. */
export function httpServer(name: NodeId, work: Work): NodeSpec {
  return defineNode(name, 'servers', [
    definePart({
      name: 'server',
      machine: createHttpServerMachine(work),
      timers: { work: (context) => (context as unknown as Pick<Server, 'takes'>).takes },
      durable: ['effects'],
      reads: { request: [RANDOM] },
    }),
  ]);
}

export interface PeerOptions {
  /** The other service. This service's function `f` calls that service's function `g`. */
  readonly asks: NodeId;
  /** Pause before each run of `f`, and working time in `f` before it calls `g`. */
  readonly rest: Range;
  readonly work: Range;
  /** Number of times to run `f`. Default: 1. */
  readonly turns?: number;
  /**
   * Behaviour while waiting for `g`:
   * - *blocks*: waits forever.
   * - *gives up*: makes three attempts of 2.5 s each.
   * - *serves meanwhile*: waits forever, but keeps serving requests.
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
      machine: createPeerMachine({ turns, sends, servesMeanwhile }),
      timers: { rest, work, patience: exactly(REQUEST_TIMEOUT) },
      durable: [],
    }),
    simplifiedSocket('req', servesMeanwhile ? 'DEALER' : 'REQ', { linger: 0, connects }),
    simplifiedSocket('rep', servesMeanwhile ? 'ROUTER' : 'REP'),
  ]);
}

export interface ThreadsOptions {
  readonly work: Work;
  /** Let all threads write to the server's one socket, which ZeroMQ forbids. Default: false. */
  readonly shareSocket?: boolean;
  /** Reply to an already executed request from an in-memory cache. Default: false. */
  readonly remembers?: boolean;
}

/** Parts: `server`, its socket `router`, and a `thread` for each request in progress. */
export function rpcThreads(name: NodeId, options: ThreadsOptions): NodeSpec {
  const { work, shareSocket = false, remembers = false } = options;
  const takes = ({ random, request }: Thread) => getWorkDuration(work, 0, random, request.client);
  return defineNode(name, 'servers', [
    definePart({
      name: 'server',
      machine: createListenerMachine(remembers),
      timers: {},
      durable: [],
    }),
    definePart({
      name: 'thread',
      machine: createThreadMachine(shareSocket),
      timers: { work: (context) => takes(context as unknown as Thread) },
      durable: [],
      instances: true,
      reads: { start: [RANDOM] },
    }),
    simplifiedSocket('router', 'ROUTER'),
  ]);
}
