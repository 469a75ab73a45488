/**
 * Scenario: D joins A, B and C. The variants differ in the phases in which the Master waits for all
 * replies, in which members stop, and in whether a connection reset drops a SYNC.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import {
  resumedMeetsUnsynchronised,
  stoppedBeforePhase2,
  twoMemberListsAtWork,
} from '../../protocol/claims/claims.ts';
import { MASTER, ring, type RingOptions } from '../../protocol/index.ts';
import {
  executedTwice,
  jobNeverRun,
  masterBelievesAllIsWell,
  memberStoppedForever,
  stoppedTime,
  theResizeBegins,
} from '../../protocol/claims/progress-claims.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, within } from '../../../shared/vocabulary.ts';
import { CONNECTIONS, D_JOINS, D_JOINS_A, NO_SUSPICION, syncToA } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Partial<RingOptions>>> = {
  'as-written': { waitsIn: [1, 2, 3] },
  'the-advice': { waitsIn: [1, 2] },
  // The Master waits for a set time instead of waiting for replies.
  'first-only': { waitsIn: [1], pause: within(50, 550) },
  'what-moves': { stops: 'those concerned' },
  repaired: { repairs: {} },
};

const LOSSY = '-lossy';

/** In each phase, the Master's SYNC to A may be lost at random. */
const breaks = ([1, 2, 3] as const).map((phase) =>
  when(syncToA(phase), { type: 'reset', between: [MASTER, 'A'] }, { chance: ratio(1, 4) }),
);

/** The same faults, each with probability 1. */
const CERTAIN_BREAKS = breaks.map(({ chance: _, ...always }) => always);

/** Drops SYNC 2. This resets A's connection, which reconnects before SYNC 3. */
const dropNewList = { do: 'drop', from: MASTER, to: 'A', type: 'SYNC', n: 1, copy: 0 } as const;

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: dropNewList },
  build: (variant) => build(variant, { ...D_JOINS, resize: within(300, 700) }),
  /**
   * The repaired Master resends when nothing else can happen, so it has infinitely many
   * interleavings.
   */
  minimalModel: (variant) =>
    variant.startsWith('repaired')
      ? minimalModel(build(variant, D_JOINS_A), {
          disabled: NO_SUSPICION,
          whenIdle: ['master/again'],
          ...(variant.endsWith(LOSSY) ? { script: CERTAIN_BREAKS } : {}),
        })
      : {
          ...build(variant, { ...D_JOINS_A, jobs: variant.endsWith(LOSSY) ? 2 : 3 }),
          disabled: [],
          // No fault affects D, and its messages do not affect A.
          eager: ['Master>D', 'D>Master'],
        },
};

function build(variant: string, options: RingOptions): Cluster {
  const isLossy = variant.endsWith(LOSSY);
  const config = VARIANTS[isLossy ? variant.slice(0, -LOSSY.length) : variant];
  assert(config !== undefined, `the variant ${variant} exists`);
  return {
    nodes: ring({ ...options, ...config }),
    network: CONNECTIONS,
    script: isLossy ? breaks : [],
    claims: selectClaims(lesson, variant, [
      stoppedBeforePhase2(),
      resumedMeetsUnsynchronised(),
      twoMemberListsAtWork(),
      memberStoppedForever(),
      masterBelievesAllIsWell(),
      jobNeverRun(options.jobs),
      executedTwice(),
      theResizeBegins(),
    ]),
    measures: [stoppedTime()],
    ends: ms(6000),
  };
}
