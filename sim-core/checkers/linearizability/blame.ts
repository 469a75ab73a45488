/**
 * Blame assignment. The culprit is the operation that cannot be linearized. This module finds the
 * latest earlier operation that conflicts with it, by running the checker again with some
 * operations removed.
 *
 *     A  |- enqueue 1 -||- enqueue 2 -|                Without A's enqueue of 1, B's result would
 *     B                                 |- dequeue 2 -|    be valid, so that enqueue is blamed.
 */
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';
import { createLookaheadProblem } from '../search/lookahead.ts';
import { buildRealTimeChains } from '../search/chains.ts';
import { createProblem, filterInformative, truncateAtReturn } from '../search/problem.ts';
import { search } from '../search/search.ts';
import { cutWindow, isRefuted } from '../search/window.ts';

/** Number of operations before the culprit that are candidates. */
const MAX_CANDIDATES = 24;

/** Numbers of candidates to remove together. */
const BATCH_SIZES = [2, 4, 8, 16, MAX_CANDIDATES];

/** Maximum history length for blame assignment, which searches the history repeatedly. */
const MAX_OPERATIONS = 3000;

/** Step budgets per search. A short plain search goes first, because lookahead has a setup cost. */
const QUICK_BUDGET = 10_000;
const BUDGET = 100_000;

export interface BlameInput {
  readonly model: AnyModel;
  readonly culprit: HistoryOperation;
  readonly history: readonly HistoryOperation[];
  /** Initial state of the culprit's object. */
  readonly initial: Json;
}

/**
 * Returns the latest operation that ended before the culprit began and whose removal makes the
 * history linearizable. If several must be removed, returns the latest mutation among the
 * candidates. Returns null if no removal helps.
 */
export function findBlamed(input: BlameInput): HistoryOperation | null {
  const { model, culprit, history } = input;
  const onKey = filterInformative(model, history).filter(({ key }) => key === culprit.key);
  const prefix = truncateAtReturn(culprit, onKey);
  if (prefix.length > MAX_OPERATIONS) return null;
  const before = prefix.filter(({ ended }) => ended < culprit.begun);
  const candidates = before.toSorted((a, b) => b.ended - a.ended).slice(0, MAX_CANDIDATES);
  const earliest = Math.min(culprit.begun, ...candidates.map(({ begun }) => begun));
  const window = cutWindow({ model, operations: prefix, initial: input.initial }, earliest);
  const isLinearizableWithout = (removed: readonly HistoryOperation[]): boolean => {
    const isKept = (one: HistoryOperation): boolean => !removed.includes(one);
    // Most removals do not help, and the end of the history is enough to show that.
    if (window && isRefuted({ ...window, operations: window.operations.filter(isKept) })) {
      return false;
    }
    const remaining = prefix.filter(isKept);
    const searchInput = { model, operations: remaining, initial: input.initial };
    const chains = buildRealTimeChains(remaining);
    const { answer } = search(createProblem(searchInput, chains), QUICK_BUDGET);
    if (answer !== 'gave up') return answer === 'yes';
    return search(createLookaheadProblem(searchInput), BUDGET).answer === 'yes';
  };
  const single = candidates.find((one) => isLinearizableWithout([one]));
  if (single) return single;
  const isEnough = BATCH_SIZES.some((count) => isLinearizableWithout(candidates.slice(0, count)));
  return isEnough ? (candidates.find((one) => isMutation(model, one)) ?? null) : null;
}

function isMutation(model: AnyModel, { name, outcome }: HistoryOperation): boolean {
  return outcome !== 'fail' && !model.operations[name]?.reads;
}
