/** Request order scenario. A client writes three prices in a row and then reads the entry. */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Network } from '../../../../sim-core/network/rules.ts';
import { callsAreExactlyOnce, storeIsLinearizable } from '../../protocol/claims/claims.ts';
import { storeServer, tickingClient } from '../../protocol/index.ts';
import {
  everybodyReads,
  overtaken,
  programOrder,
  untilAllWritten,
} from '../../protocol/claims/order-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { excuseInterruptions } from '../interruptions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly waits: boolean;
  readonly network: Network;
  /** Number of prices that each client writes. `fewest` is the number in the minimal model. */
  readonly prices: Prices;
  readonly fewest: Prices;
}

type Prices = { readonly [client: string]: number };

/** Messages on different connections can overtake each other. */
const manyConnections: Network = { ...reliableNetwork, links: 'unordered' };

const singleClient = { A: 3 };
const synchronous = { waits: true, network: reliableNetwork, fewest: { A: 2, B: 1 } };

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  pipelined: { waits: false, network: manyConnections, prices: singleClient, fewest: singleClient },
  'one-connection': {
    waits: false,
    network: reliableNetwork,
    prices: singleClient,
    fewest: { A: 4 },
  },
  sequential: { ...synchronous, prices: singleClient },
  concurrent: { ...synchronous, prices: { A: 3, B: 3 } },
};

/** Each client's first price. A writes 501, 502 and so on. B starts at 601. */
const FIRST_PRICE: { readonly [client: string]: number } = { A: 501, B: 601 };

/** Handle numbers. There are more of them than any client makes calls. */
const HANDLES = [1, 2, 3, 4, 5];

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, parameters: Parameters): Cluster {
  return buildCluster(variant, lookUp(VARIANTS, variant).prices, parameters);
}

function buildMinimalModel(variant: string): MinimalModel {
  return {
    ...buildCluster(variant, lookUp(VARIANTS, variant).fewest, {}),
    disabled: ['store/timeout', ...HANDLES.map((key) => `handle#${key}/timeout`)],
  };
}

function buildCluster(
  variant: string,
  prices: Prices,
  { think = 0, gap = 0 }: Parameters,
): Cluster {
  const { waits, network } = lookUp(VARIANTS, variant);
  const timing = { waits, think: ms(think), gap: ms(gap) };
  const clients = Object.entries(prices).map(([name, count]) => {
    const clientPrices = Array.from({ length: count }, (_, n) =>
      String((FIRST_PRICE[name] ?? 0) + n),
    );
    return tickingClient(name, 'server', { alias: 'stock3', prices: clientPrices, ...timing });
  });
  return {
    nodes: [...clients.slice(0, 1), storeServer('server', {}), ...clients.slice(1)],
    network,
    script: [],
    claims: selectClaims(lesson, variant, [
      overtaken(),
      programOrder(),
      excuseInterruptions(everybodyReads(prices)),
      storeIsLinearizable({}),
      callsAreExactlyOnce(),
    ]),
    measures: [untilAllWritten(Object.values(prices).reduce((sum, count) => sum + count))],
  };
}
