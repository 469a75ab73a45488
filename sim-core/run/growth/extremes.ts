/**
 * Finds the numbers that go up and down, but are rarely at their extremes. A cycle keeps reaching
 * its bounds, whereas a streak of luck or a backlog may yet go further. Samples cannot show this.
 */
import type { Json } from '../../base/json.ts';
import { getOrAdd } from '../../base/get-or-add.ts';
import { isOwnKey, MAP, SET } from '../../base/packed.ts';

interface Tally {
  /** The innermost field that contains the number. */
  readonly name: string;
  last: number;
  readonly directions: Set<number>;
  /** By value: how often the number has changed to it, and the last step that did so. */
  readonly visits: Map<number, { count: number; index: number }>;
}

/** A bound counts as firm once it has been reached this often. */
const FIRM = 10;

/** Of a larger collection, only the size is followed. */
const MAX_ENTRIES = 20;

export class Extremes {
  private readonly tallies = new Map<string, Tally>();

  /** Takes the new value of a field. */
  see(value: Json, index: number, path: string, name = path): void {
    if (typeof value === 'number') return this.count(value, index, path, name);
    if (typeof value !== 'object' || value === null) return;
    const isList = Array.isArray(value);
    const size = isList ? value.length : Object.keys(value).length;
    this.count(size, index, path, name);
    for (const [key, part] of size > MAX_ENTRIES ? [] : Object.entries(value)) {
      const isItem = isList || key === MAP || key === SET;
      if (isItem || isOwnKey(key)) this.see(part, index, `${path}.${key}`, isItem ? name : key);
    }
  }

  /** Returns the names of such numbers among the steps from this one on. */
  listLoose(from: number): Set<string> {
    const loose = [...this.tallies.values()].filter(({ directions, visits }) => {
      if (directions.size < 2) return false;
      const recent = [...visits].filter(([, { index }]) => index >= from).sort(([a], [b]) => a - b);
      return [recent[0], recent.at(-1)].some((one) => one && one[1].count < FIRM);
    });
    return new Set(loose.map(({ name }) => name));
  }

  private count(value: number, index: number, path: string, name: string): void {
    const tally = getOrAdd(this.tallies, path, () => {
      return { name, last: value, directions: new Set<number>(), visits: new Map() };
    });
    if (value === tally.last) return;
    tally.directions.add(Math.sign(value - tally.last));
    tally.last = value;
    tally.visits.set(value, { count: (tally.visits.get(value)?.count ?? 0) + 1, index });
  }
}
