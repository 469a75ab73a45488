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
import {
  WATCH_GUARANTEES,
  type WatchCheck,
  type WatchViolation,
  type WatchGuarantee,
} from './violation.ts';
import { buildStoreHistory, type StoreHistory } from './changes.ts';
import { checkFilter, checkIsCreate, reportUnwatched, checkPreviousValue } from './content.ts';
import { alignWatch } from './align.ts';
import { checkBookmarkable, checkReliable, checkResumable } from './gaps.ts';
import { checkAtomic, checkOrdered, checkUnique } from './order.ts';
import type { Watch, WatchRecord } from './record.ts';

/** Returns all violations of these guarantees, in the order of the events that reveal them. */
export function checkWatches(
  { stores, watches }: WatchRecord,
  guarantees: readonly WatchGuarantee[] = WATCH_GUARANTEES,
): WatchViolation[] {
  const histories = new Map(
    [...stores].map(([store, changes]) => [store, buildStoreHistory(changes)]),
  );
  const emptyHistory = buildStoreHistory([]);
  const violations = watches.flatMap((watch) => {
    const history = histories.get(watch.opened?.store ?? '') ?? emptyHistory;
    return checkWatch(watch, history, guarantees);
  });
  // The sort is stable, so violations at one event stay in the order of the guarantees.
  return violations.sort((a, b) => a.event - b.event);
}

/** Counts how often a guarantee applied, whether or not it held. */
export function countPremises({ watches }: WatchRecord, guarantee: WatchGuarantee): number {
  const received = watches.flatMap((watch) => watch.received);
  const seen = received.filter((one) => one.kind === 'observed');
  switch (guarantee) {
    case 'ordered':
    case 'unique':
    case 'atomic':
    case 'filter':
      return seen.length;
    case 'reliable':
      return received.length;
    case 'resumable':
      return watches.filter((watch) => watch.received.some(({ kind }) => kind === 'observed'))
        .length;
    case 'bookmarkable':
      return received.length - seen.length;
    case 'previous value':
      return seen.filter(({ previous }) => previous !== undefined).length;
    case 'is create':
      return seen.filter(({ creates }) => creates !== undefined).length;
    default:
      return unreachable(guarantee);
  }
}

const CHECKS: Readonly<Record<WatchGuarantee, WatchCheck>> = {
  ordered: checkOrdered,
  unique: checkUnique,
  reliable: checkReliable,
  atomic: checkAtomic,
  resumable: checkResumable,
  bookmarkable: checkBookmarkable,
  filter: checkFilter,
  'previous value': checkPreviousValue,
  'is create': checkIsCreate,
};

function checkWatch(
  watch: Watch,
  history: StoreHistory,
  guarantees: readonly WatchGuarantee[],
): WatchViolation[] {
  const { opened, received } = watch;
  if (opened) {
    const aligned = alignWatch(watch, opened, history);
    return guarantees.flatMap((guarantee) => CHECKS[guarantee](aligned));
  }
  if (!guarantees.includes('filter')) return [];
  return received.filter((one) => one.kind === 'observed').map(reportUnwatched);
}
