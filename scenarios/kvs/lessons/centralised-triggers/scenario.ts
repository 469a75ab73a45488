/**
 * Scenario: a service that moves and a client that follows it. Variants differ in the watched keys.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { kvsModules } from '../../protocol/index.ts';
import {
  getInitialContents,
  FIRST_ADDRESS,
  follower,
  mover,
  listKeys,
  SERVICE,
  type KeyLayout,
} from '../../protocol/programs/moves.ts';
import {
  knowsInTheEnd,
  stalePair,
  transitionMissed,
} from '../../protocol/claims/trigger-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, prose } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { createTreeNetwork } from '../instance.ts';

const VARIANTS: Readonly<Record<string, KeyLayout>> = {
  'scattered-replace': { grouped: false, appends: false },
  'grouped-replace': { grouped: true, appends: false },
  'scattered-append': { grouped: false, appends: true },
  'grouped-append': { grouped: true, appends: true },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`Two watches on two logs, over two moves, have more states than a browser tab
    can search in 20 seconds.`,
};

function build(variant: string, { gap = 0, late = 0 }: Parameters): Cluster {
  const layout = lookUp(VARIANTS, variant);
  const contents = getInitialContents(layout);
  const trigger = {
    writer: SERVICE,
    follower: 'A',
    points: listKeys(layout),
    about: SERVICE,
    first: FIRST_ADDRESS,
  };
  return {
    nodes: [
      fluxClient(SERVICE, { rank: 0, program: mover(layout, ms(gap)) }),
      ...fluxInstance({
        size: 2,
        hasIdleBrokers: true,
        modules: (rank) => kvsModules(rank, { contents }),
      }),
      fluxClient('A', { rank: 1, program: follower(layout, { late: ms(late), react: ms(10) }) }),
    ],
    network: createTreeNetwork([SERVICE, 'A']),
    script: [],
    claims: selectClaims(lesson, variant, [
      stalePair(trigger),
      transitionMissed(trigger),
      knowsInTheEnd(trigger),
      ...contract(),
    ]),
  };
}

/**
 * Minimal model: two watches and the two moves that can be missed. A rank's local work is eager: it
 * happens immediately.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  if (variant === 'scattered-append') return null;
  return minimalModel(build(variant, {}), {
    eager: [
      `rank0>${SERVICE}`,
      `${SERVICE}>rank0`,
      'rank1>A',
      'kvs/check',
      'kvs/store',
      'kvs-watch/behind',
    ],
    keepsEager: true,
  });
}
