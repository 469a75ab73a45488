/**
 * Scenario: two services on different ranks, each with a client. Variants differ in how they wait.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { BOTH_ANSWERED } from '../../protocol/flux/claims/claim-words.ts';
import { allAnswered, bothCall, deadlock } from '../../protocol/flux/claims/claims.ts';
import {
  callingService,
  calls,
  fluxClient,
  fluxInstance,
  type WaitingStyle,
} from '../../protocol/flux/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, drop } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { createTreeNetwork } from '../instance.ts';

const VARIANTS: readonly WaitingStyle[] = ['blocking', 'asynchronous', 'coroutine'];

interface Size {
  /** Ranks of the two services. */
  readonly jobs: number;
  readonly nodes: number;
  readonly times: number;
  readonly think: number;
  readonly threads?: 'own' | 'one';
}

export const scenario: Scenario = {
  lesson,
  question,
  solution: {
    seed: 1,
    change: { ...drop('rank2', 'rank0', 'jobs.running'), do: 'delay', by: 100_000 },
  },
  build: (variant, parameters) =>
    buildCluster(variant, { jobs: 1, nodes: 2, times: 2, think: ms(parameters['think'] ?? 0) }),
  minimalModel: (variant) => {
    const once = { times: 1, think: 0 };
    // A blocked reactor needs its own thread, and threads add many interleavings.
    const size =
      variant === 'blocking'
        ? ({ jobs: 0, nodes: 0, ...once } as const)
        : ({ jobs: 1, nodes: 2, ...once, threads: 'one' } as const);
    return { ...buildCluster(variant, size), disabled: [] };
  },
};

function buildCluster(
  variant: string,
  { jobs, nodes, times, think, threads = 'own' }: Size,
): Cluster {
  const waiting = VARIANTS.find((style) => style === variant);
  assert(waiting !== undefined, `the variant ${variant} exists`);
  const jobsService = callingService(
    {
      name: 'jobs',
      asks: 'jobs.submit',
      other: { topic: 'nodes.free', nodeid: nodes },
      tells: 'jobs.running',
      answer: { running: 3 },
    },
    waiting,
  );
  const nodesService = callingService(
    {
      name: 'nodes',
      asks: 'nodes.drain',
      other: { topic: 'jobs.running', nodeid: jobs },
      tells: 'nodes.free',
      answer: { free: 5 },
    },
    waiting,
  );
  const submit = { operation: 'submit', key: 'jobs', topic: 'jobs.submit', returns: 'free' };
  const drain = { operation: 'drain', key: 'nodes', topic: 'nodes.drain', returns: 'running' };
  const clients = ['A', 'B'];
  return {
    nodes: [
      fluxClient('A', { rank: jobs, program: calls({ call: submit, times, think }) }),
      ...fluxInstance({
        size: Math.max(jobs, nodes) + 1,
        threads,
        modules: (rank) => [
          ...(rank === jobs ? jobsService : []),
          ...(rank === nodes ? nodesService : []),
        ],
      }),
      fluxClient('B', { rank: nodes, program: calls({ call: drain, times, think }) }),
    ],
    network: createTreeNetwork(clients),
    script: [],
    claims: selectClaims(lesson, variant, [
      deadlock(),
      allAnswered(BOTH_ANSWERED, { A: times, B: times }),
      bothCall(clients),
    ]),
  };
}
