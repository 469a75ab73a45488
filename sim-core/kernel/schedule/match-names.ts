/** Name patterns for the scheduler's pending entries. */
import type { PendingEntry } from './scheduler.ts';

export type NameTest = (entry: Pick<PendingEntry, 'name'>) => boolean;

/**
 * Returns a predicate that matches entries by name.
 * @param patterns links, message types on one link or all links, timers, or calls between a node's
 * threads: `S>C`, `S>C:ready`, `>:ready`, `part/timer`, `call S`
 */
export function matchNames(patterns: readonly string[]): NameTest {
  if (patterns.length === 0) return () => false;
  const isTimer = matchTimers(patterns.filter((one) => !one.includes('>')));
  const types = patterns.filter((one) => one.startsWith('>:')).map((one) => `${one.slice(1)}#`);
  const prefixes = patterns
    .filter((one) => !one.startsWith('>:'))
    .map((one) => one + (one.includes(':') ? '#' : one.startsWith('call ') ? ' ' : ':'));
  return (entry) =>
    isTimer(entry) ||
    types.some((type) => entry.name.includes(type)) ||
    prefixes.some((prefix) => entry.name.startsWith(prefix));
}

const INSTANCE = /#[^/]*/;

/**
 * Returns a predicate that matches the entries of these timers.
 * @param timers `part/timer` for a part and all its instances, or `part#key/timer` for one instance
 */
export function matchTimers(timers: readonly string[]): NameTest {
  const marks = timers.map((timer) => `/${timer}@`);
  return ({ name }) => {
    if (!name.includes('@')) return false;
    const withoutInstance = name.replace(INSTANCE, '');
    return marks.some((mark) => name.includes(mark) || withoutInstance.includes(mark));
  };
}
