/**
 * Scenario: A makes a long request and B makes short ones. The variants differ in the server's
 * architecture.
 */
import { exactly } from '../../../../sim-core/base/random/integers.ts';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { pirateQueue, pirateWorker } from '../../protocol/pirate/index.ts';
import {
  replyForAnother,
  longestClientWait,
  shortRequestsWait,
} from '../../protocol/busy-claims.ts';
import { answeredOrGivenUp, threeSendsAtMost } from '../../protocol/claims.ts';
import { rpcClient, rpcServer, rpcThreads, type Work } from '../../protocol/index.ts';
import { proxy } from '../../../shared/zeromq/proxy.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, minimalModel, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  /** The socket of S that clients connect to. */
  readonly at: string;
  /** Creates S and its workers, if any. */
  readonly server: (work: Work, workers: readonly string[]) => readonly NodeSpec[];
}

const SIMPLE = { pattern: 'simple' } as const;

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  rep: { at: 'S/rep', server: (work) => [rpcServer('S', { work })] },
  'round-robin': {
    at: 'S/frontend',
    server: (work, workers) => {
      const socket = { connects: ['S/backend'] };
      return [proxy('S'), ...workers.map((name) => rpcServer(name, { work, socket }))];
    },
  },
  'ready-list': {
    at: 'S/frontend',
    server: (work, workers) => [
      pirateQueue('S', SIMPLE),
      ...workers.map((name) => pirateWorker(name, { queue: 'S', work, ...SIMPLE })),
    ],
  },
  threads: { at: 'S/router', server: (work) => [rpcThreads('S', { work })] },
  'shared-socket': {
    at: 'S/router',
    server: (work) => [rpcThreads('S', { work, shareSocket: true })],
  },
};

const SHORT = exactly(ms(20));

export const scenario: Scenario = {
  lesson,
  question,
  build,
  /**
   * Model checking covers only the ordering bug, in which threads mix up their replies. The other
   * claims are about waiting times, and model checking ignores time.
   */
  minimalModel: (variant) => {
    if (lookUp(VARIANTS, variant).at !== 'S/router')
      return minimalModel(buildCluster(variant, DEFAULTS, 1), {
        disabled: ['queue/poll', 'socket/rcvtimeo'],
        whenIdle: ORDERS.whenIdle,
      });
    return { ...buildCluster(variant, DEFAULTS, 1), disabled: [], ...ORDERS };
  },
};

const ORDERS = { whenIdle: ['client/patience'], eager: ['S>A', 'S>B'] };

const DEFAULTS = { work: 1000, workers: 2 };

function build(variant: string, parameters: Parameters): Cluster {
  return buildCluster(variant, { ...DEFAULTS, ...parameters }, 4);
}

/** @param requests how many B makes */
function buildCluster(variant: string, parameters: typeof DEFAULTS, requests: number): Cluster {
  const { at, server } = lookUp(VARIANTS, variant);
  const work = { takes: [SHORT], for: { A: exactly(ms(parameters.work)) } };
  const workers = Array.from({ length: parameters.workers }, (_, index) => `W${index + 1}`);
  return {
    nodes: [
      rpcClient('A', { servers: [at], think: { low: 0, high: ms(1800) } }),
      rpcClient('B', { servers: [at], requests, think: { low: 0, high: ms(400) } }),
      ...server(work, workers),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      shortRequestsWait('B', ms(150)),
      replyForAnother(),
      threeSendsAtMost(),
      // The limit covers three attempts. A wrong reply can double the duration of an attempt.
      answeredOrGivenUp(seconds(15)),
    ]),
    measures: [longestClientWait('B')],
  };
}
