/**
 * Scenario: a service that moves and a client that follows it. Variants differ in the watched keys.
 */
import { ms } from '../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance } from '../../../sim-core/protocols/flux/index.ts';
import { contract } from '../../../sim-core/protocols/kvs/claims.ts';
import { kvsModules } from '../../../sim-core/protocols/kvs/index.ts';
import {
  contentsAtFirst,
  FIRST_PLACE,
  follower,
  mover,
  pointNames,
  SERVICE,
  type Points,
} from '../../../sim-core/protocols/kvs/programs/moves.ts';
import {
  knowsInTheEnd,
  stalePair,
  transitionMissed,
} from '../../../sim-core/protocols/kvs/trigger-claims.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { claimsOf, inStates, lookUp, prose } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { treeOf } from '../instance.ts';

const WAYS: Readonly<Record<string, Points>> = {
  'scattered-replace': { grouped: false, appends: false },
  'grouped-replace': { grouped: true, appends: false },
  'scattered-append': { grouped: false, appends: true },
  'grouped-append': { grouped: true, appends: true },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  smallest,
  whyNoSmallest: prose`Two watches on two logs, over two moves, have more states than a browser tab
    can search in 20 seconds.`,
};

function build(variant: string, { gap = 0, late = 0 }: Parameters): Built {
  const points = lookUp(WAYS, variant);
  const contents = contentsAtFirst(points);
  const trigger = {
    writer: SERVICE,
    follower: 'A',
    points: pointNames(points),
    about: SERVICE,
    first: FIRST_PLACE,
  };
  return {
    nodes: [
      fluxClient(SERVICE, { rank: 0, program: mover(points, ms(gap)) }),
      ...fluxInstance({ size: 2, modules: (rank) => kvsModules(rank, { contents }) }),
      fluxClient('A', { rank: 1, program: follower(points, { late: ms(late), react: ms(10) }) }),
    ],
    network: treeOf([SERVICE, 'A']),
    script: [],
    claims: claimsOf(lesson, variant, [
      stalePair(trigger),
      transitionMissed(trigger),
      knowsInTheEnd(trigger),
      ...contract(),
    ]),
  };
}

/**
 * Minimal model: two watches and the two moves that can be missed. A rank's local work is eager.
 */
function smallest(variant: string): Smallest | null {
  if (variant === 'scattered-append') return null;
  return inStates(build(variant, {}), {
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
