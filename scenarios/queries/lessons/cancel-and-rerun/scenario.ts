/**
 * Scenario in which a query is cancelled and rerun in another process while its first owner keeps
 * working.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { aResultIsThere } from '../../protocol/claims/claims.ts';
import { flowRedis, query } from '../../protocol/index.ts';
import { failedThoughThere, oldOwnerEndsNewRun } from '../../protocol/claims/state-claims.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { DATABASE, flowKit, forSeconds, POLL_ONCE, REDIS, LAN, step } from '../flowkit.ts';

const IS_NUMBERED: Readonly<Record<string, boolean>> = { 'as-built': false, numbered: true };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel:
    'This claim depends on elapsed time: without it, a query could be cancelled before it is ' +
    'stored.',
};

function build(variant: string): Cluster {
  const isNumbered = lookUp(IS_NUMBERED, variant);
  const queries = { Q: query(forSeconds(2, 3)) };
  const options = { queries, ifNotExists: isNumbered };
  return {
    nodes: flowKit(
      {
        A: { ...options, users: { analyst: [step('store', 'Q', 0, 100)] } },
        B: {
          ...options,
          users: { colleague: [step('cancel', 'Q', 1000, 3500), step('rerun', 'Q', 100, 300)] },
        },
      },
      flowRedis(REDIS, { isNumbered }),
    ),
    network: LAN,
    script: [
      // While B creates the table, A may lose its database connection.
      when(
        { kind: 'begin', node: 'B', type: 'rerun' },
        { type: 'reset', between: ['A', DATABASE] },
        { chance: ratio(1, 2), after: ms(500) },
      ),
    ],
    claims: selectClaims(lesson, variant, [
      oldOwnerEndsNewRun(),
      failedThoughThere(),
      aResultIsThere(),
    ]),
    ends: seconds(12),
  };
}

/**
 * Minimal model without broken connections. It omits `failed-though-there`, because without elapsed
 * time a query could be cancelled before it is stored.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const timeouts = { ...POLL_ONCE, 'colleague/poll': 1 };
  return minimalModel(build(variant), {
    script: [],
    budgets: { timeouts },
    but: ['failed-though-there'],
  });
}
