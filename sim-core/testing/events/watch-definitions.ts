/**
 * Reference definitions of the watch guarantees, to compare the checker with. Each is independent
 * and naive: it examines all pairs of received events and the whole history.
 */
import { canonical } from '../../base/json.ts';
import type { WatchGuarantee } from '../../checkers/watches/violation.ts';
import type { Fact } from '../../kernel/parts/facts.ts';
import { before, matches, type Bookmarked, type Committed } from './watch-stream.ts';
import type { Observed, Watches } from './watch-stream.ts';

/** One watch, which lasts until the same watcher opens another. */
interface WatchSlice {
  readonly opened: Watches;
  readonly received: readonly (Observed | Bookmarked)[];
  readonly history: readonly Committed[];
}

/** Returns the guarantees that these facts violate, for one store and one watcher. */
export function violatedByDefinition(facts: readonly Fact[]): WatchGuarantee[] {
  const history = facts.filter((fact) => fact.fact === 'committed');
  const starts = facts.flatMap((fact, index) => (fact.fact === 'watches' ? [index] : []));
  const cuts = [0, ...starts, facts.length];
  const received = cuts
    .slice(1)
    .map((end, index) => sliceWatch(facts.slice(cuts[index], end), history));
  const names = Object.keys(IS_VIOLATED) as WatchGuarantee[];
  return names.filter((name) =>
    received.some((watch) =>
      watch.opened ? IS_VIOLATED[name](watch as WatchSlice) : isUnwatched(name, watch),
    ),
  );
}

function sliceWatch(facts: readonly Fact[], history: readonly Committed[]) {
  const opened = facts.find((fact) => fact.fact === 'watches');
  const received = facts.filter(({ fact }) => fact === 'observed' || fact === 'bookmarked');
  return { opened, received: received as (Observed | Bookmarked)[], history };
}

function isUnwatched(
  name: WatchGuarantee,
  { received }: { readonly received: readonly Fact[] },
): boolean {
  return name === 'filter' && received.some(({ fact }) => fact === 'observed');
}

const IS_VIOLATED: Readonly<Record<WatchGuarantee, (watch: WatchSlice) => boolean>> = {
  ordered: (watch) => pairs(changes(watch)).some(([a, b]) => b.version < a.version),
  unique: (watch) => pairs(changes(watch)).some(([a, b]) => same(a, b)),
  reliable: (watch) => {
    const seen = changes(watch);
    const real = seen.filter((one) => due(watch).some((change) => same(change, one)));
    const highest = Math.max(0, ...[...real, ...bookmarks(watch)].map(({ version }) => version));
    const required = due(watch).filter(({ version }) => version <= highest);
    const happened = (one: Observed) => {
      return watch.history.some((all) => same(all, one) && equal(all.value, one.value));
    };
    return !required.every((all) => seen.some((one) => same(all, one))) || !seen.every(happened);
  },
  atomic: (watch) => {
    const seen = changes(watch);
    const matching = watch.history.filter((change) => matches(watch.opened, change));
    return matching.some((a) => {
      const first = seen.find((one) => same(one, a));
      const parts = matching.filter(({ version }) => version === a.version);
      const others = parts.map((b) => seen.find((one) => same(one, b)));
      return first !== undefined && others.some((one) => one?.response !== first.response);
    });
  },
  resumable: (watch) => {
    const matching = watch.history.filter((change) => matches(watch.opened, change));
    const first = changes(watch).find((one) => matching.some((change) => same(change, one)));
    return first !== undefined && first.version !== due(watch)[0]?.version;
  },
  bookmarkable: (watch) => {
    const matching = watch.history.filter((change) => matches(watch.opened, change));
    return watch.received.some((mark, index) => {
      if (mark.fact !== 'bookmarked') return false;
      const earlier = changes({ ...watch, received: watch.received.slice(0, index) });
      const later = changes({ ...watch, received: watch.received.slice(index) });
      const required = due(watch).filter(({ version }) => version <= mark.version);
      const old = matching.filter(({ version }) => version <= mark.version);
      return (
        required.some((change) => !earlier.some((one) => same(one, change))) ||
        old.some((change) => later.some((one) => same(one, change)))
      );
    });
  },
  filter: (watch) => changes(watch).some((one) => !matches(watch.opened, one)),
  'previous value': ({ history, ...watch }) =>
    changes(watch).some(
      (one) =>
        one.previous !== undefined &&
        history.some((change) => same(change, one)) &&
        !equal(before(history, one).previous, one.previous),
    ),
  'is create': ({ history, ...watch }) =>
    changes(watch).some((one) => {
      const change = history.find((all) => same(all, one));
      return change && one.creates !== undefined && before(history, change).creates !== one.creates;
    }),
};

function changes({ received }: Pick<WatchSlice, 'received'>): Observed[] {
  return received.filter((one) => one.fact === 'observed');
}

function bookmarks({ received }: Pick<WatchSlice, 'received'>): Bookmarked[] {
  return received.filter((one) => one.fact === 'bookmarked');
}

/** Returns the matching changes after `after`, in version order. */
function due({ history, opened }: WatchSlice): Committed[] {
  return history.filter((change) => matches(opened, change) && opened.after < change.version);
}

interface ChangePosition {
  readonly key: string;
  readonly version: number;
}

function same(a: ChangePosition, b: ChangePosition): boolean {
  return a.key === b.key && a.version === b.version;
}

function equal(a: Committed['value'], b: Committed['value']): boolean {
  return canonical(a) === canonical(b);
}

/** Returns all pairs in which the first element precedes the second. */
function pairs(list: readonly Observed[]): (readonly [Observed, Observed])[] {
  return list.flatMap((a, index) => list.slice(index + 1).map((b) => [a, b] as const));
}
