/**
 * FlowKit (Flowminder): database queries that take minutes, and a result cache that several
 * processes share. The processes use Redis to agree on who creates each table.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import { address, type NodeId } from '../../../sim-core/base/names.ts';
import { ms } from '../../../sim-core/base/time.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../sim-core/kernel/parts/part.ts';
import { lock } from '../../locks/protocol/index.ts';
import { connections } from './postgres/index.ts';
import {
  inProcess,
  redisClient,
  redisServer,
  type RedisOptions,
} from '../../shared/redis/index.ts';
import { simplifiedSocket } from '../../shared/zeromq/index.ts';
import { apiMachine } from './nodes/api.machine.ts';
import { httpMachine } from './nodes/http.machine.ts';
import { keeperMachine } from './nodes/keeper.machine.ts';
import { poolMachine } from './nodes/pool.machine.ts';
import { action } from './programs/action.ts';
import { apiRequest } from './programs/api-request.ts';
import { broker } from './programs/broker.ts';
import { claimant, QUERY_LOCK, type ClaimantOptions } from './programs/claimant.ts';
import {
  flowclient,
  type FlowClientOptions,
  type FlowClientTiming,
} from './programs/flowclient.ts';
import { job, type JobOptions } from './programs/job.ts';
import { maker, type MakerOptions } from './programs/maker.ts';
import { user, type Step, type UserOptions } from './programs/user.ts';
import { findCycle, type Queries } from './nodes/queries.ts';
import { serverMachine } from './nodes/server.machine.ts';
import { queryScripts, type MachineOptions } from './nodes/scripts.ts';

export type { MachinePiece } from './programs/maker.ts';
export type { Step } from './programs/user.ts';
export { query, type Queries } from './nodes/queries.ts';

/**
 * FlowKit's defaults: five threads, six connections and one poll per second. `builds` is our own
 * value.
 */
const DEFAULTS = {
  threads: 5,
  connections: 6,
  /** Python's default: the number of cores plus four. */
  serverThreads: 8,
  poll: { low: ms(1000), high: ms(1000) },
  builds: { low: ms(20), high: ms(80) },
};

export interface FlowMachineOptions extends Partial<
  Omit<JobOptions & UserOptions, 'queries' | 'steps'>
> {
  readonly redis: NodeId;
  /** The replica to connect to if `redis` fails. */
  readonly redisCopy?: NodeId;
  readonly database: NodeId;
  readonly queries: Queries;
  /** The steps of each user, by name. */
  readonly users: Readonly<Record<string, readonly Step[]>>;
  /** True if the process accepts FlowAPI's requests on a ROUTER socket. */
  readonly serves?: boolean;
  /** True if a failed query is rerun when it is requested again. False in FlowKit. */
  readonly retriesFailed?: boolean;
  /** True if query states are stored only in the process. FlowKit stores them in Redis. */
  readonly isKeptInProcess?: boolean;
  /** Users that register a new query, and may also store it. */
  readonly makers?: Readonly<Record<string, MakerOptions & { readonly rest: Range }>>;
  /** True if no other process creates tables. Defaults to false. */
  readonly isAlone?: boolean;
  /** Size of the query pool. */
  readonly threads?: number;
  /** Size of the server pool, whose threads submit queries. */
  readonly serverThreads?: number;
  readonly connections?: number;
  readonly poll?: Range;
  /** Time to build the SQL text of a query that has dependencies. */
  readonly builds?: Range;
}

/** Default behaviour. A lesson must opt in to each bug that it demonstrates. */
const DEFAULT_BEHAVIOUR = {
  queues: 'caller',
  reads: 'once',
  stores: 'dependencies first',
  records: 'over its own',
  buildsAgain: false,
  ifNotExists: false,
  lease: null,
} as const;

/** Creates a FlowMachine process. */
export function flowMachine(name: NodeId, options: FlowMachineOptions): NodeSpec {
  const { redis, database, users, poll = DEFAULTS.poll, builds = DEFAULTS.builds } = options;
  const {
    isAlone = false,
    threads = DEFAULTS.threads,
    connections: size = DEFAULTS.connections,
  } = options;
  const config = { ...DEFAULT_BEHAVIOUR, ...options };
  const cycle = findCycle(options.queries);
  const needs = cycle?.map((one, index) => `${one} needs ${cycle[index + 1] ?? cycle[0]}`);
  assert(cycle === null, `queries have no dependency cycle, but ${needs?.join(', and ')}`);
  assert(threads > 0 && size > 0, `${name} has at least one thread and one connection`);
  assert(config.lease === null || config.lease > 0, `the lease of ${name} is positive`);
  return defineNode(name, 'flowmachines', [
    ...Object.entries(users).map(([userName, steps]) => user(userName, { ...config, steps }, poll)),
    ...Object.entries(options.makers ?? {}).map(([userName, { rest, ...makerOptions }]) =>
      maker(userName, makerOptions, rest),
    ),
    definePart({
      name: 'pool',
      machine: poolMachine,
      timers: {},
      durable: [],
      options: { threads, isAlone },
    }),
    ...(config.lease === null ? [] : [keeper(config.lease)]),
    job(config, { poll, builds }),
    ...(options.serves ? serverParts(options) : []),
    options.isKeptInProcess
      ? inProcess(queryScripts())
      : redisClient(redis, ...(options.redisCopy ? [options.redisCopy] : [])),
    connections(database, size),
  ]);
}

function serverParts(options: FlowMachineOptions): readonly Part[] {
  const { retriesFailed = false, queries } = options;
  const { serverThreads = DEFAULTS.serverThreads } = options;
  return [
    definePart({
      name: 'server',
      machine: serverMachine,
      timers: {},
      durable: [],
      options: { threads: serverThreads },
    }),
    action({ retriesFailed, queries }),
    simplifiedSocket('router', 'ROUTER'),
  ];
}

export interface FlowApiOptions {
  /** The FlowMachine processes. Each socket connects to all of them. */
  readonly flowmachines: readonly NodeId[];
  /** Timeout before a retry. If omitted, the node waits forever, as FlowAPI does. */
  readonly patience?: Range;
}

/** Creates FlowAPI, which translates HTTP requests into ZeroMQ requests. */
export function flowApi(name: NodeId, { flowmachines, patience }: FlowApiOptions): NodeSpec {
  const connects = flowmachines.map((one) => address(one, 'router'));
  return defineNode(name, 'servers', [
    definePart({
      name: 'api',
      machine: apiMachine,
      timers: {},
      durable: [],
      options: { connects },
    }),
    apiRequest(patience ?? null),
    { ...simplifiedSocket('req', 'REQ'), instances: true },
  ]);
}

/** Creates a broker in front of FlowMachine. @param timeout the redelivery timeout */
export function flowBroker(name: NodeId, flowmachine: NodeId, timeout: Range): NodeSpec {
  return defineNode(name, 'queues', [
    broker(timeout),
    simplifiedSocket('router', 'ROUTER'),
    simplifiedSocket('req', 'REQ', { connects: [address(flowmachine, 'router')] }),
  ]);
}

/** Creates a client that uses flowclient. */
export function flowClient(
  name: NodeId,
  api: NodeId,
  options: FlowClientOptions,
  timing: FlowClientTiming,
): NodeSpec {
  return defineNode(name, 'clients', [
    flowclient(options, timing),
    definePart({
      name: 'http',
      machine: httpMachine,
      timers: {},
      durable: [],
      options: { server: api },
    }),
  ]);
}

export interface ClaimantsOptions extends Pick<
  ClaimantOptions,
  'query' | 'takes' | 'by' | 'looksAgain'
> {
  readonly database: NodeId;
  readonly redis?: NodeId;
  /** Start time of each user. */
  readonly users: Readonly<Record<string, Range>>;
}

/** Creates a FlowMachine process as it worked before it had a query state machine. */
export function flowMachineOf2018(name: NodeId, options: ClaimantsOptions): NodeSpec {
  const { database, redis, users, ...claimantOptions } = options;
  return defineNode(name, 'flowmachines', [
    ...Object.entries(users).map(([userName, rest]) =>
      claimant(userName, claimantOptions, { rest, poll: DEFAULTS.poll }),
    ),
    connections(database, DEFAULTS.connections),
    ...(claimantOptions.by === 'an RLock' ? [lock(QUERY_LOCK, 'RLock')] : []),
    ...(redis ? [redisClient(redis)] : []),
  ]);
}

/** @param lease in milliseconds */
function keeper(lease: number): Part {
  const half = { low: ms(lease / 2), high: ms(lease / 2) };
  return definePart({
    name: 'keeper',
    machine: keeperMachine,
    durable: [],
    timers: { renews: half },
    options: { lease },
  });
}

/** Creates a Redis server with the scripts of the query state machine. */
export function flowRedis(name: NodeId, options: RedisOptions & MachineOptions = {}): NodeSpec {
  const { isNumbered = false, isInRedis = false, ...redis } = options;
  return redisServer(name, { ...redis, scripts: queryScripts({ isNumbered, isInRedis }) });
}
