/**
 * Brute-force oracle for the history checkers. It applies the definitions directly, by trying every
 * order of every subset of the operations. Six operations give 1,957 orders.
 *
 *   linearizable             for each key: some order includes all completed operations, respects
 *                            real time, and is legal for the model
 *   sequentially consistent  the same for all keys together, with each process's program order
 *                            instead of real time
 *
 * An operation with an unknown outcome is optional. A failed operation is ignored, unless the
 * object rejected it, in which case the rejection is its result.
 */
import type { Json } from '../base/json.ts';
import type { HistoryOperation } from '../checkers/history.ts';
import type { AnyModel } from '../checkers/models/all.ts';

/** The model, and the initial states by key. */
export interface Objects {
  readonly model: AnyModel;
  readonly initial?: { readonly [key: string]: Json };
}

type Operations = readonly HistoryOperation[];

export function isLinearizable(objects: Objects, history: Operations): boolean {
  return keysOf(objects, history).every((key) => {
    const own = operationsOf(objects, history, key);
    return everyOrder(own).some((order) => explains(objects, order, own));
  });
}

export function isSequentiallyConsistent(objects: Objects, history: Operations): boolean {
  const happened = history.filter((one) => mayHaveHappened(objects, one));
  return everyOrder(happened).some(
    (order) => hasAll(order, happened) && keepsPrograms(order) && isLegal(objects, order),
  );
}

/** True if the order linearizes the operations of one key that had ended by `until`. */
export function explains(
  objects: Objects,
  order: Operations,
  own: Operations,
  until = Infinity,
): boolean {
  return hasAll(order, own, until) && keepsRealTime(order) && isLegal(objects, order);
}

/** Returns the first operation whose return makes the history of a key non-linearizable. */
export function culpritOf(objects: Objects, own: Operations): HistoryOperation | null {
  const ended = own.filter(({ outcome }) => outcome !== 'info');
  const byEnd = ended.toSorted((a, b) => a.ended - b.ended);
  return byEnd.find((one) => ordersUntil(objects, own, one.ended).length === 0) ?? null;
}

/** Describes every state that the object can be in at the culprit's return, without the culprit. */
export function statesBefore(objects: Objects, own: Operations, culprit: HistoryOperation) {
  const others = own.filter((one) => one !== culprit);
  const orders = ordersUntil(objects, others, culprit.ended);
  return [...new Set(orders.map((order) => wordsAfter(objects, order, culprit.key)))].toSorted();
}

export function keysOf(objects: Objects, history: Operations): string[] {
  const happened = history.filter((one) => mayHaveHappened(objects, one));
  return [...new Set(happened.map(({ key }) => key))];
}

export function operationsOf(objects: Objects, history: Operations, key: string) {
  return history.filter((one) => one.key === key && mayHaveHappened(objects, one));
}

export function mayHaveHappened({ model }: Objects, { name, outcome, error }: HistoryOperation) {
  const refusals = model.operations[name]?.refusals ?? [];
  return outcome !== 'fail' || refusals.includes(error);
}

/** True if no operation comes after one that began after it ended. */
export function keepsRealTime(order: Operations): boolean {
  let latest = -1;
  for (const { begun, ended } of order) {
    if (ended < latest) return false;
    latest = Math.max(latest, begun);
  }
  return true;
}

/** True if the order respects each client's program order. */
export function keepsPrograms(order: Operations): boolean {
  return order.every((one, place) =>
    order.slice(place + 1).every(({ node, ended }) => node !== one.node || ended > one.begun),
  );
}

export function isLegal(objects: Objects, order: Operations): boolean {
  return statesAfter(objects, order) !== null;
}

/** Describes the state of this key after a legal order. */
export function wordsAfter(objects: Objects, order: Operations, key: string): string {
  const state = statesAfter(objects, order)?.get(key);
  return objects.model.words(state === undefined ? beginningOf(objects, key) : state);
}

/** Returns every order of every subset. */
export function everyOrder(operations: Operations): Operations[] {
  return placesOf(operations.length).map((order) => order.map((place) => operations[place]!));
}

function ordersUntil(objects: Objects, own: Operations, moment: number): Operations[] {
  const begun = own.filter((one) => one.begun < moment);
  return everyOrder(begun).filter((order) => explains(objects, order, begun, moment));
}

function hasAll(order: Operations, all: Operations, until = Infinity): boolean {
  return all.every((one) => one.outcome === 'info' || one.ended > until || order.includes(one));
}

/** Returns each key's state after the order, or null if a result in it is impossible. */
function statesAfter(objects: Objects, order: Operations): ReadonlyMap<string, Json> | null {
  const states = new Map<string, Json>();
  for (const operation of order) {
    const { key } = operation;
    const state = states.get(key);
    const before = state === undefined ? beginningOf(objects, key) : state;
    const next = objects.model.apply(before, operation);
    if (next === null) return null;
    states.set(key, next.state);
  }
  return states;
}

function beginningOf({ model, initial = {} }: Objects, key: string): Json {
  const begins = initial[key];
  return begins === undefined ? model.initial : begins;
}

const KNOWN = new Map<number, readonly (readonly number[])[]>();

/** Cached by length, because the tests request these thousands of times. */
function placesOf(count: number): readonly (readonly number[])[] {
  const known = KNOWN.get(count);
  if (known) return known;
  const every = ordersOf(Array.from({ length: count }, (_, place) => place));
  KNOWN.set(count, every);
  return every;
}

function ordersOf(places: readonly number[]): number[][] {
  const longer = places.flatMap((first) =>
    ordersOf(places.filter((place) => place !== first)).map((rest) => [first, ...rest]),
  );
  return [[], ...longer];
}
