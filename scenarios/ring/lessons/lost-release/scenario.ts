/**
 * Scenario: the connection between the Master and A is reset while "resume" (SYNC 3) is in flight.
 * The variants differ in how the Master handles the missing reply.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { MASTER, ring, type RingOptions } from '../../protocol/index.ts';
import {
  masterBelievesAllIsWell,
  memberStoppedForever,
  theResizeBegins,
  theRingResumes,
} from '../../protocol/claims/progress-claims.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, within } from '../../../shared/vocabulary.ts';
import { CONNECTIONS, D_JOINS, D_JOINS_A, JOBS, NO_SUSPICION, syncToA } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Partial<RingOptions>>> = {
  'as-written': {},
  'the-advice': { waitsIn: [1, 2] },
  repeated: { repairs: {} },
};

const breaks: ScriptedFault = when(
  syncToA(3),
  { type: 'reset', between: [MASTER, 'A'] },
  { chance: ratio(1, 2) },
);

/** Drops the second SYNC 3, whenever it is sent. */
const dropResend = {
  do: 'when',
  when: { ...syncToA(3), nth: 2 },
  fault: { type: 'reset', between: [MASTER, 'A'] },
} as const;

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: dropResend },
  build,
  minimalModel: buildMinimalModel,
};

function build(variant: string): Cluster {
  const config = lookUp(VARIANTS, variant);
  return {
    nodes: ring({ ...D_JOINS, ...config, resize: within(300, 700) }),
    network: CONNECTIONS,
    script: [breaks],
    claims: selectClaims(lesson, variant, [
      memberStoppedForever(),
      masterBelievesAllIsWell(),
      theRingResumes(JOBS),
      theResizeBegins(),
    ]),
    ends: ms(7000),
  };
}

/**
 * Minimal model: the connection is reset at any moment after SYNC 3. The Master resends SYNC 3 only
 * when nothing else can happen.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return minimalModel(build(variant), {
    nodes: ring({ ...D_JOINS_A, ...VARIANTS[variant] }),
    script: [when(syncToA(3), { type: 'reset', between: [MASTER, 'A'] })],
    disabled: NO_SUSPICION,
    whenIdle: ['master/again'],
  });
}
