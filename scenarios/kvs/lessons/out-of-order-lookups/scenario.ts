/**
 * Scenario: a client looks up a door's state twice. Variants differ in how it handles the
 * responses.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { kvsModules } from '../../protocol/index.ts';
import { readsAValue, learnsTheLast, olderAfterNewer } from '../../protocol/claims/order-claims.ts';
import {
  DOOR,
  INITIAL_DOOR,
  DOOR_STATES,
  keeper,
  watchman,
  type ResponseOrder,
} from '../../protocol/programs/door.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, ResponseOrder>> = {
  'by-arrival': 'as they come',
  wait: 'one by one',
  'by-number': 'by number',
};

const polledKey = { key: DOOR, looker: 'watchman', values: DOOR_STATES };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({
    ...build(variant, { open: 0 }),
    disabled: [],
    eager: ['rank0>keeper', 'watchman>rank1', 'rank1>watchman'],
    // The watchman subscribes before the door moves.
    keepsEager: true,
  }),
};

function build(variant: string, { open = 0 }: Parameters): Cluster {
  const order = lookUp(VARIANTS, variant);
  return {
    nodes: [
      fluxClient('keeper', { rank: 0, program: keeper(ms(open)) }),
      ...fluxInstance({
        size: 2,
        hasIdleBrokers: true,
        modules: (rank) => kvsModules(rank, { contents: INITIAL_DOOR }),
      }),
      fluxClient('watchman', { rank: 1, program: watchman(order) }),
    ],
    network: createTreeNetwork(['keeper', 'watchman']),
    script: [],
    claims: selectClaims(lesson, variant, [
      olderAfterNewer(polledKey),
      learnsTheLast(polledKey),
      readsAValue(polledKey),
      ...contract(),
    ]),
  };
}
