/**
 * Watch checker. It compares what watchers received with what stores committed. Each of the nine
 * guarantees is defined with its check: `order.ts` covers the order of events, `gaps.ts` missing
 * events, and `content.ts` their content.
 *
 *     store    1 car   2 bus   3 car+bus   4 car
 *     watcher  watches car after 1 ...... 3 car ... bookmark 3 ... 4 car        all nine hold
 *     watcher  watches car after 1 ............................... 4 car        3 is missing
 *
 * The checks run at the end, against the store's complete history. The cost is a sort, and then one
 * pass over the received events with a binary search for each.
 */
import { unreachable } from '../../base/assert.ts';
import { WATCH_GUARANTEES, type Judge, type WatchBreach, type WatchGuarantee } from './breach.ts';
import { historyOf, type StoreHistory } from './changes.ts';
import { filter, isCreate, neverAsked, previousValue } from './content.ts';
import { follow } from './follow.ts';
import { bookmarkable, reliable, resumable } from './gaps.ts';
import { atomic, ordered, unique } from './order.ts';
import type { Watch, WatchRecord } from './record.ts';

/** Returns all violations of these guarantees, in the order of the events that reveal them. */
export function judgeWatches(
  { stores, watches }: WatchRecord,
  guarantees: readonly WatchGuarantee[] = WATCH_GUARANTEES,
): WatchBreach[] {
  const histories = new Map([...stores].map(([store, changes]) => [store, historyOf(changes)]));
  const nothing = historyOf([]);
  const breaches = watches.flatMap((watch) => {
    const history = histories.get(watch.opened?.store ?? '') ?? nothing;
    return breachesOf(watch, history, guarantees);
  });
  // The sort is stable, so violations at one event stay in the order of the guarantees.
  return breaches.sort((a, b) => a.event - b.event);
}

/** Counts how often a guarantee applied, whether or not it held. */
export function occasionsOf({ watches }: WatchRecord, guarantee: WatchGuarantee): number {
  const told = watches.flatMap((watch) => watch.received);
  const seen = told.filter((one) => one.kind === 'observed');
  switch (guarantee) {
    case 'ordered':
    case 'unique':
    case 'atomic':
    case 'filter':
      return seen.length;
    case 'reliable':
      return told.length;
    case 'resumable':
      return watches.filter((watch) => watch.received.some(({ kind }) => kind === 'observed'))
        .length;
    case 'bookmarkable':
      return told.length - seen.length;
    case 'previous value':
      return seen.filter(({ previous }) => previous !== undefined).length;
    case 'is create':
      return seen.filter(({ creates }) => creates !== undefined).length;
    default:
      return unreachable(guarantee);
  }
}

const JUDGES: Readonly<Record<WatchGuarantee, Judge>> = {
  ordered,
  unique,
  reliable,
  atomic,
  resumable,
  bookmarkable,
  filter,
  'previous value': previousValue,
  'is create': isCreate,
};

function breachesOf(
  watch: Watch,
  history: StoreHistory,
  guarantees: readonly WatchGuarantee[],
): WatchBreach[] {
  const { opened, received } = watch;
  if (opened) {
    const followed = follow(watch, opened, history);
    return guarantees.flatMap((guarantee) => JUDGES[guarantee](followed));
  }
  if (!guarantees.includes('filter')) return [];
  return received.filter((one) => one.kind === 'observed').map(neverAsked);
}
