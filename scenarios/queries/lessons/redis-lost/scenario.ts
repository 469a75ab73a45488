/** Scenario in which Redis loses its data while A runs Q, and B also wants Q. */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, isolate, restart } from '../../../../sim-core/network/faults.ts';
import { aResultIsThere, errorForAResult, paidTwice } from '../../protocol/claims/claims.ts';
import { flowRedis, query, type Step } from '../../protocol/index.ts';
import { twoOwners } from '../../protocol/claims/state-claims.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, prose } from '../../../shared/vocabulary.ts';
import { flowKit, forSeconds, REDIS, LAN, step } from '../flowkit.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const COPY = 'copy';

interface VariantConfig {
  readonly script: readonly ScriptedFault[];
  /** Duration of Q, in seconds. */
  readonly takes: readonly [number, number];
  readonly colleague: readonly Step[];
  readonly operator?: readonly Step[];
  readonly hasCopy?: boolean;
}

const LONG = [3, 4] as const;
const EMPTIED = [at(ms(1500), crash(REDIS)), at(ms(1550), restart(REDIS))];
/** B stores Q and waits for the result. */
const STORES = [step('store', 'Q', 1600, 5000), step('get', 'Q', 10, 50)];
const GETS = [step('get', 'Q', 2000, 4000)];

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  flushed: { script: EMPTIED, takes: LONG, colleague: STORES },
  'failed-over': {
    // The replica is partitioned from the start and receives no writes.
    script: [at(0, isolate(COPY)), at(ms(1500), crash(REDIS)), at(ms(1501), heal())],
    takes: LONG,
    hasCopy: true,
    // An earlier query opens B's connection, so its Redis client notices the failover.
    colleague: [step('store', 'R', 100, 200), ...STORES],
  },
  down: { script: [at(ms(1500), crash(REDIS))], takes: LONG, colleague: GETS },
  forgotten: { script: EMPTIED, takes: [1, 1.2], colleague: GETS },
  resync: {
    script: EMPTIED,
    takes: [1, 1.2],
    colleague: GETS,
    operator: [step('resync', '', 1600, 1700)],
  },
  'resync-too-early': {
    script: EMPTIED,
    takes: LONG,
    colleague: STORES,
    operator: [step('resync', '', 1600, 1700)],
  },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  whyNoModel: prose`This claim depends on the fault script: the variants differ in whether Redis
    fails during the query or after it.`,
};

function build(variant: string): Cluster {
  const config = lookUp(CONFIGS, variant);
  const { script, takes, colleague, operator, hasCopy = false } = config;
  const queries = { Q: query(forSeconds(...takes)), R: query(forSeconds(0.2)) };
  const servers = hasCopy ? { redisCopy: COPY } : {};
  // Released links depend on a replica that rejects every script.
  const shebang = true;
  const copy: readonly NodeSpec[] = hasCopy ? [flowRedis(COPY, { master: REDIS, shebang })] : [];
  const redis = flowRedis(REDIS, hasCopy ? { copies: [COPY], shebang } : {});
  return {
    nodes: [
      ...flowKit(
        {
          A: { queries, ...servers, users: { analyst: [step('store', 'Q', 0, 50)] } },
          B: { queries, ...servers, users: { colleague, ...(operator ? { operator } : {}) } },
        },
        redis,
      ),
      ...copy,
    ],
    network: LAN,
    script,
    claims: selectClaims(lesson, variant, [
      twoOwners(),
      paidTwice(),
      errorForAResult(),
      aResultIsThere(),
    ]),
    ends: seconds(16),
  };
}
