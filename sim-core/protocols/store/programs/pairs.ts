/**
 * Seven ways to keep a pair, "car" and "motorbike", in a store that knows single entries only: what
 * the writer calls, in this order, and how the reader reads. Each is an agreement between clients;
 * the store knows nothing of it.
 */
import type { StoreRequest } from '../messages.ts';

export type Pair = readonly [car: string, motorbike: string];

export interface PairWay {
  /** What the entries hold before the first round. Both halves are `first`. */
  contents(first: string): Readonly<Record<string, string>>;
  /** The n-th round (from 1) makes both halves `content`. */
  writes(content: string, n: number): readonly StoreRequest[];
  readonly reads: Reading;
  /** The writer tells the reader when a round is over. */
  readonly told?: boolean;
}

interface Reading {
  /** What to get next, having seen these contents; null: this is enough. */
  next(seen: readonly string[]): string | null;
  /** The pair in what was seen; null: not to be trusted, read again. */
  pair(seen: readonly string[]): Pair | null;
}

const twoUpdates = (content: string): readonly StoreRequest[] => [
  { type: 'update', alias: 'car', content },
  { type: 'update', alias: 'motorbike', content },
];

/** Reads, and believes. */
export const naive: PairWay = {
  contents: (first) => ({ car: first, motorbike: first }),
  writes: twoUpdates,
  reads: {
    next: inOrder('car', 'motorbike'),
    pair: ([car = '', motorbike = '']) => [car, motorbike],
  },
};

/** "Client B may try again later." It has to know a pair when it sees one. */
export const untilTheyMatch: PairWay = {
  ...naive,
  reads: {
    ...naive.reads,
    pair: ([car = '', motorbike = '']) => (car === motorbike ? [car, motorbike] : null),
  },
};

/** Plausible, and wrong: between two rounds the version stands still, and so it does within one. */
export const versionLast: PairWay = {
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

/** Odd while the writer is at it: the sequence lock of the Linux kernel, in a store. */
export const versionBeforeAndAfter: PairWay = {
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

/** What is written is never written again; one entry says where the newest is. */
export const aliasesThenPointer: PairWay = {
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
export const oneEntry: PairWay = {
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
export const onceToldSo: PairWay = { ...naive, told: true };

function inOrder(...aliases: readonly string[]) {
  return (seen: readonly string[]): string | null => aliases[seen.length] ?? null;
}

function isOdd(version: string | undefined): boolean {
  return Number(version) % 2 === 1;
}
