/** Scenario in which A registers a new query while B stores it. */
import { seconds } from '../../../../sim-core/base/time.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { isAccepted } from '../../protocol/claims/claims.ts';
import { flowRedis, query } from '../../protocol/index.ts';
import { acceptedAndNeverRun, twoOwners } from '../../protocol/claims/state-claims.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  within,
} from '../../../shared/vocabulary.ts';
import {
  eagerRedisReplies,
  flowKit,
  forSeconds,
  POLL_ONCE,
  REDIS,
  searchSettings,
} from '../flowkit.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly order: 'state first' | 'table first';
  readonly builderCrashes: boolean;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'state-first': { order: 'state first', builderCrashes: false },
  'builder-dies': { order: 'state first', builderCrashes: true },
  'table-first': { order: 'table first', builderCrashes: false },
};

/** A's first write to the entry. */
const FIRST_WRITE = { kind: 'fact', type: 'committed', data: { key: 'Q-state' } } as const;

/**
 * Both processes write the same transition table one event at a time, so the order does not matter.
 */
const TABLE = [`A>${REDIS}:HSET`, `B>${REDIS}:HSET`];

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant),
  minimalModel: (variant) =>
    variant === 'table-first'
      ? {
          ...build(variant),
          ...searchSettings(['A', 'B'], [], [...TABLE, ...eagerRedisReplies(['A'])]),
        }
      : minimalModel(build(variant), { budgets: { timeouts: POLL_ONCE } }),
};

function build(variant: string): Cluster {
  const config = lookUp(CONFIGS, variant);
  const { order, builderCrashes } = config;
  const queries = { Q: query(forSeconds(1, 2)) };
  const look = { query: 'Q', does: 'look', order, rest: within(0, 20) } as const;
  const store = { query: 'Q', does: 'store', order } as const;
  return {
    nodes: flowKit(
      {
        A: { queries, users: {}, makers: { colleague: look } },
        B: {
          queries,
          users: {},
          makers: {
            analyst: { ...store, rest: builderCrashes ? within(150, 250) : within(0, 20) },
          },
        },
      },
      flowRedis(REDIS, { isInRedis: true }),
    ),
    network: reliableNetwork,
    script: builderCrashes ? [when(FIRST_WRITE, crash('A'))] : [],
    claims: selectClaims(lesson, variant, [acceptedAndNeverRun(), twoOwners(), isAccepted()]),
    ends: seconds(8),
  };
}
