/**
 * Is a concurrent history equivalent to some sequential one that respects real time? (Herlihy and
 * Wing, "Linearizability: A Correctness Condition for Concurrent Objects", 1990.)
 *
 *     A  |--- write 1 ---|                       One order that explains this history:
 *     B        |-- read 1 --|                    write 1, read 1, write 2.
 *     C                |------ write 2 ------|
 *
 * Objects are independent (their Theorem 1), so each key is judged by itself, and the first bad one
 * ends it. `linearizability-object.ts` has the ways to judge one. The last of them is a search that
 * is exponential at worst, and so on a budget, in rounds: a little for each key, then what is left
 * is shared among those that are not decided.
 *
 * An operation of unknown outcome (`info`) stays open for ever: it may take effect at any time
 * after it began, or never. One that failed did not happen, unless its error is one of the model's
 * refusals, which say what the object was.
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

/** An order that explains all operations of a key. */
export interface KeyOrder {
  readonly key: string;
  readonly order: readonly HistoryOperation[];
  readonly way: Method;
}

/** How an answer was found. */
type Method = 'the store’s own order' | 'unique values' | 'search';

export interface Refutation {
  readonly key: string;
  /** The operation at whose return the history up to there can no longer be explained. */
  readonly culprit: HistoryOperation;
  /** Orders that get as far as that, the longest first; a handful of those that there are. */
  readonly longest: readonly PartialOrder[];
  /** What the object can be, in words, when the culprit would have to come: all that there is. */
  readonly states: readonly string[];
  /**
   * With which operation alone the culprit clashes, where only a quick way could tell. Where that
   * or the search ahead told, there is one order at most, and no states.
   */
  readonly against: HistoryOperation | null;
}

export interface PartialOrder {
  readonly order: readonly HistoryOperation[];
  /** The state it leads to, in the model's words. */
  readonly state: string;
}

export interface GivenUp {
  readonly key: string;
  /** The operation that would have to come next in the orders that got furthest. */
  readonly due: HistoryOperation;
  readonly tried: {
    /** May be more than there were to spend, by what one place costs. */
    readonly steps: number;
    /** Operations of the key, how many of them the longest order has, and how many overlap. */
    readonly operations: number;
    readonly placed: number;
    readonly open: number;
    /** Whether the store's own order was tried first. */
    readonly own: boolean;
    /** Whether it ended because it had no memory left: then more steps would not help. */
    readonly isFull: boolean;
  };
  readonly longest: readonly PartialOrder[];
}

export interface LinearizabilityOptions {
  /** What objects hold before the first operation, by key; the model's own beginning for others. */
  readonly initial?: { readonly [key: string]: Json };
  /**
   * Steps of search for the whole history, after which the answer is *unknown*; usually
   * `USUAL_BUDGET`. It may end before, when it has filled the memory that it may use.
   */
  readonly budget?: number;
}

/** An object, in its parts if no operation reads the whole. */
interface KeyJudge {
  readonly key: string;
  readonly parts: readonly ObjectJudge[];
  readonly judged: Judged[];
}

/** Of the steps for an object, so small a share is for a first look at it, and at most so many. */
const FIRST_LOOK = 20;
const LONGEST_LOOK = 1_000_000;

/** @param history operations in the order in which they began */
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
      return { key, parts: judges, judged: [] };
    },
  );
  const budget = options.budget ?? USUAL_BUDGET;
  const share = Math.floor(budget / Math.max(1, partsIn(keys)));
  const look = Math.min(LONGEST_LOOK, Math.floor(share / FIRST_LOOK));
  for (const { key, parts, judged } of keys) {
    for (const part of parts) judged.push(part.atFirst(share, look));
    const whole = judgementOfParts(key, judged);
    if (whole.answer === 'not linearizable') return whole;
  }
  const refuted = inRounds(keys, budget);
  if (refuted) return refuted;
  const wholes = keys.map(({ key, judged }) => judgementOfParts(key, judged));
  const unknown = wholes.find(({ answer }) => answer === 'unknown');
  if (unknown?.answer === 'unknown') return unknown;
  const orders = wholes.flatMap((whole) => (whole.answer === 'linearizable' ? [whole] : []));
  return { answer: 'linearizable', keys: orders };
}

/** Each round is a search from the beginning, and so worth it only with far more steps. */
function inRounds(keys: readonly KeyJudge[], budget: number): Linearizability | null {
  const spent = (): number => {
    return keys.reduce((sum, { parts }) => parts.reduce((all, { steps }) => all + steps, sum), 0);
  };
  for (let last = 0; ;) {
    const count = keys.reduce((sum, { judged }) => sum + judged.filter(isOpen).length, 0);
    const share = Math.floor((budget - spent()) / Math.max(1, count));
    if (count === 0 || share < 1 || share < 2 * last) return null;
    last = share;
    for (const { key, parts, judged } of keys) {
      parts.forEach((part, place) => {
        if (judged[place] && isOpen(judged[place])) judged[place] = part.again(share);
      });
      const whole = judgementOfParts(key, judged);
      if (whole.answer === 'not linearizable') return whole;
    }
  }
}

/** Whether more steps may decide it. */
function isOpen(judged: Judged): boolean {
  return judged.answer === 'unknown' && !judged.tried.isFull;
}

function partsIn(keys: readonly KeyJudge[]): number {
  return keys.reduce((sum, { parts }) => sum + parts.length, 0);
}

/** Of parts that cannot be explained, the one of which that is clear first. */
function judgementOfParts(key: string, parts: readonly Judged[]): Judged {
  const [only] = parts;
  if (only && parts.length === 1) return only;
  const bad = parts.filter((one) => one.answer === 'not linearizable');
  const [first] = bad.sort((a, b) => a.culprit.ended - b.culprit.ended);
  const unknown = parts.find(({ answer }) => answer === 'unknown');
  const orders = parts.flatMap((one) => (one.answer === 'linearizable' ? [one.order] : []));
  const way = parts.every((one) => one.answer === 'linearizable' && one.way === OWN)
    ? OWN
    : 'search';
  return first ?? unknown ?? { answer: 'linearizable', key, order: merged(orders), way };
}

/** What an object holds before the first operation. */
export function initialOf(model: AnyModel, key: string, { initial }: LinearizabilityOptions): Json {
  const first = initial && Object.hasOwn(initial, key) ? (initial[key] ?? null) : model.initial;
  return model.normal?.(first) ?? first;
}
