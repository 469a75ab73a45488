/** Store history: the changes of a store in version order, against which watches are checked. */
import type { Json } from '../../base/json.ts';
import { bisect } from '../../base/lists.ts';
import { compareNames } from '../../base/names.ts';
import type { FactFields } from '../claims/stated.ts';

/** A write to one key. All changes with the same version form one transaction. */
export interface StoreChange {
  readonly key: string;
  readonly version: number;
  /** Null for a removal. */
  readonly value: Json;
  /** Index of the event that reports the version. */
  readonly event: number;
}

/** The keys and kinds of change that a watch subscribes to. */
export type WatchFilter = Pick<FactFields<'watches'>, 'keys' | 'without'>;

export interface StoreHistory {
  /** Returns the changes that match the filter, sorted by version and then by key. */
  matching(filter: WatchFilter): readonly StoreChange[];
  /** The store's write to this key at this version, if any. */
  at(key: string, version: number): StoreChange | null;
  /** The last write to this key before this version, if any. */
  before(key: string, version: number): StoreChange | null;
}

/**
 * Builds the history. Commits may be reported in any order, and more than once. If two commits to
 * one key have the same version, the store merged them before the first was visible, so only the
 * last counts.
 */
export function buildStoreHistory(reported: readonly StoreChange[]): StoreHistory {
  const changes = keepLastWrites([...reported].sort(byVersion));
  const byKey = groupByKey(changes);
  const lists = new Map<string, readonly StoreChange[]>();
  return {
    matching(filter) {
      const name = getFilterKey(filter);
      const known = lists.get(name);
      if (known) return known;
      const { keys } = filter;
      const candidates = 'key' in keys ? (byKey.get(keys.key) ?? []) : changes;
      const list = candidates.filter((change) => matchesFilter(filter, change));
      lists.set(name, list);
      return list;
    },
    at(key, version) {
      const ofKey = byKey.get(key) ?? [];
      const change = ofKey[lowerBound(ofKey, version)];
      return change?.version === version ? change : null;
    },
    before(key, version) {
      const ofKey = byKey.get(key) ?? [];
      return ofKey[lowerBound(ofKey, version) - 1] ?? null;
    },
  };
}

export function matchesFilter(
  { keys, without }: WatchFilter,
  { key, value }: Pick<StoreChange, 'key' | 'value'>,
): boolean {
  const matchesKey = 'key' in keys ? key === keys.key : key.startsWith(keys.prefix);
  const unwanted = without !== undefined && (without === 'removals') === (value === null);
  return matchesKey && !unwanted;
}

/**
 * Returns the index of the first change at or after this version in a sorted list. With a key, it
 * also skips the smaller keys of that version.
 */
export function lowerBound(list: readonly StoreChange[], version: number, key = ''): number {
  return bisect(list.length, (index) => comparePositions(list[index]!, { version, key }) < 0);
}

type ChangePosition = Pick<StoreChange, 'version' | 'key'>;

function comparePositions(a: ChangePosition, b: ChangePosition): number {
  return a.version - b.version || compareNames(a.key, b.key);
}

function byVersion(a: StoreChange, b: StoreChange): number {
  return comparePositions(a, b) || a.event - b.event;
}

function groupByKey(changes: readonly StoreChange[]): Map<string, StoreChange[]> {
  const lists = new Map<string, StoreChange[]>();
  for (const change of changes) {
    const list = lists.get(change.key);
    if (list) list.push(change);
    else lists.set(change.key, [change]);
  }
  return lists;
}

function keepLastWrites(sorted: readonly StoreChange[]): StoreChange[] {
  return sorted.filter(({ key, version }, index) => {
    const next = sorted[index + 1];
    return next?.key !== key || next.version !== version;
  });
}

function getFilterKey({ keys, without }: WatchFilter): string {
  const kind = without ?? 'nothing';
  return 'key' in keys ? `key ${kind} ${keys.key}` : `prefix ${kind} ${keys.prefix}`;
}
