/**
 * Scenario: a broker (rank) misses a root update (`setroot`). Variants differ in how it recovers.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import type { Fault } from '../../../../sim-core/network/faults.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { ranksCatchUp, watcherNeverNotified } from '../../protocol/claims/gap-claims.ts';
import { kvsModules, type WatchFlag } from '../../protocol/index.ts';
import { admin, governor, LIMIT, INITIAL_LIMIT, logger } from '../../protocol/programs/limits.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, prose } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly flags: readonly WatchFlag[];
  readonly resendsEvents: boolean;
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'log-only': { flags: [], resendsEvents: false },
  'full-watch': { flags: ['WATCH_FULL'], resendsEvents: false },
  resend: { flags: [], resendsEvents: true },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`This depends on a script that breaks the connection during one particular
    setroot. A later break would also lose a commit or a response.`,
};

const limitCommitted: Pattern = { kind: 'fact', type: 'committed', data: { key: LIMIT } };

/** Matches the setroot with the new limit when it is sent to rank 1. */
const newLimit: Pattern = {
  kind: 'send',
  type: 'kvs.namespace-primary-setroot',
  peer: 'rank1',
  after: limitCommitted,
};

/**
 * `WATCH_FULL` makes rank 1 load the logger's first version. The connection breaks only if that
 * load has finished, so that nothing but the setroot is lost. A trigger's enumerable fields are its
 * random key. This condition is not enumerable, so that a seed draws the same in every variant.
 */
const newLimitAfterLoad: Pattern = {
  ...newLimit,
  after: Object.defineProperty({ ...limitCommitted }, 'after', {
    value: { kind: 'deliver', type: 'kvs.load response' } satisfies Pattern,
  }),
};

const connectionReset: Fault = { type: 'reset', between: ['rank0', 'rank1'] };

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const next = ms(parameters['next'] ?? 0);
  const trigger = config.flags.includes('WATCH_FULL') ? newLimitAfterLoad : newLimit;
  return {
    nodes: [
      fluxClient('logger', {
        rank: 0,
        program: logger({ low: 0, high: ms(5) }, { low: next, high: next }),
      }),
      ...fluxInstance({
        size: 2,
        resendsEvents: config.resendsEvents,
        // If rank 1 noticed the break, it would restart and fetch the latest version.
        noticesBreaks: false,
        modules: (rank) => kvsModules(rank, { contents: INITIAL_LIMIT }),
      }),
      fluxClient('admin', { rank: 1, program: admin({ low: ms(20), high: ms(40) }) }),
      fluxClient('governor', { rank: 1, program: governor(config.flags) }),
    ],
    network: createTreeNetwork(['logger', 'admin', 'governor']),
    script: [when(trigger, connectionReset, { chance: ratio(1, 3) })],
    claims: selectClaims(lesson, variant, [
      watcherNeverNotified('governor', LIMIT),
      ranksCatchUp(2),
      ...contract(),
    ]),
  };
}

/**
 * Minimal model for the KVS contract. The connection may break at any point after the setroot with
 * the new limit, so the break may also drop a commit or a response that the watch needs.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return minimalModel(build(variant, {}), {
    script: [when(newLimit, connectionReset)],
    eager: ['rank0>logger', 'rank1>admin', 'rank1>governor', 'kvs/check', 'kvs/store'],
    keepsEager: true,
    but: ['watcher-never-told', 'each-commit-name-answered-once'],
  });
}
