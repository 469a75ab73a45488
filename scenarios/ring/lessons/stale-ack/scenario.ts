/**
 * Scenario: A's replies may be delayed or duplicated. The variants differ in how the Master
 * distinguishes a current reply from a stale one.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, oneWay } from '../../../../sim-core/network/faults.ts';
import type { Network } from '../../../../sim-core/network/rules.ts';
import {
  resumedMeetsUnsynchronised,
  stoppedBeforePhase2,
  syncToBelowDone,
  twoMemberListsAtWork,
} from '../../protocol/claims/claims.ts';
import { MASTER, ring, type RingOptions } from '../../protocol/index.ts';
import {
  executedTwice,
  theResizeBegins,
  theRingResumes,
} from '../../protocol/claims/progress-claims.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { SECOND_ROUND_JOBS, secondRound, minimalSecondRound } from './second-round.ts';
import { CONNECTIONS, D_JOINS, D_JOINS_A, JOBS, NO_SUSPICION, syncToA } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const givesUp = { after: ms(1000), again: ms(200) };

const VARIANTS: Readonly<Record<string, Partial<RingOptions>>> = {
  'no-number': { givesUp },
  'any-answer': { counts: 'anything' },
  'number-alone': { givesUp, numbersRounds: true },
  epoch: { repairs: {} },
};

/** SYNC 2 to A may be lost. A Master without a timeout would then wait forever. */
const PARTITION: readonly ScriptedFault[] = [
  when(syncToA(2), oneWay([MASTER], ['A']), { chance: ratio(1, 4) }),
  when({ kind: 'partition' }, heal(), { after: ms(20) }),
];

/** Replies travel independently, so they can be reordered and duplicated. */
const UNORDERED_REPLIES: Network = {
  links: 'unordered',
  rules: [
    { type: 'latency', latency: { shape: 'uniform', ...within(1, 10) } },
    ...[{ from: 'A', to: MASTER }].flatMap((between) => [
      { type: 'reordering', chance: ratio(1, 3), by: within(900, 1400), ...between } as const,
      { type: 'duplication', chance: ratio(1, 3), ...between } as const,
    ]),
  ],
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`It depends on timing: only A’s replies are duplicated, and every other
    message arrives within 10 ms.`,
};

function build(variant: string): Cluster {
  const hasTwoRounds = variant === 'two-rounds';
  return {
    ...(hasTwoRounds ? secondRound() : oneResize(lookUp(VARIANTS, variant))),
    claims: selectClaims(lesson, variant, [
      stoppedBeforePhase2(),
      syncToBelowDone(),
      resumedMeetsUnsynchronised(),
      twoMemberListsAtWork(),
      executedTwice(),
      theRingResumes(hasTwoRounds ? SECOND_ROUND_JOBS : JOBS),
      theResizeBegins(),
    ]),
    ends: ms(10_000),
  };
}

function oneResize(config: Partial<RingOptions>): Pick<Cluster, 'nodes' | 'network' | 'script'> {
  return {
    nodes: ring({ ...D_JOINS, ...config, resize: within(300, 700) }),
    network: UNORDERED_REPLIES,
    script: config.counts === 'anything' ? [] : PARTITION,
  };
}

/**
 * Minimal model: the Master times out once, at any moment, and a connection reset may drop SYNC 2
 * to A. `any-answer` has no model, because its bug needs a duplicated reply and connections only
 * delay replies.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  if (variant === 'any-answer') return null;
  if (variant === 'two-rounds') return minimalSecondRound(build(variant));
  return minimalModel(build(variant), {
    nodes: ring({ ...D_JOINS_A, ...VARIANTS[variant] }),
    network: CONNECTIONS,
    script: [when(syncToA(2), { type: 'reset', between: [MASTER, 'A'] })],
    disabled: NO_SUSPICION,
    budgets: { timeouts: { 'master/patience': 1, 'master/again': 1 } },
  });
}
