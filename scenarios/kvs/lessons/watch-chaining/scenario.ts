/** Scenario: a job and a client that follows its states. Variants differ in the mechanism. */
import { ms } from '../../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { kvsModules } from '../../protocol/index.ts';
import {
  everyStateInOrder,
  hearsTheEnd,
  reachesTheEnd,
  statesMissed,
  watchEnded,
} from '../../protocol/claims/notification-claims.ts';
import { INITIAL_JOBS, JOB, jsc, wreck, type FollowStrategy } from '../../protocol/programs/job.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, FollowStrategy>> = {
  chained: { by: 'chained watches', flags: [] },
  waitcreate: { by: 'chained watches', flags: ['WAITCREATE'] },
  handshake: { by: 'handshake' },
  'touch-point': { by: 'touch-point' },
  'event-with-version': { by: 'events', awaitsListener: false },
};

interface Size {
  readonly ranks: number;
  readonly states: readonly string[];
  readonly parameters: Parameters;
}

const STATES = ['reserved', 'starting', 'running', 'complete'];

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) =>
    buildCluster(lookUp(VARIANTS, variant), variant, { ranks: 2, states: STATES, parameters }),
  minimalModel: (variant) => ({
    ...buildMinimalModel(variant),
    disabled: [],
    eager: getEagerLinks(variant),
  }),
};

/**
 * Returns the links whose messages are delivered immediately. Their timing does not matter:
 * responses only let `wreck` continue, and JSC reads a fixed version.
 */
function getEagerLinks(variant: string): readonly string[] {
  return lookUp(VARIANTS, variant).by === 'events' ? ['rank0>wreck', 'JSC>rank0'] : ['rank0>wreck'];
}

/** Minimal model: both clients on one rank, and a job with few states. */
function buildMinimalModel(variant: string): Cluster {
  const config = lookUp(VARIANTS, variant);
  const states =
    config.by === 'touch-point' ? ['reserved', 'running', 'complete'] : ['reserved', 'complete'];
  // Model checking ignores time, so only an explicit wait makes JSC subscribe before the first
  // event.
  const modelConfig = config.by === 'events' ? { ...config, awaitsListener: true } : config;
  return buildCluster(modelConfig, variant, { ranks: 1, states, parameters: {} });
}

function buildCluster(
  config: FollowStrategy,
  variant: string,
  { ranks, states, parameters }: Size,
): Cluster {
  const busy = ms(parameters['busy'] ?? 0);
  const gap = ms(parameters['gap'] ?? 0);
  const job = { about: JOB, maker: 'wreck', follower: 'JSC', states };
  return {
    nodes: [
      fluxClient('JSC', { rank: 0, program: jsc(config, busy) }),
      ...fluxInstance({
        size: ranks,
        threads: 'one',
        modules: (rank) => kvsModules(rank, { contents: INITIAL_JOBS }),
      }),
      fluxClient('wreck', { rank: ranks - 1, program: wreck(config, { states, gap }) }),
    ],
    network: createTreeNetwork(['JSC', 'wreck']),
    script: [],
    claims: selectClaims(lesson, variant, [
      statesMissed(job),
      watchEnded(),
      everyStateInOrder(job),
      hearsTheEnd(job),
      reachesTheEnd(job),
      ...contract(),
    ]),
  };
}
