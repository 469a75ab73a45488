/**
 * Scenario: A is partitioned from the Master but can still work. The variants differ in what a
 * dropped member may still do.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, partition } from '../../../../sim-core/network/faults.ts';
import { twoMemberListsAtWork } from '../../protocol/claims/claims.ts';
import { livingMemberDropped, resultRecordedTwice } from '../../protocol/claims/fault-claims.ts';
import { MASTER, ring, type RingOptions } from '../../protocol/index.ts';
import { executedTwice, theRingResumes } from '../../protocol/claims/progress-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { CONNECTIONS, D_JOINS, dropsD } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, RingOptions['repairs']>> = {
  drop: { refuses: false, lease: null },
  'refuse-results': { lease: null },
  lease: {},
};

/** More jobs than in other lessons, to keep A busy during the partition. */
const JOBS = 48;

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`It depends on timing: a dropped member must stop before the others resume
    without it.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const repairs = lookUp(VARIANTS, variant);
  const healsAt = 450 + (parameters['wall'] ?? 2500);
  return {
    nodes: ring({ ...D_JOINS, jobs: JOBS, repairs, resize: within(300, 700) }),
    network: CONNECTIONS,
    script: [at(ms(450), partition([MASTER], ['A'])), at(ms(healsAt), heal())],
    claims: selectClaims(lesson, variant, [
      livingMemberDropped(),
      twoMemberListsAtWork(),
      resultRecordedTwice(null),
      executedTwice(),
      theRingResumes(JOBS),
    ]),
    ends: ms(healsAt + 10_000),
  };
}

/**
 * Minimal model that checks only the recorded results, because the moment at which a dropped member
 * stops depends on timing.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return {
    ...minimalModel(build(variant, {}), dropsD(VARIANTS[variant])),
    claims: [resultRecordedTwice(null)],
  };
}
