/** Scenario: two single-threaded services, each with an `f` that calls the other’s `g`. */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { bothCall, deadlock } from '../../protocol/cycle-claims.ts';
import { clientGivesUp, givesUpAgain, waitsForever } from '../../protocol/claims.ts';
import { rpcPeer, type PeerOptions } from '../../protocol/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { connectAtOnce } from '../reductions.ts';

const VARIANTS: Readonly<Record<string, PeerOptions['waiting']>> = {
  crossed: 'blocks',
  'time-outs': 'gives up',
  'serves-meanwhile': 'serves meanwhile',
};

export const scenario: Scenario = {
  lesson,
  question,
  // With timeouts, both services try a second time.
  build: (variant) => build(variant, variant === 'time-outs' ? 2 : 1),
  minimalModel: (variant) => ({
    ...build(variant, 1),
    disabled: [],
    whenIdle: ['peer/patience'],
    eager: connectAtOnce('A', 'B'),
  }),
};

function build(variant: string, turns: number): Cluster {
  const waiting = lookUp(VARIANTS, variant);
  const timing = { turns, rest: { low: 0, high: ms(500) }, work: { low: ms(100), high: ms(200) } };
  const both = ['A', 'B'];
  return {
    nodes: [
      rpcPeer('A', { asks: 'B', waiting, ...timing }),
      rpcPeer('B', { asks: 'A', waiting, ...timing }),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      deadlock(),
      clientGivesUp(),
      givesUpAgain(),
      bothCall(both),
      waitsForever(),
    ]),
    ends: seconds(40),
  };
}
