/** Scenario in which jobs need a second connection to finish and the pool is exhausted. */
import { seconds } from '../../../../sim-core/base/time.ts';
import { aResultIsThere, deadlock, isAccepted } from '../../protocol/claims/claims.ts';
import { query, type FlowMachineOptions } from '../../protocol/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import {
  eagerRedisReplies,
  flowKit,
  forSeconds,
  withSinglePoll,
  LAN,
  searchSettings,
  step,
} from '../flowkit.ts';

const JOBS = ['Q1', 'Q2', 'Q3'];
const SECOND = 'over a second connection';

type VariantConfig = Pick<FlowMachineOptions, 'connections' | 'records'>;

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'as-many-as-jobs': { connections: JOBS.length, records: SECOND },
  'one-more': { connections: JOBS.length + 1, records: SECOND },
  'its-own': { connections: JOBS.length, records: 'over its own' },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel(variant) {
    // The colleague adds too many states.
    if (variant === 'one-more') return null;
    const config = { ...build(variant), ...searchSettings(['A'], [], eagerRedisReplies(['A'])) };
    return variant === 'its-own' ? config : withSinglePoll(config);
  },
};

function build(variant: string): Cluster {
  const options = lookUp(CONFIGS, variant);
  const queries = Object.fromEntries(JOBS.map((name) => [name, query(forSeconds(2, 3))]));
  const users = {
    analyst: JOBS.map((name) => step('store', name, 10, 50)),
    // The colleague keeps a transaction open while waiting for a result.
    ...(variant === 'one-more' ? { colleague: [step('report', 'Q1', 1000, 3500)] } : {}),
  };
  return {
    nodes: flowKit({ A: { queries, users, threads: JOBS.length, isAlone: true, ...options } }),
    network: LAN,
    script: [],
    claims: selectClaims(lesson, variant, [deadlock(), isAccepted(), aResultIsThere()]),
    ends: seconds(12),
  };
}
