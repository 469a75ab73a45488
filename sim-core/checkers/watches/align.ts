/** A watch aligned with its store. Each received change has its index in the store's history. */
import { lowerBound, matchesFilter, type StoreChange, type StoreHistory } from './changes.ts';
import type { BookmarkEvent, ObservedEvent, Watch, WatchOpened } from './record.ts';

export interface AlignedWatch {
  readonly watcher: string;
  readonly opened: WatchOpened;
  readonly history: StoreHistory;
  /** All changes that match the watch, from the beginning of the store. */
  readonly matching: readonly StoreChange[];
  /** Index in `matching` of the first change that the watch must receive (after `opened.after`). */
  readonly from: number;
  /** In order of receipt. */
  readonly received: readonly (ReceivedChange | BookmarkEvent)[];
  /** The received changes, without the bookmarks. */
  readonly seen: readonly ReceivedChange[];
}

/** A received change, with the result of looking it up in the store's history. */
export interface ReceivedChange extends ObservedEvent {
  readonly wanted: boolean;
  /** The store's write to this key at this version, if any. */
  readonly change: StoreChange | null;
  /** Index in `matching`, or -1 if the change does not match the watch or never happened. */
  readonly index: number;
}

export function alignWatch(
  { watcher, received }: Watch,
  opened: WatchOpened,
  history: StoreHistory,
): AlignedWatch {
  const matching = history.matching(opened);
  const aligned = received.map((one) => {
    if (one.kind === 'bookmarked') return one;
    const change = history.at(one.key, one.version);
    return { ...one, wanted: matchesFilter(opened, one), change, index: findIndex(matching, one) };
  });
  return {
    watcher,
    opened,
    history,
    matching,
    from: lowerBound(matching, opened.after + 1),
    received: aligned,
    seen: aligned.filter((one) => one.kind === 'observed'),
  };
}

/** Returns the index of the first matching change after this version. */
export function firstAfter({ matching }: AlignedWatch, version: number): number {
  return lowerBound(matching, version + 1);
}

function findIndex(matching: readonly StoreChange[], { key, version }: ObservedEvent): number {
  const index = lowerBound(matching, version, key);
  const change = matching[index];
  return change?.key === key && change.version === version ? index : -1;
}
