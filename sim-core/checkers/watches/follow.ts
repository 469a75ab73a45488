/** A watch aligned with its store: each event that it received, with its index in the history. */
import { firstFrom, isAskedFor, type StoreChange, type StoreHistory } from './changes.ts';
import type { BookmarkEvent, ObservedEvent, Watch, WatchOpened } from './record.ts';

export interface FollowedWatch {
  readonly watcher: string;
  readonly opened: WatchOpened;
  readonly history: StoreHistory;
  /** All changes that match the watch, from the beginning of the store. */
  readonly matching: readonly StoreChange[];
  /**
   * Index in `matching` of the first change that the watch must receive, the first after `after`.
   */
  readonly from: number;
  /** In order of receipt. */
  readonly received: readonly (SeenChange | BookmarkEvent)[];
  /** The received changes, without the bookmarks. */
  readonly seen: readonly SeenChange[];
}

/** A received change, with the result of looking it up in the store's history. */
export interface SeenChange extends ObservedEvent {
  readonly wanted: boolean;
  /** The store's write to this key at this version, if any. */
  readonly change: StoreChange | null;
  /** Index in `matching`, or -1 if the change does not match the watch or never happened. */
  readonly index: number;
}

export function follow(
  { watcher, received }: Watch,
  opened: WatchOpened,
  history: StoreHistory,
): FollowedWatch {
  const asked = history.matching(opened);
  const both = received.map((one) => {
    if (one.kind === 'bookmarked') return one;
    const change = history.at(one.key, one.version);
    return { ...one, wanted: isAskedFor(opened, one), change, index: placeOf(asked, one) };
  });
  return {
    watcher,
    opened,
    history,
    matching: asked,
    from: firstFrom(asked, opened.after + 1),
    received: both,
    seen: both.filter((one) => one.kind === 'observed'),
  };
}

/** Returns the index of the first matching change after this version. */
export function firstAfter({ matching }: FollowedWatch, version: number): number {
  return firstFrom(matching, version + 1);
}

function placeOf(asked: readonly StoreChange[], { key, version }: ObservedEvent): number {
  const place = firstFrom(asked, version, key);
  const change = asked[place];
  return change?.key === key && change.version === version ? place : -1;
}
