/**
 * Linearizability checker. A concurrent history is linearizable if it is equivalent to a sequential
 * one that respects real time (Herlihy and Wing, "Linearizability: A Correctness Condition for
 * Concurrent Objects", 1990).
 *
 *     A  |--- write 1 ---|                       A linearization of this history:
 *     B        |-- read 1 --|                    write 1, read 1, write 2.
 *     C                |------ write 2 ------|
 *
 * Linearizability is local (their Theorem 1), so each key is checked separately, and the first
 * violation ends the check. `linearizability-object.ts` has the methods for one key. The last
 * method is a search that is exponential in the worst case, so it has a budget. Every key first
 * gets a small part of the budget, and later rounds divide the rest among the undecided keys. The
 * budget counts steps and the memory limit counts words, so *unknown* is the same on every machine.
 *
 * An operation with an unknown outcome (`info`) stays open forever. It may take effect at any time
 * after it began, or never. A failed operation had no effect and is ignored, unless its error is
 * one of the model's rejections, which reveal the object's state.
 */
import type { Json } from '../../base/json.ts';
import { MAX_HIGHLIGHTED } from './explain.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { ObjectChecker, STORE_ORDER, type ObjectResult } from './linearizability-object.ts';
import { groupBy, splitPartitions } from './linearizability-parts.ts';
import { mergeOrders } from '../histories/merge-orders.ts';
import type { AnyModel } from '../models/all.ts';
import { computeDefaultBudget, filterInformative } from '../search/problem.ts';

export type LinearizabilityResult =
  | { readonly answer: 'linearizable'; readonly keys: readonly KeyOrder[] }
  | ({ readonly answer: 'not linearizable' } & Refutation)
  | ({ readonly answer: 'unknown' } & UndecidedSearch);

/** A linearization of all operations on one key. */
export interface KeyOrder {
  readonly key: string;
  readonly order: readonly HistoryOperation[];
  readonly method: Method;
}

/** The method that found the order. */
type Method = 'the store’s own order' | 'unique values' | 'search';

export interface Refutation {
  readonly key: string;
  /** The first operation whose return makes the history non-linearizable. */
  readonly culprit: HistoryOperation;
  /** A few of the partial orders that reach the culprit, longest first. */
  readonly longest: readonly PartialOrder[];
  /** Descriptions of every state that the object can be in when the culprit is due. */
  readonly states: readonly string[];
  /**
   * The operation that conflicts with the culprit. Set only if the result came from a search-free
   * method. Those methods and the lookahead search give at most one partial order and no states.
   */
  readonly conflictsWith: HistoryOperation | null;
}

export interface PartialOrder {
  readonly order: readonly HistoryOperation[];
  /** Description of the state after the order. */
  readonly state: string;
}

export interface UndecidedSearch {
  readonly key: string;
  /** The operation that must come next in the orders that got furthest. */
  readonly due: HistoryOperation;
  readonly stats: {
    /** May exceed the budget by the cost of one search node. */
    readonly steps: number;
    /** Three counts of operations: on the key, in the longest order, and open at once. */
    readonly operations: number;
    readonly placed: number;
    readonly open: number;
    /** True if the store's execution order was tried first. */
    readonly triedStoreOrder: boolean;
    /** True if the search ran out of memory, in which case more steps would not help. */
    readonly isFull: boolean;
  };
  readonly longest: readonly PartialOrder[];
}

export interface LinearizabilityOptions {
  /** Initial state of each object, by key. Other keys start in the model's initial state. */
  readonly initial?: { readonly [key: string]: Json };
  /**
   * Search steps for the whole history, after which the result is *unknown*. The default grows
   * with the history. The search ends earlier if it reaches its memory limit.
   */
  readonly budget?: number | undefined;
  /**
   * True to leave out the orders that the page draws, which cost more than an easy search. The
   * witness of a valid history may then come from another order.
   */
  readonly omitsEvidence?: boolean;
}

/** The checkers for one key: one per partition if no operation reads the whole object. */
interface KeyChecker {
  readonly key: string;
  readonly parts: readonly ObjectChecker[];
  readonly results: ObjectResult[];
}

/** The first pass gets 1/20 of an object's budget, up to a fixed maximum. */
const FIRST_PASS_DIVISOR = 20;
const MAX_FIRST_PASS = 1_000_000;

/** @param history operations in order of invocation */
export function checkLinearizability(
  model: AnyModel,
  history: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): LinearizabilityResult {
  const keys = [...groupBy(filterInformative(model, history), ({ key }) => key)].map(
    ([key, operations]): KeyChecker => {
      const initial = getInitialState(model, key, options);
      const parts = splitPartitions(model, operations);
      const isPart = parts.length > 1;
      const checkers = parts.map((part) => {
        const acceptsAnyOrder = options.omitsEvidence === true && isCountedOnly(part);
        return new ObjectChecker({
          model,
          key,
          operations: part,
          isPart,
          initial,
          acceptsAnyOrder,
        });
      });
      return { key, parts: checkers, results: [] };
    },
  );
  const budget = options.budget ?? computeDefaultBudget(history.length);
  const perPart = Math.floor(budget / Math.max(1, countParts(keys)));
  const firstPassBudget = Math.min(MAX_FIRST_PASS, Math.floor(perPart / FIRST_PASS_DIVISOR));
  for (const { key, parts, results } of keys) {
    for (const part of parts) results.push(part.firstPass(perPart, firstPassBudget));
    const whole = combineResults(key, results);
    if (whole.answer === 'not linearizable') return whole;
  }
  const refuted = searchInRounds(keys, budget);
  if (refuted) return refuted;
  const keyResults = keys.map(({ key, results }) => combineResults(key, results));
  const unknown = keyResults.find(({ answer }) => answer === 'unknown');
  if (unknown?.answer === 'unknown') return unknown;
  const orders = keyResults.flatMap((whole) => (whole.answer === 'linearizable' ? [whole] : []));
  return { answer: 'linearizable', keys: orders };
}

/** Merges the orders of a linearizable history's keys into one order that respects real time. */
export function mergeKeyOrders(keys: readonly KeyOrder[]): HistoryOperation[] {
  return mergeOrders(keys.map(({ order }) => order));
}

/** True if every order has all operations, and is too long for a verdict to list. */
function isCountedOnly(operations: readonly HistoryOperation[]): boolean {
  return operations.length > MAX_HIGHLIGHTED && operations.every(({ ended }) => ended !== Infinity);
}

/**
 * Retries the undecided partitions. Each round searches from the start, so it is only worthwhile
 * with a much larger budget than the previous round.
 */
function searchInRounds(keys: readonly KeyChecker[], budget: number): LinearizabilityResult | null {
  const spent = (): number => {
    return keys.reduce((sum, { parts }) => parts.reduce((all, { steps }) => all + steps, sum), 0);
  };
  for (let last = 0; ;) {
    const count = keys.reduce((sum, { results }) => sum + results.filter(canRetry).length, 0);
    const perPart = Math.floor((budget - spent()) / Math.max(1, count));
    if (count === 0 || perPart < 1 || perPart < 2 * last) return null;
    last = perPart;
    for (const { key, parts, results } of keys) {
      parts.forEach((part, index) => {
        if (results[index] && canRetry(results[index])) results[index] = part.retry(perPart);
      });
      const whole = combineResults(key, results);
      if (whole.answer === 'not linearizable') return whole;
    }
  }
}

/** True if more steps may decide the result. */
function canRetry(results: ObjectResult): boolean {
  return results.answer === 'unknown' && !results.stats.isFull;
}

function countParts(keys: readonly KeyChecker[]): number {
  return keys.reduce((sum, { parts }) => sum + parts.length, 0);
}

/** Combines the partitions' results. Of several violations, the earliest is reported. */
function combineResults(key: string, parts: readonly ObjectResult[]): ObjectResult {
  const [only] = parts;
  if (only && parts.length === 1) return only;
  const bad = parts.filter((one) => one.answer === 'not linearizable');
  const [first] = bad.sort((a, b) => a.culprit.ended - b.culprit.ended);
  const unknown = parts.find(({ answer }) => answer === 'unknown');
  const orders = parts.flatMap((one) => (one.answer === 'linearizable' ? [one.order] : []));
  const method = parts.every((one) => one.answer === 'linearizable' && one.method === STORE_ORDER)
    ? STORE_ORDER
    : 'search';
  return first ?? unknown ?? { answer: 'linearizable', key, order: mergeOrders(orders), method };
}

/** Returns the state of an object before its first operation. */
export function getInitialState(
  model: AnyModel,
  key: string,
  { initial }: LinearizabilityOptions,
): Json {
  const first = initial && Object.hasOwn(initial, key) ? (initial[key] ?? null) : model.initial;
  return model.normal?.(first) ?? first;
}
