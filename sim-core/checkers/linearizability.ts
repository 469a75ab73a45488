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
import type { Json } from '../base/json.ts';
import type { HistoryOperation } from './history.ts';
import { ObjectJudge, OWN, type Judged } from './linearizability-object.ts';
import { groupsBy, partsOf } from './linearizability-parts.ts';
import { merged } from './merged.ts';
import type { AnyModel } from './models/all.ts';
import { tellingOperations, USUAL_BUDGET } from './search/problem.ts';

export type Linearizability =
  | { readonly answer: 'linearizable'; readonly keys: readonly KeyOrder[] }
  | ({ readonly answer: 'not linearizable' } & Refutation)
  | ({ readonly answer: 'unknown' } & GivenUp);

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
   * The one operation that conflicts with the culprit, if only a search-free method decided. Those
   * methods and the lookahead search give at most one partial order and no states.
   */
  readonly conflictsWith: HistoryOperation | null;
}

export interface PartialOrder {
  readonly order: readonly HistoryOperation[];
  /** Description of the state after the order. */
  readonly state: string;
}

export interface GivenUp {
  readonly key: string;
  /** The operation that must come next in the orders that got furthest. */
  readonly due: HistoryOperation;
  readonly stats: {
    /** May exceed the budget by the cost of one search node. */
    readonly steps: number;
    /** Number of operations on the key, in the longest order, and open at once. */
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
   * Search steps for the whole history, after which the result is *unknown*. The default is
   * `DEFAULT_BUDGET`. The search ends earlier if it reaches its memory limit.
   */
  readonly budget?: number;
}

/** The checkers for one key: one per partition if no operation reads the whole object. */
interface KeyJudge {
  readonly key: string;
  readonly parts: readonly ObjectJudge[];
  readonly results: Judged[];
}

/** The first pass gets 1/20 of an object's budget, up to a fixed maximum. */
const FIRST_LOOK = 20;
const LONGEST_LOOK = 1_000_000;

/** @param history operations in order of invocation */
export function checkLinearizability(
  model: AnyModel,
  history: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): Linearizability {
  const keys = [...groupsBy(tellingOperations(model, history), ({ key }) => key)].map(
    ([key, operations]): KeyJudge => {
      const initial = initialOf(model, key, options);
      const parts = partsOf(model, operations);
      const isPart = parts.length > 1;
      const judges = parts.map((part) => {
        return new ObjectJudge({ model, key, operations: part, isPart, initial });
      });
      return { key, parts: judges, results: [] };
    },
  );
  const budget = options.budget ?? USUAL_BUDGET;
  const share = Math.floor(budget / Math.max(1, partsIn(keys)));
  const look = Math.min(LONGEST_LOOK, Math.floor(share / FIRST_LOOK));
  for (const { key, parts, results } of keys) {
    for (const part of parts) results.push(part.firstPass(share, look));
    const whole = judgementOfParts(key, results);
    if (whole.answer === 'not linearizable') return whole;
  }
  const refuted = inRounds(keys, budget);
  if (refuted) return refuted;
  const wholes = keys.map(({ key, results }) => judgementOfParts(key, results));
  const unknown = wholes.find(({ answer }) => answer === 'unknown');
  if (unknown?.answer === 'unknown') return unknown;
  const orders = wholes.flatMap((whole) => (whole.answer === 'linearizable' ? [whole] : []));
  return { answer: 'linearizable', keys: orders };
}

/** Each round searches from the start, so it is only worthwhile with a much larger budget. */
function inRounds(keys: readonly KeyJudge[], budget: number): Linearizability | null {
  const spent = (): number => {
    return keys.reduce((sum, { parts }) => parts.reduce((all, { steps }) => all + steps, sum), 0);
  };
  for (let last = 0; ;) {
    const count = keys.reduce((sum, { results }) => sum + results.filter(isOpen).length, 0);
    const share = Math.floor((budget - spent()) / Math.max(1, count));
    if (count === 0 || share < 1 || share < 2 * last) return null;
    last = share;
    for (const { key, parts, results } of keys) {
      parts.forEach((part, place) => {
        if (results[place] && isOpen(results[place])) results[place] = part.retry(share);
      });
      const whole = judgementOfParts(key, results);
      if (whole.answer === 'not linearizable') return whole;
    }
  }
}

/** True if more steps may decide the result. */
function isOpen(judged: Judged): boolean {
  return judged.answer === 'unknown' && !judged.stats.isFull;
}

function partsIn(keys: readonly KeyJudge[]): number {
  return keys.reduce((sum, { parts }) => sum + parts.length, 0);
}

/** Combines the partitions' results. Of several violations, the earliest is reported. */
function judgementOfParts(key: string, parts: readonly Judged[]): Judged {
  const [only] = parts;
  if (only && parts.length === 1) return only;
  const bad = parts.filter((one) => one.answer === 'not linearizable');
  const [first] = bad.sort((a, b) => a.culprit.ended - b.culprit.ended);
  const unknown = parts.find(({ answer }) => answer === 'unknown');
  const orders = parts.flatMap((one) => (one.answer === 'linearizable' ? [one.order] : []));
  const way = parts.every((one) => one.answer === 'linearizable' && one.method === OWN)
    ? OWN
    : 'search';
  return first ?? unknown ?? { answer: 'linearizable', key, order: merged(orders), method: way };
}

/** Returns the state of an object before its first operation. */
export function initialOf(model: AnyModel, key: string, { initial }: LinearizabilityOptions): Json {
  const first = initial && Object.hasOwn(initial, key) ? (initial[key] ?? null) : model.initial;
  return model.normal?.(first) ?? first;
}
