/**
 * Scenario: the Master fails while D joins. The variants differ in who takes over, and in whether
 * the Master crashes or is only partitioned. The standby cannot tell these apart.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, partition } from '../../../../sim-core/network/faults.ts';
import { stoppedBeforePhase2, syncToBelowDone } from '../../protocol/claims/claims.ts';
import { twoMasters } from '../../protocol/claims/fault-claims.ts';
import { MASTER, ring, type RingOptions } from '../../protocol/index.ts';
import {
  executedTwice,
  ringStoppedForever,
  theResizeBegins,
  theRingResumes,
} from '../../protocol/claims/progress-claims.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { CONNECTIONS, D_JOINS, D_JOINS_A, JOBS, NO_SUSPICION } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const DEPUTY = 'Deputy';

const CRASH: readonly ScriptedFault[] = [at(ms(1200), crash(MASTER))];

/** Partitions only the Master and the standby. */
const PARTITION: readonly ScriptedFault[] = [
  at(ms(700), partition([MASTER], [DEPUTY])),
  at(ms(2500), heal()),
];

const STANDBY: Partial<RingOptions> = { standby: DEPUTY };
const ON_RAFT: Partial<RingOptions> = {
  repairs: { deputies: [DEPUTY], record: ['R1', 'R2', 'R3'] },
};

interface VariantConfig {
  readonly options: Partial<RingOptions>;
  readonly script: readonly ScriptedFault[];
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'as-written': { options: {}, script: CRASH },
  standby: { options: STANDBY, script: CRASH },
  'standby-behind-a-wall': { options: STANDBY, script: PARTITION },
  'on-raft': { options: ON_RAFT, script: CRASH },
  'on-raft-behind-a-wall': { options: ON_RAFT, script: PARTITION },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 4, change: { do: 'fault', at: ms(1500), fault: crash('R1') } },
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`It depends on timing: the standby takes over after a timeout, and the
    Master’s heartbeats never end.`,
};

function build(variant: string): Cluster {
  const config = lookUp(VARIANTS, variant);
  return {
    nodes: ring({ ...D_JOINS, ...config.options, resize: within(400, 900) }),
    network: CONNECTIONS,
    script: config.script,
    claims: selectClaims(lesson, variant, [
      ringStoppedForever(),
      twoMasters(),
      stoppedBeforePhase2(),
      syncToBelowDone(),
      executedTwice(),
      theRingResumes(JOBS),
      theResizeBegins(),
    ]),
    ends: ms(8000),
  };
}

/**
 * Minimal model, with one job. The standby never hears from the Master, as if the Master had
 * crashed, and may take over at any moment. One server stores the record, because to the ring the
 * three Raft servers behave like one.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  const options = VARIANTS[variant]?.options;
  if (variant === 'as-written') return minimalModel(build(variant), { nodes: ring(D_JOINS_A) });
  if (variant === 'standby') return null;
  return minimalModel(build(variant), {
    nodes: ring({
      ...D_JOINS_A,
      jobs: 1,
      ...(options === ON_RAFT ? { repairs: { deputies: [DEPUTY] } } : options),
    }),
    script: [],
    disabled: [
      ...NO_SUSPICION,
      'master/alive',
      'master/again',
      `${MASTER}>${DEPUTY}`,
      `${DEPUTY}>${MASTER}`,
    ],
    budgets: { timeouts: { [`${DEPUTY}/master/silence`]: 1, 'master/silence': 0 } },
    but: ['ring-stopped-for-ever'],
  });
}
