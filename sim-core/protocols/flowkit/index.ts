/**
 * FlowKit (Flowminder): queries on a database that take minutes, and a cache of their results that
 * several processes share. Who makes which table is agreed on in Redis.
 */
import { assert } from '../../base/assert.ts';
import type { Range } from '../../base/integers.ts';
import { address, type NodeId } from '../../base/names.ts';
import { ms } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import { lock } from '../locks/index.ts';
import { connections } from '../postgres/index.ts';
import { inProcess, redisClient, redisServer, type RedisOptions } from '../redis/index.ts';
import { simplifiedSocket } from '../zeromq/index.ts';
import { apiChart } from './api.machine.ts';
import { httpChart } from './http.machine.ts';
import { keeperChart } from './keeper.machine.ts';
import { poolChart } from './pool.machine.ts';
import { action } from './programs/action.ts';
import { apiRequest } from './programs/api-request.ts';
import { broker } from './programs/broker.ts';
import { claimant, QUERY_LOCK, type Claiming } from './programs/claimant.ts';
import { flowclient, type Asking, type AskingPace } from './programs/flowclient.ts';
import { job, type Working } from './programs/job.ts';
import { maker, type Making } from './programs/maker.ts';
import { user, type Step, type Using } from './programs/user.ts';
import { circleIn, type Queries } from './queries.ts';
import { serverChart } from './server.machine.ts';
import { queryScripts, type MachineOptions } from './scripts.ts';

export type { Piece } from './programs/maker.ts';
export type { Step } from './programs/user.ts';
export { query, type Queries } from './queries.ts';

/** As FlowKit has it: five threads, one connection more, a look each second. `builds` is ours. */
const DEFAULTS = {
  threads: 5,
  connections: 6,
  /** Python’s: as many as the machine has cores, and four. */
  serverThreads: 8,
  poll: { low: ms(1000), high: ms(1000) },
  builds: { low: ms(20), high: ms(80) },
};

export interface FlowMachineOptions extends Partial<Omit<Working & Using, 'queries' | 'steps'>> {
  readonly redis: NodeId;
  /** Where it connects when that one is gone. */
  readonly redisCopy?: NodeId;
  readonly database: NodeId;
  readonly queries: Queries;
  /** What those do who use it, each by name. */
  readonly users: Readonly<Record<string, readonly Step[]>>;
  /** Whether it takes requests of FlowAPI, on its ROUTER. */
  readonly serves?: boolean;
  /** Whether a failed query is begun again when it is asked for. FlowKit: no. */
  readonly retriesFailed?: boolean;
  /** Whether what it knows of queries is in the process alone. FlowKit: no, in Redis. */
  readonly isKeptInProcess?: boolean;
  /** Those who look at a new query, or store it. */
  readonly makers?: Readonly<Record<string, Making & { readonly rest: Range }>>;
  /** Whether it is the only process that makes tables. Usual: no. */
  readonly isAlone?: boolean;
  /** Of the query pool. */
  readonly threads?: number;
  /** Of the server pool: they hand queries in. */
  readonly serverThreads?: number;
  readonly connections?: number;
  readonly poll?: Range;
  /** How long it takes to make the text of a query’s SQL, if it needs others. */
  readonly builds?: Range;
}

/** What is usual: each mistake that a lesson is about is asked for. */
const USUAL = {
  queues: 'caller',
  reads: 'once',
  stores: 'dependencies first',
  records: 'over its own',
  buildsAgain: false,
  ifNotExists: false,
  lease: null,
} as const;

/** A process with FlowMachine in it. */
export function flowMachine(name: NodeId, options: FlowMachineOptions): NodeSpec {
  const { redis, database, users, poll = DEFAULTS.poll, builds = DEFAULTS.builds } = options;
  const {
    isAlone = false,
    threads = DEFAULTS.threads,
    connections: size = DEFAULTS.connections,
  } = options;
  const how = { ...USUAL, ...options };
  const circle = circleIn(options.queries);
  const needs = circle?.map((one, place) => `${one} needs ${circle[place + 1] ?? circle[0]}`);
  assert(circle === null, `no query needs itself, but ${needs?.join(', and ')}`);
  assert(threads > 0 && size > 0, `${name} has a thread and a connection`);
  assert(how.lease === null || how.lease > 0, `the lease of ${name} lasts for a while`);
  return defineNode(name, 'flowmachines', [
    ...Object.entries(users).map(([who, steps]) => user(who, { ...how, steps }, poll)),
    ...Object.entries(options.makers ?? {}).map(([who, { rest, ...making }]) =>
      maker(who, making, rest),
    ),
    definePart({
      name: 'pool',
      machine: poolChart,
      timers: {},
      durable: [],
      options: { threads, isAlone },
    }),
    ...(how.lease === null ? [] : [keeper(how.lease)]),
    job(how, { poll, builds }),
    ...(options.serves ? serving(options) : []),
    options.isKeptInProcess
      ? inProcess(queryScripts())
      : redisClient(redis, ...(options.redisCopy ? [options.redisCopy] : [])),
    connections(database, size),
  ]);
}

function serving(options: FlowMachineOptions): readonly Part[] {
  const { retriesFailed = false, queries } = options;
  const { serverThreads = DEFAULTS.serverThreads } = options;
  return [
    definePart({
      name: 'server',
      machine: serverChart,
      timers: {},
      durable: [],
      options: { threads: serverThreads },
    }),
    action({ retriesFailed, queries }),
    simplifiedSocket('router', 'ROUTER'),
  ];
}

export interface FlowApiOptions {
  /** Where its sockets connect: to all of them. */
  readonly flowmachines: readonly NodeId[];
  /** How long it waits for an answer before it asks again; left out: for ever, as FlowAPI does. */
  readonly patience?: Range;
}

/** FlowAPI: HTTP on the one side, ZeroMQ on the other. */
export function flowApi(name: NodeId, { flowmachines, patience }: FlowApiOptions): NodeSpec {
  const connects = flowmachines.map((one) => address(one, 'router'));
  return defineNode(name, 'servers', [
    definePart({
      name: 'api',
      machine: apiChart,
      timers: {},
      durable: [],
      options: { connects },
    }),
    apiRequest(patience ?? null),
    { ...simplifiedSocket('req', 'REQ'), instances: true },
  ]);
}

/** Stands in FlowMachine’s place, and hands on to it. @param patience until it hands out again */
export function flowBroker(name: NodeId, flowmachine: NodeId, patience: Range): NodeSpec {
  return defineNode(name, 'queues', [
    broker(patience),
    simplifiedSocket('router', 'ROUTER'),
    simplifiedSocket('req', 'REQ', { connects: [address(flowmachine, 'router')] }),
  ]);
}

/** A program that uses flowclient. */
export function flowClient(name: NodeId, api: NodeId, asking: Asking, pace: AskingPace): NodeSpec {
  return defineNode(name, 'clients', [
    flowclient(asking, pace),
    definePart({
      name: 'http',
      machine: httpChart,
      timers: {},
      durable: [],
      options: { server: api },
    }),
  ]);
}

export interface ClaimantsOptions extends Pick<Claiming, 'query' | 'takes' | 'by' | 'looksAgain'> {
  readonly database: NodeId;
  readonly redis?: NodeId;
  /** When each of those who use it begins. */
  readonly users: Readonly<Record<string, Range>>;
}

/** A process with FlowMachine in it, as it was before its state machine. */
export function flowMachineOf2018(name: NodeId, options: ClaimantsOptions): NodeSpec {
  const { database, redis, users, ...claiming } = options;
  return defineNode(name, 'flowmachines', [
    ...Object.entries(users).map(([who, rest]) =>
      claimant(who, claiming, { rest, poll: DEFAULTS.poll }),
    ),
    connections(database, DEFAULTS.connections),
    ...(claiming.by === 'an RLock' ? [lock(QUERY_LOCK, 'RLock')] : []),
    ...(redis ? [redisClient(redis)] : []),
  ]);
}

/** @param lease in milliseconds */
function keeper(lease: number): Part {
  const half = { low: ms(lease / 2), high: ms(lease / 2) };
  return definePart({
    name: 'keeper',
    machine: keeperChart,
    durable: [],
    timers: { renews: half },
    options: { lease },
  });
}

/** Redis, with the scripts of the query machine. */
export function flowRedis(name: NodeId, options: RedisOptions & MachineOptions = {}): NodeSpec {
  const { isNumbered = false, isInRedis = false, ...redis } = options;
  return redisServer(name, { ...redis, scripts: queryScripts({ isNumbered, isInRedis }) });
}
