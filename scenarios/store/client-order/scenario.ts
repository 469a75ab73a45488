/** Request order scenario. A client writes three prices in a row and then reads the entry. */
import { ms } from '../../../sim-core/base/time.ts';
import type { Network } from '../../../sim-core/network/rules.ts';
import {
  callsAreExactlyOnce,
  storeIsLinearizable,
} from '../../../sim-core/protocols/store/claims.ts';
import { storeServer, tickingClient } from '../../../sim-core/protocols/store/index.ts';
import {
  everybodyLooks,
  overtaken,
  programOrder,
  untilAllWritten,
} from '../../../sim-core/protocols/store/order-claims.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface Way {
  readonly waits: boolean;
  readonly network: Network;
  /** Number of prices that each client writes. `fewest` is the number in the minimal model. */
  readonly prices: Prices;
  readonly fewest: Prices;
}

type Prices = { readonly [client: string]: number };

/** Messages on different connections can overtake each other. */
const manyConnections: Network = { ...calmConnections, links: 'unordered' };

const alone = { A: 3 };
const inTurn = { waits: true, network: calmConnections, fewest: { A: 2, B: 1 } };

const WAYS: Readonly<Record<string, Way>> = {
  pipelined: { waits: false, network: manyConnections, prices: alone, fewest: alone },
  'one-connection': { waits: false, network: calmConnections, prices: alone, fewest: { A: 4 } },
  sequential: { ...inTurn, prices: alone },
  concurrent: { ...inTurn, prices: { A: 3, B: 3 } },
};

/** Each client's first price. A writes 501, 502 and so on. B starts at 601. */
const FIRST: { readonly [client: string]: number } = { A: 501, B: 601 };

/** Covers more calls than any client makes. */
const HANDLES = [1, 2, 3, 4, 5];

export const scenario: Scenario = { lesson, question, build, smallest };

function build(variant: string, parameters: Parameters): Built {
  return built(variant, wayOf(variant).prices, parameters);
}

function smallest(variant: string): Smallest {
  return {
    ...built(variant, wayOf(variant).fewest, {}),
    disabled: ['store/timeout', ...HANDLES.map((key) => `handle#${key}/timeout`)],
  };
}

function built(variant: string, prices: Prices, { think = 0, gap = 0 }: Parameters): Built {
  const { waits, network } = wayOf(variant);
  const pace = { waits, think: ms(think), gap: ms(gap) };
  const ticking = Object.entries(prices).map(([name, count]) => {
    const own = Array.from({ length: count }, (_, n) => String((FIRST[name] ?? 0) + n));
    return tickingClient(name, 'server', { alias: 'stock3', prices: own, ...pace });
  });
  return {
    nodes: [...ticking.slice(0, 1), storeServer('server', {}), ...ticking.slice(1)],
    network,
    script: [],
    claims: claimsOf(lesson, variant, [
      overtaken(),
      programOrder(),
      everybodyLooks(prices),
      storeIsLinearizable({}),
      callsAreExactlyOnce(),
    ]),
    measures: [untilAllWritten()],
  };
}

function wayOf(variant: string): Way {
  const way = lookUp(WAYS, variant);
  return way;
}
