/** Scenario in which several queries depend on one query and share a small thread pool. */
import { seconds } from '../../../../sim-core/base/time.ts';
import { aResultIsThere, deadlock, isAccepted, paidTwice } from '../../protocol/claims/claims.ts';
import { query, type Queries } from '../../protocol/index.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { flowKit, forSeconds, withSinglePoll, LAN, searchSettings, step } from '../flowkit.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  /** Number of threads and of queries to add to the default. */
  readonly more: number;
  readonly stores: 'dependencies first' | 'the query alone';
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'any-order': { more: 0, stores: 'the query alone' },
  'one-more-thread': { more: 1, stores: 'the query alone' },
  'dependencies-first': { more: 0, stores: 'dependencies first' },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, { threads = 2 }: Parameters) => build(variant, threads, ['Q1', 'Q2', 'Q3']),
  minimalModel(variant) {
    // This variant's deadlock needs one more query than the minimal model has.
    if (variant === 'one-more-thread') return null;
    const config = { ...build(variant, 1, ['Q1']), ...searchSettings(['A']) };
    return variant === 'dependencies-first' ? config : withSinglePoll(config);
  },
};

/** @param dependentNames the queries that need D. Only the extra-thread variant uses the last. */
function build(variant: string, threads: number, dependentNames: readonly string[]): Cluster {
  const variantConfig = lookUp(CONFIGS, variant);
  const { more, stores } = variantConfig;
  const names = dependentNames.slice(0, 2 + more);
  const dependents = names.map((name) => [name, query(forSeconds(1, 2), 'D')] as const);
  const queries: Queries = { D: query(forSeconds(1, 2)), ...Object.fromEntries(dependents) };
  const users = {
    ...Object.fromEntries(
      names.map((name) => [`analyst${name.slice(1)}`, [step('store', name, 0, 60)]]),
    ),
    analyst: [step('store', 'D', 15, 75)],
  };
  return {
    nodes: flowKit({ A: { queries, users, stores, threads: threads + more, isAlone: true } }),
    network: LAN,
    script: [],
    claims: selectClaims(lesson, variant, [
      deadlock(),
      paidTwice(),
      isAccepted(),
      aResultIsThere(),
    ]),
    ends: seconds(15),
  };
}
