/** Watch recording: the stores' writes, and the watchers' subscriptions and received events. */
import type { Json } from '../../base/json.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { asData, byKey } from '../kept.ts';
import { groupsBy } from '../linearizability-parts.ts';
import { stated, type Stated } from '../stated.ts';
import type { StoreChange } from './changes.ts';

export interface WatchRecord {
  /** Changes by store, in the order in which they were reported. */
  readonly stores: ReadonlyMap<string, readonly StoreChange[]>;
  readonly watches: readonly Watch[];
}

/**
 * A watch lasts from when it is established until the same watcher opens another. A client that
 * resumes after a lost connection or a crash therefore has two watches. Each is checked separately,
 * from its own `after`. A client that resumes from an earlier version receives changes again. A
 * client that requests only new changes, because its position was compacted, gives up the rest.
 */
export interface Watch {
  readonly watcher: string;
  /** Null for a watcher that receives events without having opened a watch. */
  readonly opened: WatchOpened | null;
  /** In order of receipt. */
  readonly received: readonly WatchEvent[];
}

export interface WatchOpened extends Stated<'watches'> {
  readonly event: number;
}

export type WatchEvent = ObservedEvent | BookmarkEvent;

export interface ObservedEvent extends Stated<'observed'> {
  readonly kind: 'observed';
  readonly event: number;
}

export interface BookmarkEvent extends Stated<'bookmarked'> {
  readonly kind: 'bookmarked';
  readonly event: number;
}

export function gatherWatches() {
  const stores = new Map<string, StoreChange[]>();
  const watches: (Watch & { readonly received: WatchEvent[] })[] = [];
  /** The events of each watcher's current watch. */
  const standing = new Map<string, WatchEvent[]>();

  function open(watcher: string, opened: WatchOpened | null): WatchEvent[] {
    const told: WatchEvent[] = [];
    watches.push({ watcher, opened, received: told });
    standing.set(watcher, told);
    return told;
  }
  function tell(told: WatchEvent): void {
    (standing.get(told.watcher) ?? open(told.watcher, null)).push(told);
  }
  return {
    record: { stores, watches } satisfies WatchRecord,
    see(said: TraceEvent): void {
      const event = said.index;
      const committed = stated(said, 'committed');
      if (committed) pushTo(stores, committed.store, { ...committed, event });
      const opened = stated(said, 'watches');
      if (opened) open(opened.watcher, { ...opened, event });
      const observed = stated(said, 'observed');
      if (observed) tell({ ...observed, kind: 'observed', event });
      const bookmarked = stated(said, 'bookmarked');
      if (bookmarked) tell({ ...bookmarked, kind: 'bookmarked', event });
    },
  };
}

/** Returns the record as monitor state: each watcher's watches in order, without event indexes. */
export function keptOf({ stores, watches }: WatchRecord): Json {
  const said = <Said extends { readonly event: number }>({ event: _, ...rest }: Said) => rest;
  const byWatcher = groupsBy(watches, ({ watcher }) => watcher);
  return asData([
    byKey(stores, (changes) => changes.map(said)),
    byKey(byWatcher, (own) =>
      own.map(({ opened, received }) => [opened && said(opened), received.map(said)]),
    ),
  ]);
}

function pushTo(stores: Map<string, StoreChange[]>, store: string, change: StoreChange): void {
  const changes = stores.get(store);
  if (changes) changes.push(change);
  else stores.set(store, [change]);
}
