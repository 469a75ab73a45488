/**
 * Collections of flags, such as a window of the last twenty probes. They have no number to follow,
 * but while they keep forming new patterns, the one that the code waits for may be among the rest.
 */
import { getOrAdd } from '../../base/get-or-add.ts';
import type { Json } from '../../base/json.ts';

interface Tally {
  readonly flags: Set<Json>;
  readonly patterns: Set<string>;
  size: number;
  /** The last step that has formed a new pattern of the same size. */
  newAt: number;
}

/** A smaller collection soon has every pattern. A larger one is taken to be a log. */
const SIZES = { least: 5, most: 200 };

/** Items with more values than this are no flags. */
const MAX_FLAGS = 4;

export class Patterns {
  private readonly tallies = new Map<string, Tally>();

  see(items: readonly Json[], index: number, path: string): void {
    if (items.length < SIZES.least || items.length > SIZES.most) return;
    const tally = getOrAdd(this.tallies, path, (): Tally => {
      return { flags: new Set(), patterns: new Set(), size: 0, newAt: -1 };
    });
    if (tally.flags.size > MAX_FLAGS) return;
    for (const item of items) tally.flags.add(item);
    const { size } = tally.patterns;
    const isNew = tally.patterns.add(items.join()).size > size;
    if (isNew && items.length === tally.size) tally.newAt = index;
    tally.size = items.length;
  }

  haveNewsSince(from: number): boolean {
    return [...this.tallies.values()].some(
      ({ flags, newAt }) => flags.size <= MAX_FLAGS && newAt >= from,
    );
  }
}
