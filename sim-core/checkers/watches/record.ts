/** Watch recording: the stores' writes, and the watchers' subscriptions and received events. */
import type { Json } from '../../base/json.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { serializeState, projectMap } from '../claims/monitor-state.ts';
import { groupBy } from '../linearizability/linearizability-parts.ts';
import { readFact, type FactFields } from '../claims/stated.ts';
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

export interface WatchOpened extends FactFields<'watches'> {
  readonly event: number;
}

export type WatchEvent = ObservedEvent | BookmarkEvent;

export interface ObservedEvent extends FactFields<'observed'> {
  readonly kind: 'observed';
  readonly event: number;
}

export interface BookmarkEvent extends FactFields<'bookmarked'> {
  readonly kind: 'bookmarked';
  readonly event: number;
}

export function createWatchRecorder() {
  const stores = new Map<string, StoreChange[]>();
  const watches: (Watch & { readonly received: WatchEvent[] })[] = [];
  /** The events of each watcher's current watch. */
  const current = new Map<string, WatchEvent[]>();

  function open(watcher: string, opened: WatchOpened | null): WatchEvent[] {
    const received: WatchEvent[] = [];
    watches.push({ watcher, opened, received });
    current.set(watcher, received);
    return received;
  }
  function receive(received: WatchEvent): void {
    (current.get(received.watcher) ?? open(received.watcher, null)).push(received);
  }
  return {
    record: { stores, watches } satisfies WatchRecord,
    see(entry: TraceEvent): void {
      const event = entry.index;
      const committed = readFact(entry, 'committed');
      if (committed) pushTo(stores, committed.store, { ...committed, event });
      const opened = readFact(entry, 'watches');
      if (opened) open(opened.watcher, { ...opened, event });
      const observed = readFact(entry, 'observed');
      if (observed) receive({ ...observed, kind: 'observed', event });
      const bookmarked = readFact(entry, 'bookmarked');
      if (bookmarked) receive({ ...bookmarked, kind: 'bookmarked', event });
    },
  };
}

/** Returns the record as monitor state: each watcher's watches in order, without event indexes. */
export function serializeRecord({ stores, watches }: WatchRecord): Json {
  const entry = <Entry extends { readonly event: number }>({ event: _, ...rest }: Entry) => rest;
  const byWatcher = groupBy(watches, ({ watcher }) => watcher);
  return serializeState([
    projectMap(stores, (changes) => changes.map(entry)),
    projectMap(byWatcher, (watcherWatches) =>
      watcherWatches.map(({ opened, received }) => [opened && entry(opened), received.map(entry)]),
    ),
  ]);
}

function pushTo(stores: Map<string, StoreChange[]>, store: string, change: StoreChange): void {
  const changes = stores.get(store);
  if (changes) changes.push(change);
  else stores.set(store, [change]);
}
