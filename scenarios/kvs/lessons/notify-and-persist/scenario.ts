/**
 * Scenario: an operator and two workers that join at random times. Variants differ in how the
 * workers are notified.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import {
  kvsModules,
  operator,
  worker,
  type Announcement,
  type WatchFlag,
} from '../../protocol/index.ts';
import {
  earlyBirdNeverKnows,
  everybodyKnows,
  itIsAnnounced,
  lateJoinerNeverKnows,
} from '../../protocol/claims/maintenance-claims.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly by: Announcement;
  readonly flags: readonly WatchFlag[];
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  event: { by: 'event', flags: [] },
  watch: { by: 'key', flags: [] },
  waitcreate: { by: 'key', flags: ['WAITCREATE'] },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: ms(10), fault: crash('rank1') } },
  build: (variant, parameters) =>
    buildCluster(variant, { size: 3, workers: ['A', 'B'], late: ms(parameters['late'] ?? 0) }),
  minimalModel: (variant) => {
    // The KVS adds many interleavings, so its variants use only one worker.
    const model =
      variant === 'event' ? { size: 1, workers: ['A', 'B'] } : { size: 3, workers: ['A'] };
    return { ...buildCluster(variant, { ...model, late: 0 }), disabled: [] };
  },
};

interface Size {
  readonly size: number;
  readonly workers: readonly string[];
  readonly late: number;
}

function buildCluster(variant: string, { size, workers, late }: Size): Cluster {
  const config = lookUp(VARIANTS, variant);
  return {
    nodes: [
      fluxClient('operator', { rank: 0, program: operator(config.by, late) }),
      ...fluxInstance({
        size,
        hasIdleBrokers: true,
        threads: 'one',
        modules: (rank) => kvsModules(rank),
      }),
      ...workers.map((name, n) =>
        fluxClient(name, {
          rank: size === 1 ? 0 : n + 1,
          program: worker(config.by, config.flags, late),
        }),
      ),
    ],
    network: createTreeNetwork(['operator', ...workers]),
    script: [],
    claims: selectClaims(lesson, variant, [
      lateJoinerNeverKnows(workers),
      earlyBirdNeverKnows(workers),
      everybodyKnows(workers),
      itIsAnnounced(),
      ...contract(),
    ]),
  };
}
