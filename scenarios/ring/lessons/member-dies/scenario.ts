/**
 * Scenario: A crashes while D joins, in any phase. The variants differ in how, and how quickly, the
 * Master detects failures.
 */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { twoMemberListsAtWork } from '../../protocol/claims/claims.ts';
import {
  falseSuspicions,
  livingMemberDropped,
  timeToDetect,
} from '../../protocol/claims/fault-claims.ts';
import { ring, type RingOptions } from '../../protocol/index.ts';
import {
  ringStoppedForever,
  theResizeBegins,
  theRingResumes,
} from '../../protocol/claims/progress-claims.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, within } from '../../../shared/vocabulary.ts';
import { CONNECTIONS, D_JOINS, D_JOINS_A, JOBS } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Partial<RingOptions>>> = {
  nothing: {},
  'health-checks': { repairs: { check: seconds(1), checks: 3, lease: ms(1500) } },
  // The timeout is shorter than a job may take, so no lease could expire in time.
  pings: { repairs: { check: ms(100), checks: 5, lease: null } },
  // The lease and B's longest job must together fit into the timeout of one second.
  repaired: { repairs: { lease: ms(550) } },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: ms(2500), fault: crash('B') } },
  build,
  minimalModel: buildMinimalModel,
  whyNoModel:
    'It depends on timing: health checks distinguish crashed from slow members by how long ' +
    'they are silent.',
};

/** B's jobs vary in length. */
const work = { ...D_JOINS.work, B: within(250, 450) };

function build(variant: string): Cluster {
  const config = lookUp(VARIANTS, variant);
  return {
    nodes: ring({ ...D_JOINS, ...config, work, resize: within(400, 900) }),
    network: CONNECTIONS,
    script: [at(ms(900), crash('A'))],
    claims: selectClaims(lesson, variant, [
      ringStoppedForever(),
      livingMemberDropped(),
      twoMemberListsAtWork(),
      theRingResumes(JOBS),
      theResizeBegins(),
    ]),
    measures: [timeToDetect('A'), falseSuspicions()],
    ends: ms(12_000),
  };
}

/**
 * Minimal model: A crashes at any moment. Failure detection depends on time, so only the variant
 * without detection has a model.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  if (variant !== 'nothing') return null;
  return minimalModel(build(variant), { nodes: ring(D_JOINS_A) });
}
