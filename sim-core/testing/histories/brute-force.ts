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
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';
import type { AnyModel } from '../../checkers/models/all.ts';

/** The model, and the initial states by key. */
export interface ModelSetup {
  readonly model: AnyModel;
  readonly initial?: { readonly [key: string]: Json };
}

type Operations = readonly HistoryOperation[];

export function isLinearizable(setup: ModelSetup, history: Operations): boolean {
  return listKeys(setup, history).every((key) => {
    const keyHistory = selectByKey(setup, history, key);
    return listOrders(keyHistory).some((order) => isLinearization(setup, order, keyHistory));
  });
}

export function isSequentiallyConsistent(setup: ModelSetup, history: Operations): boolean {
  const happened = history.filter((one) => mayHaveHappened(setup, one));
  return listOrders(happened).some(
    (order) => hasAll(order, happened) && respectsProgramOrder(order) && isLegal(setup, order),
  );
}

/** True if the order linearizes the operations of one key that had ended by `until`. */
export function isLinearization(
  setup: ModelSetup,
  order: Operations,
  keyHistory: Operations,
  until = Infinity,
): boolean {
  return hasAll(order, keyHistory, until) && respectsRealTime(order) && isLegal(setup, order);
}

/** Returns the first operation whose return makes the history of a key non-linearizable. */
export function findCulprit(setup: ModelSetup, keyHistory: Operations): HistoryOperation | null {
  const ended = keyHistory.filter(({ outcome }) => outcome !== 'info');
  const byEnd = ended.toSorted((a, b) => a.ended - b.ended);
  return byEnd.find((one) => ordersUntil(setup, keyHistory, one.ended).length === 0) ?? null;
}

/** Describes every state that the object can be in at the culprit's return, without the culprit. */
export function statesBefore(setup: ModelSetup, keyHistory: Operations, culprit: HistoryOperation) {
  const others = keyHistory.filter((one) => one !== culprit);
  const orders = ordersUntil(setup, others, culprit.ended);
  return [...new Set(orders.map((order) => describeAfter(setup, order, culprit.key)))].toSorted();
}

export function listKeys(setup: ModelSetup, history: Operations): string[] {
  const happened = history.filter((one) => mayHaveHappened(setup, one));
  return [...new Set(happened.map(({ key }) => key))];
}

export function selectByKey(setup: ModelSetup, history: Operations, key: string) {
  return history.filter((one) => one.key === key && mayHaveHappened(setup, one));
}

export function mayHaveHappened({ model }: ModelSetup, { name, outcome, error }: HistoryOperation) {
  const refusals = model.operations[name]?.refusals ?? [];
  return outcome !== 'fail' || refusals.includes(error);
}

/** True if, whenever one operation ends before another begins, the order keeps them that way. */
export function respectsRealTime(order: Operations): boolean {
  let latest = -1;
  for (const { begun, ended } of order) {
    if (ended < latest) return false;
    latest = Math.max(latest, begun);
  }
  return true;
}

/** True if the order respects each client's program order. */
export function respectsProgramOrder(order: Operations): boolean {
  return order.every((one, index) =>
    order.slice(index + 1).every(({ node, ended }) => node !== one.node || ended > one.begun),
  );
}

export function isLegal(setup: ModelSetup, order: Operations): boolean {
  return statesAfter(setup, order) !== null;
}

/** Describes the state of this key after a legal order. */
export function describeAfter(setup: ModelSetup, order: Operations, key: string): string {
  const state = statesAfter(setup, order)?.get(key);
  return setup.model.words(state === undefined ? getInitialState(setup, key) : state);
}

/** Returns every order of every subset. */
export function listOrders(operations: Operations): Operations[] {
  return getIndexOrders(operations.length).map((order) => order.map((index) => operations[index]!));
}

function ordersUntil(setup: ModelSetup, keyHistory: Operations, moment: number): Operations[] {
  const begun = keyHistory.filter((one) => one.begun < moment);
  return listOrders(begun).filter((order) => isLinearization(setup, order, begun, moment));
}

function hasAll(order: Operations, all: Operations, until = Infinity): boolean {
  return all.every((one) => one.outcome === 'info' || one.ended > until || order.includes(one));
}

/** Returns each key's state after the order, or null if a result in it is impossible. */
function statesAfter(setup: ModelSetup, order: Operations): ReadonlyMap<string, Json> | null {
  const states = new Map<string, Json>();
  for (const operation of order) {
    const { key } = operation;
    const state = states.get(key);
    const before = state === undefined ? getInitialState(setup, key) : state;
    const next = setup.model.apply(before, operation);
    if (next === null) return null;
    states.set(key, next.state);
  }
  return states;
}

function getInitialState({ model, initial = {} }: ModelSetup, key: string): Json {
  const initialState = initial[key];
  return initialState === undefined ? model.initial : initialState;
}

const CACHE = new Map<number, readonly (readonly number[])[]>();

/** Cached by length, because the tests request these thousands of times. */
function getIndexOrders(count: number): readonly (readonly number[])[] {
  const known = CACHE.get(count);
  if (known) return known;
  const orders = buildOrders(Array.from({ length: count }, (_, index) => index));
  CACHE.set(count, orders);
  return orders;
}

function buildOrders(indexes: readonly number[]): number[][] {
  const longer = indexes.flatMap((first) =>
    buildOrders(indexes.filter((index) => index !== first)).map((rest) => [first, ...rest]),
  );
  return [[], ...longer];
}
