/** Shared setup of the Raft lessons: server names, timeouts and a datagram network. */
import type { Range, Ratio } from '../../../sim-core/base/random/integers.ts';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { Network, Rule } from '../../../sim-core/network/rules.ts';
import type { RaftOptions } from '../protocol/index.ts';

/** Returns S1, S2 and so on. */
export function serverNames(count: number): readonly string[] {
  return Array.from({ length: count }, (_, n) => `S${n + 1}`);
}

/** The paper's election timeout of 150 to 300 ms (section 9.3), and a much shorter heartbeat. */
export const DEFAULT_TIMES: Pick<RaftOptions, 'electionTimeout' | 'heartbeat'> = {
  electionTimeout: { low: ms(150), high: ms(300) },
  heartbeat: ms(50),
};

/** Longer than any run, so a client with this timeout never retries. */
export const FOREVER: Micros = ms(3_600_000);

/** Datagram network with a default latency of 1 to 10 ms. */
export function datagrams(more: readonly Rule[] = [], travel: Range = DEFAULT_LATENCY): Network {
  return { links: 'unordered', rules: [{ type: 'latency', latency: uniform(travel) }, ...more] };
}

const DEFAULT_LATENCY: Range = { low: ms(1), high: ms(10) };

function uniform(range: Range) {
  return { shape: 'uniform', ...range } as const;
}

/** Rules that drop messages to and from a node with the given probability. */
export function losses(node: string, chance: Ratio): readonly Rule[] {
  return [
    { type: 'loss', from: node, chance },
    { type: 'loss', to: node, chance },
  ];
}

/** Write commands for a register. */
export function writes(values: readonly string[]): readonly { op: 'write'; value: string }[] {
  return values.map((value) => ({ op: 'write', value }));
}
