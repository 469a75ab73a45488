/** Shared setup of the KVS lessons: the network of an instance and the KVS contract. */
import { ms } from '../../../sim-core/base/time.ts';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import { CONTRACT } from '../protocol/claims/words/claim-words.ts';
import type { Network, Rule } from '../../../sim-core/network/rules.ts';
import type { Expectation, HeldValue } from '../../../sim-core/lesson/lesson.ts';
import { holds } from '../../shared/vocabulary.ts';

/** Expects every claim of the KVS contract to hold in every run. */
export const contractHolds: Readonly<Record<string, Expectation>> = Object.fromEntries(
  CONTRACT.map(({ name }) => [name, holds]),
);

/** Shows each rank's KVS version along its lane. */
export const VERSION_HELD: HeldValue = {
  name: 'version',
  part: 'kvs',
  path: ['namespaces', 'primary', 'rootseq'],
};

/**
 * Creates the network. A message takes 1 to 10 ms between brokers, and a fraction of a millisecond
 * between a client and its local broker.
 */
export function createTreeNetwork(clients: readonly string[], more: readonly Rule[] = []): Network {
  const local: Range = { low: 100, high: 300 };
  return {
    links: 'ordered',
    rules: [
      ...clients.flatMap((client) => [
        latencyRule(local, { from: client }),
        latencyRule(local, { to: client }),
      ]),
      latencyRule({ low: ms(1), high: ms(10) }),
      ...more,
    ],
  };
}

function latencyRule(
  range: Range,
  between: { readonly from?: string; readonly to?: string } = {},
): Rule {
  return { type: 'latency', latency: { shape: 'uniform', ...range }, ...between };
}
