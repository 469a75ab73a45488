/**
 * Seven protocols for keeping a pair, "car" and "motorbike", in a store that only has single
 * entries. Each defines the writer's calls and the reader's rules. They are conventions between
 * clients and need no support from the store.
 */
import type { StoreRequest } from '../nodes/messages.ts';

export type Pair = readonly [car: string, motorbike: string];

export interface PairProtocol {
  /** Initial entries. Both halves are `first`. */
  contents(first: string): Readonly<Record<string, string>>;
  /** The requests of round `n` (from 1), which set both halves to `content`. */
  writes(content: string, n: number): readonly StoreRequest[];
  readonly reads: ReaderRules;
  /** True if the writer notifies the reader at the end of a round. */
  readonly told?: boolean;
}

interface ReaderRules {
  /** Returns the next alias to read given the values so far, or null when done. */
  next(seen: readonly string[]): string | null;
  /** Returns the pair in the values read, or null if the reader must start again. */
  pair(seen: readonly string[]): Pair | null;
}

const twoUpdates = (content: string): readonly StoreRequest[] => [
  { type: 'update', alias: 'car', content },
  { type: 'update', alias: 'motorbike', content },
];

/** Reads both halves and accepts them unchecked. */
export const naive: PairProtocol = {
  contents: (first) => ({ car: first, motorbike: first }),
  writes: twoUpdates,
  reads: {
    next: inOrder('car', 'motorbike'),
    pair: ([car = '', motorbike = '']) => [car, motorbike],
  },
};

/** "Client B may try again later." The reader must be able to recognise a valid pair. */
export const untilTheyMatch: PairProtocol = {
  ...naive,
  reads: {
    ...naive.reads,
    pair: ([car = '', motorbike = '']) => (car === motorbike ? [car, motorbike] : null),
  },
};

/**
 * Plausible but wrong. The version changes only at the end of a round, so a reader can see the same
 * version before and after a half-written pair.
 */
export const versionLast: PairProtocol = {
  contents: (first) => ({ ...naive.contents(first), version: '0' }),
  writes: (content, n) => [
    ...twoUpdates(content),
    { type: 'update', alias: 'version', content: String(n) },
  ],
  reads: {
    next: inOrder('version', 'car', 'motorbike', 'version'),
    pair: ([before, car = '', motorbike = '', after]) =>
      before === after ? [car, motorbike] : null,
  },
};

/** The version is odd during a write, as in the Linux kernel's sequence lock. */
export const versionBeforeAndAfter: PairProtocol = {
  contents: versionLast.contents,
  writes: (content, n) => [
    { type: 'update', alias: 'version', content: String(2 * n - 1) },
    ...twoUpdates(content),
    { type: 'update', alias: 'version', content: String(2 * n) },
  ],
  reads: {
    next: (seen) => (isOdd(seen[0]) ? null : versionLast.reads.next(seen)),
    pair: (seen) => (isOdd(seen[0]) ? null : versionLast.reads.pair(seen)),
  },
};

/** Pairs are immutable, and one entry points to the newest. */
export const aliasesThenPointer: PairProtocol = {
  contents: (first) => ({ 'car 0': first, 'motorbike 0': first, newest: '0' }),
  writes: (content, n) => [
    { type: 'put', alias: `car ${n}`, content },
    { type: 'put', alias: `motorbike ${n}`, content },
    { type: 'update', alias: 'newest', content: String(n) },
  ],
  reads: {
    next: ([newest, ...halves]) => {
      if (newest === undefined) return 'newest';
      return [`car ${newest}`, `motorbike ${newest}`][halves.length] ?? null;
    },
    pair: ([, car = '', motorbike = '']) => [car, motorbike],
  },
};

/** "If you always need to update several entries, why have several entries?" */
export const oneEntry: PairProtocol = {
  contents: (first) => ({ vehicles: `${first}, ${first}` }),
  writes: (content) => [{ type: 'update', alias: 'vehicles', content: `${content}, ${content}` }],
  reads: {
    next: inOrder('vehicles'),
    pair: ([vehicles = '']) => {
      const [car = '', motorbike = ''] = vehicles.split(', ');
      return [car, motorbike];
    },
  },
};

/** "Shouldn't client B query the entry only once it knows they have been updated?" */
export const afterNotification: PairProtocol = { ...naive, told: true };

function inOrder(...aliases: readonly string[]) {
  return (seen: readonly string[]): string | null => aliases[seen.length] ?? null;
}

function isOdd(version: string | undefined): boolean {
  return Number(version) % 2 === 1;
}
