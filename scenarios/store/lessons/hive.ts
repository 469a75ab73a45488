/**
 * Shared settings of the lessons about a hive (wrpme's term for a cluster). The nodes are close
 * together and the clients are further away, so a client's call takes longer than two nodes need to
 * agree.
 */
import type { Range } from '../../../sim-core/base/random/integers.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Network, Rule } from '../../../sim-core/network/rules.ts';

/** Interval between neighbour checks. The minimum is a tenth of wrpme's. */
export const CHECK_INTERVAL = { least: ms(100), most: ms(400) };

/** Creates a range from bounds in milliseconds. */
export function within(low: number, high: number): Range {
  return { low: ms(low), high: ms(high) };
}

/** Reliable connections with a latency of 1 to 3 ms between nodes and 3 to 10 ms to a client. */
export function hiveNetwork(clients: readonly string[]): Network {
  const far = clients.flatMap((client): Rule[] => [
    { type: 'latency', latency: { shape: 'uniform', ...within(3, 10) }, from: client },
    { type: 'latency', latency: { shape: 'uniform', ...within(3, 10) }, to: client },
  ]);
  const near: Rule = { type: 'latency', latency: { shape: 'uniform', ...within(1, 3) } };
  return { links: 'ordered', rules: [...far, near] };
}

/** Timers to disable in a minimal model, so that no node is suspected and no client times out. */
export const NO_SUSPICION = ['ring/check', 'ring/search', 'store/timeout'];

/** Timer budget for a minimal model. A rejected client backs off and retries once. */
export const ONE_BACKOFF = { timeouts: { 'store/backoff': 1 } };
