/**
 * Counts every change of a node's numbers, for what samples cannot show. A cycle keeps reaching its
 * bounds, whereas a streak of luck or a backlog is rarely at its extremes, and may yet go further.
 */
import type { Json } from '../../base/json.ts';
import { getOrAdd } from '../../base/get-or-add.ts';
import { isOwnKey, MAP, SET } from '../../conventions/packed.ts';
import { Patterns } from './patterns.ts';

interface Tally {
  /** The innermost field that contains the number. */
  readonly name: string;
  last: number;
  changes: number;
  /** The last step at which a value has followed another one than before. */
  strayedAt: number;
  readonly directions: Set<number>;
  /** By value: how often the number has changed to it, and when and from what it last did. */
  readonly visits: Map<number, { count: number; index: number; after: number }>;
}

interface Cycle {
  readonly length: number;
  readonly steps: number;
}

/** Cycles up to this length are taken to have met in every way. */
const SHORT_CYCLE = 5;

/** A bound counts as firm once it has been reached this often. */
const FIRM = 10;

/** Of a larger collection, only the size is followed. */
const MAX_ENTRIES = 20;

export class Extremes {
  readonly patterns = new Patterns();
  private readonly tallies = new Map<string, Tally>();

  /** Takes the new value of a field. */
  see(value: Json, index: number, path: string, name = path): void {
    if (typeof value === 'number') return this.count(value, index, path, name);
    if (typeof value !== 'object' || value === null) return;
    const isList = Array.isArray(value);
    const size = isList ? value.length : Object.keys(value).length;
    this.count(size, index, path, name);
    this.patterns.see(isList ? value : Object.values(value), index, path);
    for (const [key, part] of size > MAX_ENTRIES ? [] : Object.entries(value)) {
      const isItem = isList || key === MAP || key === SET;
      if (isItem || isOwnKey(key)) this.see(part, index, `${path}.${key}`, isItem ? name : key);
    }
  }

  /** Returns the names of the numbers that may yet go further than since this step. */
  listLoose(from: number): Set<string> {
    const loose = [...this.tallies.values()].filter(({ directions, visits }) => {
      if (directions.size < 2) return false;
      const recent = [...visits].filter(([, { index }]) => index >= from).sort(([a], [b]) => a - b);
      return [recent[0], recent.at(-1)].some((one) => one && one[1].count < FIRM);
    });
    return new Set(loose.map(({ name }) => name));
  }

  /** Returns the fewest changes of a number with this name, in half of the run. */
  countChanges(field: string): number {
    const moving = [...this.tallies.values()].filter(({ name }) => name === field);
    return moving.reduce((least, one) => Math.min(least, one.changes / 2 || Infinity), Infinity);
  }

  /** Lists the numbers that repeat many values in a fixed order, from this step on. */
  listCycles(from: number): Cycle[] {
    return [...this.tallies.values()].flatMap(({ directions, visits, changes, strayedAt }) => {
      const { length } = [...visits.values()].filter(({ index }) => index >= from);
      const isCycle = directions.size === 2 && strayedAt < from && changes > visits.size;
      return isCycle && length > SHORT_CYCLE ? { length, steps: changes } : [];
    });
  }

  private count(value: number, index: number, path: string, name: string): void {
    const tally = getOrAdd(this.tallies, path, () => {
      return {
        name,
        last: value,
        changes: 0,
        strayedAt: -1,
        directions: new Set<number>(),
        visits: new Map(),
      };
    });
    if (value === tally.last) return;
    tally.directions.add(Math.sign(value - tally.last));
    const { count = 0, after = tally.last } = tally.visits.get(value) ?? {};
    if (after !== tally.last) tally.strayedAt = index;
    tally.visits.set(value, { count: count + 1, index, after: tally.last });
    tally.last = value;
    tally.changes++;
  }
}

/** True if cycles of different lengths have not had the time to meet in every way. */
export function mayMeetLater(cycles: readonly Cycle[]): boolean {
  const lengths = [...new Set(cycles.map(({ length }) => length))];
  const period = lengths.reduce((product, length) => product * length, 1);
  return cycles.some(({ steps }) => steps < period);
}
