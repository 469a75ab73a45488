/**
 * Blame assignment. The culprit is the operation that cannot be linearized. This module finds the
 * latest earlier operation that conflicts with it, by running the checker again with some
 * operations removed.
 *
 *     A  |- enqueue 1 -||- enqueue 2 -|                Without A's enqueue of 1, B's result would
 *     B                                 |- dequeue 2 -|    be valid, so that enqueue is blamed.
 */
import type { Json } from '../base/json.ts';
import type { HistoryOperation } from './history.ts';
import type { AnyModel } from './models/all.ts';
import { lookingAhead } from './search/ahead.ts';
import { chainsInTime } from './search/chains.ts';
import { problemOf, tellingOperations } from './search/problem.ts';
import { search } from './search/search.ts';

/** Number of operations before the culprit that are candidates. */
const MOST_TRIED = 24;

/** Numbers of candidates to remove together. */
const SOME = [2, 4, 8, 16, MOST_TRIED];

/** Longer histories are not searched repeatedly. */
const MOST_SEARCHED = 3000;

/** Step budgets per search. A short plain search goes first, because lookahead has a setup cost. */
const FEW = 10_000;
const BUDGET = 100_000;

export interface BlameQuestion {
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
export function blamedFor(blaming: BlameQuestion): HistoryOperation | null {
  const { model, culprit } = blaming;
  const known = untilReturn(blaming);
  if (known.length > MOST_SEARCHED) return null;
  const before = known.filter(({ ended }) => ended < culprit.begun);
  const tried = before.toSorted((a, b) => b.ended - a.ended).slice(0, MOST_TRIED);
  const isExplainedWithout = (gone: readonly HistoryOperation[]): boolean => {
    const left = known.filter((one) => !gone.includes(one));
    const searched = { model, operations: left, initial: blaming.initial };
    const chains = chainsInTime(left);
    const { answer } = search(problemOf(searched, chains), FEW);
    if (answer !== 'gave up') return answer === 'yes';
    return search(lookingAhead(searched, chains), BUDGET).answer === 'yes';
  };
  const alone = tried.find((one) => isExplainedWithout([one]));
  if (alone) return alone;
  const isEnough = SOME.some((count) => isExplainedWithout(tried.slice(0, count)));
  return isEnough ? (tried.find((one) => isChange(model, one)) ?? null) : null;
}

function isChange(model: AnyModel, { name, outcome }: HistoryOperation): boolean {
  return outcome !== 'fail' && !model.operations[name]?.reads;
}

/**
 * Returns the object's history up to the culprit's return. Operations still open become pending.
 */
function untilReturn({ model, culprit, history }: BlameQuestion): HistoryOperation[] {
  const own = tellingOperations(model, history).filter(({ key, begun }) => {
    return key === culprit.key && begun < culprit.ended;
  });
  return own.map((one) => (one.ended > culprit.ended ? { ...one, ended: Infinity } : one));
}
