/** Update delay scenario. B writes a series of prices. A polls and buys at the last one it saw. */
import { ms } from '../../../../sim-core/base/time.ts';
import { conflictRefused, storeIsLinearizable } from '../../protocol/claims/claims.ts';
import { actedOnAnOldPrice, ageAtUse, priceReads } from '../../protocol/claims/delay-claims.ts';
import { storeClient, storeServer } from '../../protocol/index.ts';
import { buy, type Purchase } from '../../protocol/programs/buy.ts';
import { scriptedCalls } from '../../protocol/programs/scripted-calls.ts';
import { everybodyIsAnswered } from '../../protocol/claims/reply-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Pick<Purchase, 'how' | 'poll'>>> = {
  poll: { how: 'as last seen', poll: ms(50) },
  'poll-faster': { how: 'as last seen', poll: ms(10) },
  'read-again': { how: 'after another look', poll: ms(50) },
  'compare-and-swap': { how: 'compare_and_swap', poll: ms(50) },
};

const INITIAL = { offer: '501' };
const LATER_PRICES = ['502', '503', '504', '505'];

/** The minimal model's prices: just enough for A to act on a stale one. */
const MINIMAL_PRICES = LATER_PRICES.slice(0, 2);

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({
    ...buildCluster(variant, {}, MINIMAL_PRICES),
    disabled: ['store/timeout', 'program/poll'],
    eager: ['server>B'],
  }),
};

function build(variant: string, parameters: Parameters): Cluster {
  return buildCluster(variant, parameters, LATER_PRICES);
}

function buildCluster(variant: string, parameters: Parameters, prices: readonly string[]): Cluster {
  const config = lookUp(VARIANTS, variant);
  const after = { low: 0, high: ms(parameters['gap'] ?? 0) };
  const offers = prices.map((content) => {
    return { after, request: { type: 'update', alias: 'offer', content } as const };
  });
  return {
    nodes: [
      storeClient('A', 'server', [buy({ ...config, alias: 'offer', decide: ms(200) })]),
      storeServer('server', INITIAL),
      storeClient('B', 'server', [scriptedCalls(offers)]),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      actedOnAnOldPrice(),
      conflictRefused(),
      everybodyIsAnswered(['A', 'B']),
      storeIsLinearizable(INITIAL),
    ]),
    measures: [ageAtUse('A'), priceReads()],
  };
}
