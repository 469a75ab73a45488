/** Tests each pair protocol in every interleaving of the reader's and writer's calls. */
import { describe, expect, it } from 'vitest';
import * as pairs from './pairs.ts';
import type { Pair, PairProtocol } from './pairs.ts';

const ROUNDS = ['roadster', 'racer', 'cruiser'];

describe('over all interleavings of the calls', () => {
  it.each([
    ['the naive protocol', pairs.naive, { orders: 6, torn: 2, doubted: 0 }],
    ['reading until they match', pairs.untilTheyMatch, { orders: 6, torn: 0, doubted: 2 }],
    ['a version written last', pairs.versionLast, { orders: 35, torn: 5, doubted: 19 }],
    ['a version before and after', pairs.versionBeforeAndAfter, { torn: 0 }],
    ['aliases and a pointer', pairs.aliasesThenPointer, { orders: 20, torn: 0, doubted: 0 }],
    ['one entry', pairs.oneEntry, { orders: 2, torn: 0, doubted: 0 }],
  ])('%s has the expected number of torn pairs', (_, protocol, counts) => {
    expect(countInterleavings(protocol, 1)).toMatchObject(counts);
  });

  it.each([
    ['reading until they match', pairs.untilTheyMatch],
    ['a version before and after', pairs.versionBeforeAndAfter],
    ['aliases and a pointer', pairs.aliasesThenPointer],
    ['one entry', pairs.oneEntry],
  ])('%s tears no pair in three rounds', (_, protocol) => {
    const counts = countInterleavings(protocol, 3);
    expect(counts.torn).toBe(0);
    expect(counts.orders).toBeGreaterThan(counts.doubted);
  });
});

interface Counts {
  orders: number;
  torn: number;
  doubted: number;
}

/** Enumerates the interleavings of one writer and one single-pass reader on a plain map. */
function countInterleavings(protocol: PairProtocol, rounds: number): Counts {
  const writes = ROUNDS.slice(0, rounds).flatMap((content, n) => protocol.writes(content, n + 1));
  const counts: Counts = { orders: 0, torn: 0, doubted: 0 };
  go({ ...protocol.contents('tourer') }, 0, []);
  return counts;

  function go(entries: Record<string, string>, written: number, seen: readonly string[]): void {
    const alias = protocol.reads.next(seen);
    const write = writes[written];
    if (alias !== null) go(entries, written, [...seen, entries[alias] ?? '']);
    if (write && 'content' in write) {
      go({ ...entries, [write.alias]: write.content }, written + 1, seen);
    }
    if (alias === null && !write) count(protocol.reads.pair(seen));
  }

  function count(pair: Pair | null): void {
    counts.orders++;
    if (pair === null) counts.doubted++;
    else if (pair[0] !== pair[1]) counts.torn++;
  }
}
