/** Scenario: a job and a client that follows its states. Variants differ in the mechanism. */
import { ms } from '../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance } from '../../../sim-core/protocols/flux/index.ts';
import { contract } from '../../../sim-core/protocols/kvs/claims.ts';
import { kvsModules } from '../../../sim-core/protocols/kvs/index.ts';
import {
  everyStateInOrder,
  hearsTheEnd,
  reachesTheEnd,
  statesMissed,
  watchEnded,
} from '../../../sim-core/protocols/kvs/news-claims.ts';
import {
  BEFORE_THE_JOB,
  JOB,
  jsc,
  wreck,
  type Following,
} from '../../../sim-core/protocols/kvs/programs/job.ts';
import type { Built, Parameters, Scenario } from '../../../sim-core/run/scenario.ts';
import { claimsOf, lookUp } from '../../vocabulary.ts';
import { treeOf } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const WAYS: Readonly<Record<string, Following>> = {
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
    builtOf(wayOf(variant), variant, { ranks: 2, states: STATES, parameters }),
  smallest: (variant) => ({ ...smallestOf(variant), disabled: [], eager: promptFor(variant) }),
};

/**
 * Returns the eager links. Responses only let `wreck` continue, and a lookup in a fixed version
 * does not depend on timing.
 */
function promptFor(variant: string): readonly string[] {
  return wayOf(variant).by === 'events' ? ['rank0>wreck', 'JSC>rank0'] : ['rank0>wreck'];
}

/** Minimal model: both clients on one rank, and a job with few states. */
function smallestOf(variant: string): Built {
  const way = wayOf(variant);
  const all =
    way.by === 'touch-point' ? ['reserved', 'running', 'complete'] : ['reserved', 'complete'];
  // Model checking ignores time, so only an explicit wait makes JSC subscribe before the first
  // event.
  const heard = way.by === 'events' ? { ...way, awaitsListener: true } : way;
  return builtOf(heard, variant, { ranks: 1, states: all, parameters: {} });
}

function wayOf(variant: string): Following {
  const way = lookUp(WAYS, variant);
  return way;
}

function builtOf(way: Following, variant: string, { ranks, states, parameters }: Size): Built {
  const [busy, gap] = [ms(parameters['busy'] ?? 0), ms(parameters['gap'] ?? 0)];
  const job = { about: JOB, maker: 'wreck', follower: 'JSC', states };
  return {
    nodes: [
      fluxClient('JSC', { rank: 0, program: jsc(way, busy) }),
      ...fluxInstance({
        size: ranks,
        threads: 'one',
        modules: (rank) => kvsModules(rank, { contents: BEFORE_THE_JOB }),
      }),
      fluxClient('wreck', { rank: ranks - 1, program: wreck(way, { states, gap }) }),
    ],
    network: treeOf(['JSC', 'wreck']),
    script: [],
    claims: claimsOf(lesson, variant, [
      statesMissed(job),
      watchEnded(),
      everyStateInOrder(job),
      hearsTheEnd(job),
      reachesTheEnd(job),
      ...contract(),
    ]),
  };
}
