/**
 * Shared setup of the replication lag lessons. A changes a configuration at rank 1 and notifies B,
 * which loads it at rank 2.
 */
import { ms } from '../../../sim-core/base/time.ts';
import type { Network, Rule } from '../../../sim-core/network/rules.ts';
import { fluxClient, fluxInstance } from '../protocol/flux/index.ts';
import { kvsModules } from '../protocol/index.ts';
import type { PolledKey } from '../protocol/claims/order-claims.ts';
import {
  CONFIG,
  INITIAL_CONFIG,
  configReader,
  CONFIGS,
  configWriter,
  type NotificationKind,
} from '../protocol/programs/reload.ts';
import { notifier } from '../../shared/program/index.ts';
import type { Cluster } from '../../../sim-core/lesson/scenario.ts';
import { createTreeNetwork } from './instance.ts';

/** All times are in ms. */
export interface TwoRanksOptions {
  readonly says: NotificationKind;
  /** Maximum extra latency from rank 0 to rank 2. It is drawn once and applies to every message. */
  readonly maxLag: number;
  /** Maximum latency of A's notification to B, which bypasses Flux. */
  readonly word: number;
  /** True if A reads its own write after notifying B. */
  readonly looks: boolean;
  /** Delay before B's second read, or null if B reads only once. */
  readonly again: number | null;
  readonly threads: 'own' | 'one';
}

export const polledConfig: PolledKey = { key: CONFIG, looker: 'B', values: CONFIGS };

export function twoRanks(setting: TwoRanksOptions): Omit<Cluster, 'claims'> {
  const { says, looks, again, threads } = setting;
  const writer = configWriter({ says, reader: 'B', looks, at: 2 });
  const reader = configReader(says, again === null ? null : ms(again));
  return {
    nodes: [
      fluxClient('A', { rank: 1, program: writer, beside: [notifier()] }),
      ...fluxInstance({
        size: 3,
        hasIdleBrokers: true,
        threads,
        modules: (rank) => kvsModules(rank, { contents: INITIAL_CONFIG }),
      }),
      fluxClient('B', { rank: 2, program: reader }),
    ],
    network: createLaggingNetwork(setting),
    script: [],
  };
}

function createLaggingNetwork({ maxLag, word }: TwoRanksOptions): Network {
  const { links, rules } = createTreeNetwork(['A', 'B']);
  const notification: Rule = {
    type: 'latency',
    latency: { shape: 'uniform', low: ms(1), high: ms(word) },
    from: 'A',
    to: 'B',
  };
  const offset: Rule = {
    type: 'offset',
    range: { low: 0, high: ms(maxLag) },
    from: 'rank0',
    to: 'rank2',
  };
  // The first matching rule wins. `notification` comes first, because the other rules assume that A
  // sends only to its own machine.
  return { links, rules: [notification, ...rules, offset] };
}
