/**
 * Kernel benchmark with many nodes. The workloads are:
 * - a ZeroMQ worker pool with 100 clients
 * - a ring of 50 members with 10,000 jobs, which is resized
 * - FlowKit with 50 clients and 200 queries
 * - a master that gathers replies from 200 workers in each of 100 rounds
 * - as baselines, Raft when idle and with as many clients as the pool
 *
 * Every trace event counts here, because these runs consist mostly of socket calls and callbacks
 * between messages.
 */
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import { runWorld } from '../../../sim-core/kernel/run-world.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { BOUNDS } from '../../../sim-core/kernel/world/world.ts';
import type { Network } from '../../../sim-core/network/rules.ts';
import {
  flowMachine,
  flowRedis,
  query,
  type Queries,
  type Step,
} from '../../../scenarios/queries/protocol/index.ts';
import {
  component,
  dispatching,
  iscatter,
  registerTable,
  serving,
} from '../../../scenarios/proxy/protocol/index.ts';
import { pirateQueue, pirateWorker } from '../../../scenarios/rpc/protocol/pirate/index.ts';
import { postgres } from '../../../scenarios/queries/protocol/postgres/index.ts';
import { raftClient, raftServer, register } from '../../../scenarios/raft/protocol/index.ts';
import { ring } from '../../../scenarios/ring/protocol/index.ts';
import { rpcClient } from '../../../scenarios/rpc/protocol/index.ts';
import type { Figures } from '../measure/figure.ts';
import { measureSpeeds, type SeedRunner } from '../measure/rounds.ts';
import { pickSize } from '../measure/workload.ts';

const NETWORK: Network = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } }],
};

export function benchLargeClusters(): Figures {
  // A single run of some of these takes seconds, so three rounds are enough.
  const speeds = measureSpeeds(createRunners(), 3);
  return {
    'kernel.raft.everyEventPerSecond': speeds.raft,
    'kernel.raft.busy.everyEventPerSecond': speeds.busyRaft,
    'kernel.pool.everyEventPerSecond': speeds.pool,
    'kernel.pool.ofRaft': speeds.pool / speeds.raft,
    'kernel.pool.ofBusyRaft': speeds.pool / speeds.busyRaft,
    'kernel.ring.everyEventPerSecond': speeds.ring,
    'kernel.ring.ofRaft': speeds.ring / speeds.raft,
    'kernel.queries.everyEventPerSecond': speeds.queries,
    'kernel.queries.ofRaft': speeds.queries / speeds.raft,
    'kernel.queries.ofBusyRaft': speeds.queries / speeds.busyRaft,
    'kernel.proxy.everyEventPerSecond': speeds.proxy,
    'kernel.proxy.ofRaft': speeds.proxy / speeds.raft,
    'kernel.proxy.ofBusyRaft': speeds.proxy / speeds.busyRaft,
  };
}

function createRunners() {
  return {
    // Heartbeats and one command per second. Most events change nothing.
    raft: createRunner(raft(1, { low: seconds(1), high: seconds(1) }), 60),
    busyRaft: createRunner(raft(CLIENTS, THINK_TIME), 1),
    pool: createRunner(pool(), 4),
    ring: createRunner(members(), 60),
    queries: createRunner(flowKit(), 600),
    proxy: createRunner(scatterGather(100), 600),
  } satisfies Readonly<Record<string, SeedRunner>>;
}

/** @param simulated the length of a run in simulated seconds */
function createRunner(nodes: readonly NodeSpec[], simulated: number): SeedRunner {
  const stepper = standardStepper();
  const bounds = {
    ...BOUNDS,
    events: pickSize(BOUNDS.events, 2000),
    bytes: Number.MAX_SAFE_INTEGER,
  };
  const noFaults = { script: [], interventions: [], recorder: null };
  const ends = seconds(simulated);
  return (seed) =>
    runWorld({
      nodes,
      network: NETWORK,
      ...noFaults,
      bounds,
      ends,
      choices: keyedRng(seed),
      stepper,
    }).events;
}

function named(letter: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, n) => `${letter}${n + 1}`);
}

const CLIENTS = 100;
/** A client's think time between requests. */
const THINK_TIME: Range = { low: ms(1), high: ms(20) };

/** Ten workers, and clients that send one request at a time. */
function pool(): readonly NodeSpec[] {
  const work = { takes: [{ low: ms(5), high: ms(15) }] };
  return [
    pirateQueue('Q'),
    ...named('W', 10).map((name) => pirateWorker(name, { queue: 'Q', work })),
    ...named('C', CLIENTS).map((name) =>
      rpcClient(name, { servers: ['Q/frontend'], requests: 1000, think: THINK_TIME, patience: [] }),
    ),
  ];
}

/**
 * A ring of 601 positions. Member i is at position 12i and job j at 5j. The last member joins
 * halfway through.
 */
function members(): readonly NodeSpec[] {
  const names = named('M', 50);
  const places = Object.fromEntries(names.map((name, n) => [name, 12 * (n + 1)]));
  const work = Object.fromEntries(names.map((name) => [name, { low: ms(90), high: ms(110) }]));
  return ring({
    clock: { hours: 601, step: 5, places },
    jobs: 10_000,
    members: names.slice(0, -1),
    to: names,
    resize: { low: seconds(10), high: seconds(10) },
    work,
  });
}

/**
 * FlowKit with five threads. Each client stores four queries and waits for their results. Most
 * queries depend on two earlier queries.
 */
function flowKit(): readonly NodeSpec[] {
  const takes = { low: ms(50), high: ms(500) };
  const named = (n: number): string => `Q${n}`;
  const numbers = Array.from({ length: 200 }, (_, n) => n);
  const queries: Queries = Object.fromEntries(
    numbers.map((n) => {
      const needs = [n >> 1, Math.trunc(n / 3)].filter((one) => one < n).map(named);
      return [named(n), query(takes, ...new Set(needs))];
    }),
  );
  const steps = (client: number): readonly Step[] =>
    numbers
      .filter((n) => n % 50 === client)
      .flatMap((n) => [
        { does: 'store', query: named(n), after: THINK_TIME },
        { does: 'get', query: named(n), after: THINK_TIME },
      ]);
  const users = Object.fromEntries(numbers.slice(0, 50).map((n) => [`C${n + 1}`, steps(n)]));
  return [
    flowMachine('A', { queries, users, redis: 'Redis', database: 'FlowDB', threads: 5 }),
    flowRedis('Redis'),
    postgres('FlowDB'),
  ];
}

/** A round ends when all 200 workers have replied. */
function scatterGather(rounds: number): readonly NodeSpec[] {
  const workers = named('worker_', 200);
  const round = (number: number) => {
    const tasks = workers.map((name) => [name, number] as const);
    return number > rounds ? [] : [iscatter({ tag: 'train', destination_payload_list: tasks })];
  };
  const peers = { worker: workers };
  const master = component('master', {
    component_type: 'master',
    expected_peers: { worker: 200 },
    knows: peers,
    runs: [
      dispatching({
        work: { low: ms(1), high: ms(2) },
        first: round(1),
        calls: ({ before }) => round(before + 2),
      }),
      registerTable({ events: { on_update: 'worker:update:100%' }, peers }),
    ],
  });
  const answer = () => ({ tag: 'update' });
  return [
    master,
    ...workers.map((name) =>
      component(name, {
        component_type: 'worker',
        expected_peers: { master: 1 },
        knows: { master: ['master'] },
        runs: [serving({ work: { low: ms(10), high: ms(50) }, answer })],
      }),
    ),
  ];
}

function raft(clients: number, think: Range): readonly NodeSpec[] {
  const servers = named('S', 5);
  const timeout = { low: ms(150), high: ms(300) };
  return [
    ...servers.map((name) =>
      raftServer(name, {
        servers,
        electionTimeout: timeout,
        heartbeat: ms(50),
        machine: register(),
      }),
    ),
    ...named('C', clients).map((name) =>
      raftClient(name, {
        servers,
        commands: [{ op: 'write', value: 1 }],
        repeat: true,
        think,
        patience: ms(500),
      }),
    ),
  ];
}
