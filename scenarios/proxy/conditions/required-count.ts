/** Required message count of a condition as written, before the table rounds down or caps it. */
import type { Condition } from './condition.ts';
import type { Peers } from './register-table.ts';

/**
 * Returns the minimum number of messages: the sum of an AND's parts, or the smallest of an OR's.
 * 60% of four workers is three.
 */
export function countRequired(condition: Condition, peers: Peers): number {
  if ('unit' in condition) {
    const { source, amount, percent } = condition;
    const all = Object.values(peers).flat();
    const matching = source === '*' ? all : all.filter((name) => name.startsWith(source));
    return Math.max(0, percent ? Math.ceil((amount * matching.length) / 100) : amount);
  }
  const parts = condition.parts.map((part) => countRequired(part, peers));
  if (parts.length === 0) return 0;
  return condition.operation === 'OR'
    ? Math.min(...parts)
    : parts.reduce((sum, part) => sum + part, 0);
}
