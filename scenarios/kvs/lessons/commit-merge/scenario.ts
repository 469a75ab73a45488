/**
 * Scenario: clients commit at about the same time. Variants differ in how rank 0 merges commits.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { kvsModules, type KvsOptions } from '../../protocol/index.ts';
import {
  badCommitRejected,
  numberGivenTwice,
  validCommitRejected,
} from '../../protocol/claims/merge-claims.ts';
import { customer, FIRST_IN_QUEUE, invalidCustomer } from '../../protocol/programs/tickets.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { createTreeNetwork } from '../instance.ts';

interface VariantConfig extends KvsOptions {
  /** True if clients commit with `NO_MERGE`. */
  readonly noMerge?: boolean;
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  merge: {},
  'all-or-none': { fallsBack: false },
  'no-merge': { noMerge: true },
};

const bad = 'X';

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => buildCluster(variant, parameters, ['A', 'B', 'C', 'D']),
  // On a single thread, rank 0 receives its own new root before it starts the next commit.
  minimalModel: (variant) => ({
    ...buildCluster(variant, {}, ['A', 'B'], 'one'),
    disabled: [],
    eager: variant === 'all-or-none' ? ['rank0>A'] : ['rank0>A', 'rank0>B'],
  }),
};

function buildCluster(
  variant: string,
  parameters: Parameters,
  customers: readonly string[],
  threads: 'own' | 'one' = 'own',
): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { noMerge = false, ...options } = config;
  const think = ms(parameters['think'] ?? 0);
  const busy = ms(parameters['busy'] ?? 0);
  const flags = noMerge ? (['NO_MERGE'] as const) : [];
  const kvs = { ...options, contents: FIRST_IN_QUEUE, busy: { low: 0, high: busy } };
  return {
    nodes: [
      ...fluxInstance({ size: 1, threads, modules: (rank) => kvsModules(rank, kvs) }),
      ...customers.map((name) =>
        fluxClient(name, { rank: 0, program: customer(name, think, flags) }),
      ),
      fluxClient(bad, { rank: 0, program: invalidCustomer(think, flags) }),
    ],
    network: createTreeNetwork([...customers, bad]),
    script: [],
    claims: selectClaims(lesson, variant, [
      numberGivenTwice(),
      validCommitRejected(bad),
      badCommitRejected(bad),
      ...contract(),
    ]),
  };
}
