/**
 * Scenario: clients, a queue and two workers. Depending on the variant, the queue restarts, a
 * worker is slow, or there is no fault.
 */
import { ratio, type Range } from '../../../../sim-core/base/random/integers.ts';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import {
  executedTwice,
  jobGivenToABusyWorker,
  jobGivenToADeadWorker,
  workersWaitForever,
} from '../../protocol/pirate/claims.ts';
import {
  pirateQueue,
  pirateWorker,
  type QueueOptions,
  type WorkerOptions,
} from '../../protocol/pirate/index.ts';
import { answeredOrGivenUp } from '../../protocol/claims.ts';
import { rpcClient, type ClientOptions, type Work } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, prose } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  /**
   * The injected fault. The `queue` and `worker` options choose the countermeasure independently.
   */
  readonly fault: 'none' | 'the queue restarts' | 'a worker is slow';
  readonly queue?: QueueOptions;
  readonly worker?: Pick<WorkerOptions, 'pattern' | 'afterSilence'>;
}

const SIMPLE = { pattern: 'simple' } as const;

/**
 * Heartbeats only renew a worker's entry in the ready list, so a busy worker gets no second job.
 * This lets the other bugs be shown on their own.
 */
const RENEW = { heartbeatsList: false };

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  simple: { fault: 'the queue restarts', queue: SIMPLE, worker: SIMPLE },
  ghost: { fault: 'the queue restarts' },
  'next-worker': { fault: 'the queue restarts', queue: { mandatory: true } },
  'same-socket': { fault: 'the queue restarts', worker: { afterSilence: 'same socket' } },
  'heartbeats-list': { fault: 'none' },
  'heartbeats-renew': { fault: 'none', queue: RENEW },
  slow: { fault: 'a worker is slow', queue: RENEW },
  keys: { fault: 'a worker is slow', queue: { ...RENEW, keys: true } },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`The claim depends on elapsed time: a worker gives up on the queue after a
    period of silence, and the heartbeats never stop.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const isRestarted = config.fault === 'the queue restarts';
  const downtime = ms(parameters['away'] ?? 3500);
  return {
    nodes: [...(isRestarted ? RESTART_CLIENTS : BUSY_CLIENTS), ...createPool(config, POOL.workers)],
    network: reliableNetwork,
    script: isRestarted ? restartAfterA(downtime) : [],
    claims: createClaims(variant),
    ends: config.fault === 'none' ? seconds(8) : seconds(19),
  };
}

const POOL = { queue: 'Q', workers: ['W1', 'W2'] };

const BUSY_CLIENTS = ['A', 'B', 'C'].map((name) =>
  client(name, { requests: 4, think: upTo(1000) }),
);

/**
 * The queue crashes after A has been served. When B calls, the queue has restarted or is about to.
 */
const RESTART_CLIENTS = [
  client('A', { think: upTo(1000) }),
  client('B', { think: { low: ms(4000), high: ms(11_000) } }),
];

function client(name: string, options: Omit<ClientOptions, 'servers'>): NodeSpec {
  return rpcClient(name, { servers: ['Q/frontend'], ...options });
}

function restartAfterA(downtime: number) {
  const served = { kind: 'end', node: 'A' } as const;
  return [
    when(served, crash('Q')),
    when({ kind: 'crash', node: 'Q', after: served }, restart('Q'), { after: downtime }),
  ];
}

const WORK = { takes: [{ low: ms(200), high: ms(400) }] };

/** Work that is occasionally slow, which `ppworker.py` calls a CPU overload. */
const SLOW: Work = {
  ...WORK,
  slow: { chance: ratio(1, 30), takes: { low: seconds(3), high: seconds(3) } },
};

function createPool(
  { fault, queue, worker }: VariantConfig,
  workers: readonly string[],
): readonly NodeSpec[] {
  const work = fault === 'a worker is slow' ? SLOW : WORK;
  return [
    pirateQueue('Q', queue),
    ...workers.map((name) => pirateWorker(name, { queue: 'Q', work, ...worker })),
  ];
}

function createClaims(variant: string) {
  return selectClaims(lesson, variant, [
    workersWaitForever(POOL),
    jobGivenToADeadWorker(POOL),
    jobGivenToABusyWorker(POOL),
    executedTwice(),
    answeredOrGivenUp(ms(7500)),
  ]);
}

function upTo(millis: number): Range {
  return { low: 0, high: ms(millis) };
}

/**
 * Returns null for variants in which a worker has to give up on the queue. That takes elapsed time,
 * which model checking ignores. For the same reason, the other variants' models disable the
 * heartbeat timeouts of both queue and worker.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  const config = lookUp(VARIANTS, variant);
  const common = {
    network: reliableNetwork,
    claims: createClaims(variant),
    disabled: ['socket/rcvtimeo', 'queue/poll'],
  };
  if (config.queue === SIMPLE) return { ...common, ...callAfterRestart(config) };
  if (config.fault === 'the queue restarts') return null;
  return { ...common, ...(config.fault === 'none' ? threeJobs(config) : oneJobRetried(config)) };
}

type ModelSetup = Omit<MinimalModel, 'network' | 'claims' | 'disabled'>;

/** The queue restarts after one client has been served, and then the other client calls. */
function callAfterRestart(config: VariantConfig): ModelSetup {
  const clients = ['A', 'B'].map((name) => client(name, { think: upTo(100) }));
  return {
    nodes: [...clients, ...createPool(config, ['W1'])],
    script: [when({ kind: 'end' }, crash('Q')), when({ kind: 'crash' }, restart('Q'))],
    whenIdle: ['client/patience', 'client/think'],
    eager: ['Q>A', 'Q>B', 'A>Q', 'B>Q'],
  };
}

/** Three jobs and one worker, whose heartbeat is due when it finishes the first job. */
function threeJobs(config: VariantConfig): ModelSetup {
  const heartbeatIsDue = { type: 'clockStep', node: 'W1', by: seconds(1) } as const;
  return {
    nodes: [
      client('A', { requests: 2, think: upTo(100) }),
      client('B', { think: upTo(100) }),
      ...createPool(config, ['W1']),
    ],
    script: [when({ kind: 'step', node: 'W1', enters: 'busy' }, heartbeatIsDue)],
    whenIdle: ['client/patience'],
    eager: ['Q>A', 'Q>B', 'A>Q', 'B>Q', 'Q>W1'],
  };
}

/** A may time out once, at any point. */
function oneJobRetried(config: VariantConfig): ModelSetup {
  const timeout = [upTo(100), upTo(100)];
  return {
    nodes: [
      client('A', { think: upTo(100), patience: timeout }),
      ...createPool(config, POOL.workers),
    ],
    script: [],
    whenIdle: ['client/think'],
    eager: ['Q>A', 'A>Q'],
  };
}
