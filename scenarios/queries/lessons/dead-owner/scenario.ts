/**
 * Scenario in which A crashes while executing Q and then restarts. B executes P, and a user waits
 * for Q.
 */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, pause, restart, resume } from '../../../../sim-core/network/faults.ts';
import { aResultIsThere, paidTwice, waitsForEver } from '../../protocol/claims/claims.ts';
import { flowRedis, query } from '../../protocol/index.ts';
import { oldOwnerEndsNewRun } from '../../protocol/claims/state-claims.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { flowKit, forSeconds, REDIS, LAN, step } from '../flowkit.ts';

interface VariantConfig {
  /**
   * True if a process resets all unfinished queries at startup, assuming that they are orphaned.
   */
  readonly resetsAtStartup: boolean;
  /** Lease duration in milliseconds. */
  readonly lease: number | null;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'as-built': { resetsAtStartup: false, lease: null },
  'reset-at-start': { resetsAtStartup: true, lease: null },
  lease: { resetsAtStartup: false, lease: 1500 },
};

export const scenario: Scenario = { lesson, question, build, whyNoModel };

function build(variant: string): Cluster {
  const config = lookUp(CONFIGS, variant);
  const { resetsAtStartup, lease } = config;
  const isNumbered = lease !== null;
  const queries = { Q: query(forSeconds(2, 3)), P: query(forSeconds(5, 6)) };
  const options = { queries, lease, ifNotExists: isNumbered };
  const tidy = resetsAtStartup ? [step('tidy', '', 0, 10)] : [];
  // In the lease variant, B is paused. Its lease on P expires meanwhile, and A computes P again.
  const pauseOfB = isNumbered ? [at(ms(2000), pause('B')), at(ms(4600), resume('B'))] : [];
  const storeP = isNumbered ? [step('store', 'P', 1000, 1600)] : [];
  return {
    nodes: flowKit(
      {
        A: {
          ...options,
          users: {
            analyst: [...tidy, step('store', 'Q', 10, 50), ...storeP, step('get', 'P', 100, 3000)],
          },
        },
        B: {
          ...options,
          users: {
            colleague: [step('get', 'Q', 1500, 2500)],
            other: [step('store', 'P', 200, 600)],
          },
        },
      },
      flowRedis(REDIS, { isNumbered }),
    ),
    network: LAN,
    script: [at(ms(1200), crash('A')), at(ms(2600), restart('A')), ...pauseOfB],
    claims: selectClaims(lesson, variant, [
      waitsForEver(),
      paidTwice(),
      oldOwnerEndsNewRun(),
      aResultIsThere(),
    ]),
    ends: seconds(20),
  };
}

function whyNoModel(variant: string): string {
  if (variant === 'lease') {
    return 'This claim depends on elapsed time: a lease must not expire before its owner crashes.';
  }
  return 'This claim depends on the fault script: A crashes during Q and restarts at a set time.';
}
