/** Scenario whose variants record a running query in the database, in Redis or nowhere. */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import {
  anotherAsks,
  aResultIsThere,
  paidTwice,
  waitsForEver,
} from '../../protocol/claims/claims.ts';
import {
  flowMachineOf2018,
  flowRedis,
  query,
  type ClaimantsOptions,
} from '../../protocol/index.ts';
import { postgres } from '../../protocol/postgres/index.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { DATABASE, forSeconds, REDIS, LAN, searchSettings } from '../flowkit.ts';

interface VariantConfig {
  readonly by: ClaimantsOptions['by'];
  readonly ownerCrashes: boolean;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'look-for-the-table': { by: null, ownerCrashes: false },
  row: { by: 'a row', ownerCrashes: false },
  'row-owner-dies': { by: 'a row', ownerCrashes: true },
  redis: { by: 'a key', ownerCrashes: false },
  'redis-owner-dies': { by: 'a key', ownerCrashes: true },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) =>
    variant === 'redis'
      ? { ...build(variant), ...searchSettings(['A', 'B'], ['analyst', 'colleague']) }
      : variant === 'row'
        ? { ...build(variant), disabled: [], eager: ['call A', 'call B', 'FlowDB>A', 'FlowDB>B'] }
        : boundedModel(variant),
  whyNoModel: prose`This claim depends on the fault script: A crashes while its query runs. If
    the query had just finished, B would compute it again.`,
};

/**
 * Minimal model in which each user polls twice. The owner may crash at any time, even after
 * computing the result. So `paid-twice` is not checked when a row's owner crashes.
 */
function boundedModel(variant: string): MinimalModel {
  const budgets = { timeouts: { 'analyst/poll': 2, 'colleague/poll': 2 } };
  const but =
    { 'row-owner-dies': ['paid-twice'], 'redis-owner-dies': ['waits-for-ever'] }[variant] ?? [];
  return minimalModel(build(variant), { budgets, but });
}

function build(variant: string): Cluster {
  const config = lookUp(CONFIGS, variant);
  const { by, ownerCrashes } = config;
  const isInRedis = by === 'a key';
  const options = {
    by,
    looksAgain: isInRedis,
    query: 'Q',
    takes: query(forSeconds(3, 4)).takes,
    database: DATABASE,
    ...(isInRedis ? { redis: REDIS } : {}),
  };
  return {
    nodes: [
      flowMachineOf2018('A', { ...options, users: { analyst: within(0, 100) } }),
      ...(isInRedis ? [flowRedis(REDIS)] : []),
      postgres(DATABASE),
      flowMachineOf2018('B', { ...options, users: { colleague: within(500, 1500) } }),
    ],
    network: LAN,
    script: ownerCrashes ? [at(ms(2000), crash('A'))] : [],
    claims: selectClaims(lesson, variant, [
      paidTwice(),
      waitsForEver(),
      anotherAsks(),
      aResultIsThere(),
    ]),
    ends: seconds(16),
  };
}
