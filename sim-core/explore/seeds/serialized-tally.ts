/** JSON form of a tally, for transfer between machines. */
import { addTallies, NO_RUNS, type Tally } from './tally.ts';

export interface SerializedTally extends Omit<Tally, 'measured'> {
  readonly measured: { readonly [measure: string]: readonly (readonly [number, number])[] };
}

export function serializeTally(tally: Tally): SerializedTally {
  return { ...tally, measured: mapValues(tally.measured, (bySeed) => [...bySeed]) };
}

/** Sums tallies as if all their runs had been executed in seed order. */
export function sumTallies(tallies: readonly SerializedTally[]): Tally {
  const sum = tallies
    .map((one) => ({ ...one, measured: mapValues(one.measured, (bySeed) => new Map(bySeed)) }))
    .reduce<Tally>(addTallies, NO_RUNS);
  const sortBySeed = (bySeed: ReadonlyMap<number, number>) =>
    new Map([...bySeed].sort(([a], [b]) => a - b));
  return { ...sum, measured: mapValues(sum.measured, sortBySeed) };
}

function mapValues<A, B>(byName: { readonly [name: string]: A }, change: (value: A) => B) {
  return Object.fromEntries(Object.entries(byName).map(([name, one]) => [name, change(one)]));
}
