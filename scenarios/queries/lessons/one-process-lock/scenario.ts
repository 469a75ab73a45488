/**
 * Scenario in which two users want the same result. The variants differ in what prevents computing
 * it twice.
 */
import { seconds } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { aResultIsThere, paidTwice, waitsForEver } from '../../protocol/claims/claims.ts';
import {
  flowMachineOf2018,
  query,
  type ClaimantsOptions,
  type Step,
} from '../../protocol/index.ts';
import { postgres } from '../../protocol/postgres/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, within } from '../../../shared/vocabulary.ts';
import {
  eagerRedisReplies,
  DATABASE,
  flowKit,
  forSeconds,
  LAN,
  searchSettings,
  step,
} from '../flowkit.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

type VariantConfig = Pick<ClaimantsOptions, 'by' | 'looksAgain'> & { readonly processes: 1 | 2 };

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'no-lock': { by: null, looksAgain: false, processes: 1 },
  rlock: { by: 'an RLock', looksAgain: true, processes: 1 },
  'no-second-look': { by: 'an RLock', looksAgain: false, processes: 1 },
  'two-processes': { by: 'an RLock', looksAgain: true, processes: 2 },
};

const TAKES = forSeconds(2, 3);

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) =>
    variant === 'state-machine'
      ? {
          ...build(variant),
          nodes: withRegistry([]),
          ...searchSettings(['A', 'B'], ['analyst', 'colleague'], eagerRedisReplies(['A', 'B'])),
        }
      : variant === 'rlock'
        ? { ...build(variant), disabled: [], eager: ['A>FlowDB', 'FlowDB>A'] }
        : minimalModel(build(variant)),
};

function build(variant: string): Cluster {
  return {
    nodes: variant === 'state-machine' ? withRegistry() : withLocks(variant),
    network: LAN,
    script: [],
    claims: selectClaims(lesson, variant, [paidTwice(), waitsForEver(), aResultIsThere()]),
    ends: seconds(12),
  };
}

/** Start times of the first and second user. */
const FIRST = within(0, 100);
const SECOND = within(200, 4000);

function withLocks(variant: string): readonly NodeSpec[] {
  const config = lookUp(CONFIGS, variant);
  const { processes, ...lockOptions } = config;
  const options = { ...lockOptions, query: 'Q', takes: query(TAKES).takes, database: DATABASE };
  const machines: readonly NodeSpec[] =
    processes === 1
      ? [flowMachineOf2018('A', { ...options, users: { analyst: FIRST, colleague: SECOND } })]
      : [
          flowMachineOf2018('A', { ...options, users: { analyst: FIRST } }),
          flowMachineOf2018('B', { ...options, users: { colleague: SECOND } }),
        ];
  return [...machines, postgres(DATABASE)];
}

/**
 * Creates two processes that share a registry in Redis.
 *
 * @param then the first user's steps after storing the query
 */
function withRegistry(then: readonly Step[] = [step('get', 'Q', 5)]): readonly NodeSpec[] {
  const queries = { Q: query(TAKES) };
  const first = step('store', 'Q', 0, 100);
  const second = step('store', 'Q', 200, 4000);
  return flowKit({
    A: { queries, users: { analyst: [first, ...then] } },
    B: { queries, users: { colleague: [second, step('get', 'Q', 5)] } },
  });
}
