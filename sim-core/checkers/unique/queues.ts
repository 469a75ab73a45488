/**
 * Queue linearizability in O(n log n), when it is clear which of several equal values was dequeued.
 * Each value has two intervals, its enqueue and its dequeue. One value precedes another if its
 * enqueue precedes the other's enqueue, or its dequeue precedes the other's dequeue.
 *
 *     A  |- e1 -|         |-- d1 --|       1 precedes 2 by their enqueues, and follows it by
 *     B           |- e2 -||- d2 -|         their dequeues if d2 ends before d1 begins
 *
 * By Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented Linearizability Proofs" (2013), a history is
 * linearizable unless:
 * - a value is dequeued twice, without being enqueued, or before it is enqueued;
 * - two values each precede the other; or
 * - a dequeue finds the queue empty although some value must have been in it throughout.
 *
 * Checking pairs is enough because both relations are interval orders, in which every longer cycle
 * contains a shorter one.
 *
 * Among equal values, the first enqueued is the first dequeued. If one of their calls lies within
 * another, the pairing may depend on the order. An order that is found is then still valid, but
 * failing to find one proves nothing.
 */
import { assert } from '../../base/assert.ts';
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { JsonMap } from '../histories/json-map.ts';
import type { Conflict, PlainCall, QuickResult } from './calls.ts';
import { findWindow, type TimeWindow } from './time-window.ts';

interface Item {
  readonly put: HistoryOperation;
  readonly taken: HistoryOperation | null;
  /**
   * The latest time at which the enqueue can take effect, and the earliest for the dequeue. Each is
   * also limited by the other call, because the enqueue must come first.
   */
  readonly putBy: number;
  readonly takenFrom: number;
}

/**
 * Returns null if a dequeue has an unknown outcome, or the pairing of equal values is ambiguous.
 * @param calls in order of invocation
 */
export function checkQueue(
  calls: readonly PlainCall[],
  initial: readonly Json[],
): QuickResult | null {
  const quick = checkFromEmpty([...toInitialEnqueues(initial), ...calls]);
  if (!quick) return null;
  if (quick.order === null) {
    const { culprit, against } = quick.clash;
    return {
      order: null,
      clash: { culprit, against: against && (against.begun < 0 ? null : against) },
    };
  }
  return { order: quick.order.filter(({ begun }) => begun >= 0) };
}

/** Represents the initial values as sequential enqueues before the history. */
function toInitialEnqueues(values: readonly Json[]): PlainCall[] {
  return values.map((value, index) => {
    const at = index - values.length;
    return { is: 'enqueue', value, operation: { ...INITIAL_ENQUEUE, begun: at, ended: at } };
  });
}

const INITIAL_ENQUEUE: HistoryOperation = {
  node: '',
  process: 0,
  name: 'enqueue',
  key: '',
  args: {},
  request: '',
  point: -1,
  begun: -1,
  ended: -1,
  outcome: 'ok',
  value: null,
  error: '',
};

function checkFromEmpty(calls: readonly PlainCall[]): QuickResult | null {
  const of = (kind: PlainCall['is']) => calls.filter(({ is }) => is === kind);
  const dequeues = of('dequeue');
  if (dequeues.some(({ operation }) => operation.ended === Infinity)) return null;
  const empties = of('empty').map(({ operation }) => operation);
  for (const first of [byBeginning, byEnd]) {
    const puts = groupByValue(of('enqueue'), first);
    const takes = groupByValue(dequeues, first);
    const isCertain = [...puts.values(), ...takes.values()].every(isInBothOrders);
    const answer = checkPairs(pairCalls(puts, takes), empties);
    if (answer.order || answer.isCertain || isCertain) return answer;
  }
  return null;
}

type Operations = readonly HistoryOperation[];

function byBeginning(a: HistoryOperation, b: HistoryOperation): number {
  return a.begun - b.begun;
}

function byEnd(a: HistoryOperation, b: HistoryOperation): number {
  return compareNumbers(a.ended, b.ended);
}

function groupByValue(
  calls: readonly PlainCall[],
  order: typeof byEnd,
): JsonMap<HistoryOperation[]> {
  const found = new JsonMap<HistoryOperation[]>();
  for (const { value, operation } of calls) {
    const equal = found.get(value);
    if (equal) equal.push(operation);
    else found.set(value, [operation]);
  }
  for (const equal of found.values()) equal.sort(order);
  return found;
}

/**
 * True if none of these calls with equal values is nested in time within another. They can then be
 * assumed to take effect in order of invocation.
 */
function isInBothOrders(equal: Operations): boolean {
  return equal.every(({ begun, ended }, index) => {
    const before = equal[index - 1];
    return !before || (before.begun < begun && before.ended <= ended);
  });
}

interface Pairs {
  readonly items: readonly Item[];
  /** The first value that is dequeued without being enqueued, or before it is enqueued. */
  readonly clash: Certain<Conflict> | null;
}

/** `isCertain` is true if the result holds however equal values are paired. */
type Certain<T> = T & { readonly isCertain: boolean };

/** Pairs enqueues with dequeues. Among equal values, the first enqueued is the first dequeued. */
function pairCalls(puts: JsonMap<HistoryOperation[]>, takes: JsonMap<HistoryOperation[]>): Pairs {
  const items: Item[] = [];
  const clashes: Certain<Conflict>[] = [];
  for (const [value, put] of puts.entries()) {
    const taken = takes.get(value) ?? [];
    put.forEach((one, index) => items.push(createItem(one, taken[index] ?? null)));
  }
  for (const [value, taken] of takes.entries()) {
    const put = puts.get(value) ?? [];
    taken.forEach((culprit, index) => {
      const enqueue = put[index];
      if (enqueue && enqueue.begun < culprit.ended) return;
      clashes.push({ culprit, against: enqueue ?? taken[index - 1] ?? null, isCertain: !enqueue });
    });
  }
  clashes.sort((a, b) => {
    return Number(b.isCertain) - Number(a.isCertain) || a.culprit.ended - b.culprit.ended;
  });
  return { items, clash: clashes[0] ?? null };
}

function createItem(put: HistoryOperation, taken: HistoryOperation | null): Item {
  if (!taken) return { put, taken, putBy: put.ended, takenFrom: Infinity };
  const putBy = Math.min(put.ended, taken.ended);
  return { put, taken, putBy, takenFrom: Math.max(taken.begun, put.begun) };
}

function checkPairs({ items, clash }: Pairs, empties: Operations): Certain<QuickResult> {
  if (clash) return { order: null, clash, isCertain: clash.isCertain };
  const certain = items.filter(({ putBy }) => putBy !== Infinity);
  return { ...(findConflict(certain) ?? placeEmpties(certain, empties)), isCertain: false };
}

/** Finds two values that each precede the other. */
function findConflict(items: readonly Item[]): QuickResult | null {
  const byEnqueue = items.toSorted((a, b) => a.putBy - b.putBy);
  let next = 0;
  let latest: Item | null = null;
  for (const item of items.toSorted((a, b) => a.put.begun - b.put.begun)) {
    for (; next < byEnqueue.length; next++) {
      const earlier = byEnqueue[next];
      if (!earlier || earlier.putBy > item.put.begun) break;
      if (latest === null || earlier.takenFrom > latest.takenFrom) latest = earlier;
    }
    if (item.taken && latest && item.taken.ended < latest.takenFrom) {
      return { order: null, clash: { culprit: item.taken, against: latest.put } };
    }
  }
  return null;
}

/** Finds, for each empty dequeue, a time at which the queue can be empty. */
function placeEmpties(items: readonly Item[], empties: readonly HistoryOperation[]): QuickResult {
  const full = findNonEmptyWindows(items);
  const found: Moment[] = [];
  for (const operation of empties) {
    const at = findWindow(full, operation.begun);
    const moment = at?.until ?? operation.begun;
    if (operation.ended < moment) {
      return { order: null, clash: { culprit: operation, against: at?.since.put ?? null } };
    }
    found.push({ at: moment, operation });
  }
  return {
    order: buildOrder(
      items,
      found.sort((a, b) => a.at - b.at),
    ),
  };
}

/** Returns the windows in which the queue must hold some value, from the end of its enqueue on. */
function findNonEmptyWindows(items: readonly Item[]): NonEmptyWindow[] {
  const times: NonEmptyWindow[] = [];
  for (const item of items.toSorted((a, b) => a.putBy - b.putBy)) {
    if (item.takenFrom <= item.putBy) continue;
    const last = times.at(-1);
    if (last && item.putBy < last.until) {
      times[times.length - 1] = { ...last, until: Math.max(last.until, item.takenFrom) };
    } else times.push({ from: item.putBy, until: item.takenFrom, since: item });
  }
  return times;
}

interface NonEmptyWindow extends TimeWindow {
  readonly since: Item;
}

/** A call and the time at which it takes effect. */
interface Moment {
  readonly at: number;
  readonly operation: HistoryOperation;
}

/**
 * Builds the order. The moments when the queue is empty divide time into periods. The values that
 * must be enqueued in a period are sorted to respect both their enqueue order and their dequeue
 * order. Each call takes effect as early as possible.
 */
function buildOrder(items: readonly Item[], empties: readonly Moment[]): HistoryOperation[] {
  const moments = [...new Set(empties.map(({ at }) => at)), Infinity];
  const sortedItems = items.toSorted((a, b) => a.putBy - b.putBy);
  const placed: Moment[] = [];
  let next = 0;
  let nextEmpty = 0;
  let since = -Infinity;
  for (const moment of moments) {
    const from = next;
    while (next < sortedItems.length && (sortedItems[next]?.putBy ?? 0) < moment) next++;
    // Push one at a time, because 100,000 items are too many for an argument list.
    for (const one of assignTimes(sortByBothOrders(sortedItems.slice(from, next)), since))
      placed.push(one);
    for (let empty = empties[nextEmpty]; empty?.at === moment; empty = empties[++nextEmpty]) {
      placed.push(empty);
    }
    since = moment;
  }
  // The sort is stable, so each enqueue stays before its dequeue.
  return placed.sort((a, b) => a.at - b.at).map(({ operation }) => operation);
}

/** @param since the earliest time for any of the calls */
function assignTimes(items: readonly Item[], since: number): Moment[] {
  const placed: Moment[] = [];
  let put = since;
  let taken = since;
  for (const item of items) {
    put = Math.max(put, item.put.begun);
    placed.push({ at: put, operation: item.put });
    if (!item.taken) continue;
    taken = Math.max(taken, item.taken.begun, put);
    placed.push({ at: taken, operation: item.taken });
  }
  return placed;
}

/** Topological sort: repeatedly takes an item that no remaining item precedes. */
function sortByBothOrders(items: readonly Item[]): Item[] {
  const takenBy = ({ taken }: Item): number => taken?.ended ?? Infinity;
  const puts = new Frontier(
    items,
    ({ put }) => put.begun,
    ({ putBy }) => putBy,
  );
  const takes = new Frontier(items, ({ takenFrom }) => takenFrom, takenBy);
  const ready: Item[] = [];
  const free = new Map<Item, number>();
  for (let next = 0; next < items.length; next++) {
    for (const item of [...puts.freed(), ...takes.freed()]) {
      const count = (free.get(item) ?? 0) + 1;
      free.set(item, count);
      if (count === 2) ready.push(item);
    }
    const item = ready[next];
    assert(item !== undefined, 'two interval orders must agree or conflict in a pair');
    puts.remove(item);
    takes.remove(item);
  }
  return ready;
}

/** Tracks the minimal intervals, which no remaining interval precedes. */
class Frontier {
  private readonly byBeginning: readonly Item[];
  private readonly byEnd: readonly Item[];
  private readonly gone = new Set<Item>();
  private nextBeginning = 0;
  private nextEnd = 0;

  constructor(
    items: readonly Item[],
    private readonly begins: (item: Item) => number,
    private readonly ends: (item: Item) => number,
  ) {
    this.byBeginning = items.toSorted((a, b) => compareNumbers(begins(a), begins(b)));
    this.byEnd = items.toSorted((a, b) => compareNumbers(ends(a), ends(b)));
  }

  remove(item: Item): void {
    this.gone.add(item);
  }

  /** Yields the items that have become minimal since the last call. */
  *freed(): Generator<Item> {
    while (this.gone.has(this.byEnd[this.nextEnd] as Item)) this.nextEnd++;
    const firstEnd = this.byEnd[this.nextEnd];
    const limit = firstEnd ? this.ends(firstEnd) : Infinity;
    for (; this.nextBeginning < this.byBeginning.length; this.nextBeginning++) {
      const item = this.byBeginning[this.nextBeginning];
      if (!item || this.begins(item) > limit) return;
      yield item;
    }
  }
}

/** Compares numbers. Subtracting equal infinities would give NaN. */
function compareNumbers(a: number, b: number): number {
  return a === b ? 0 : a - b;
}
