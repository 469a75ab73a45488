/**
 * Refutation by the end of a history. A read fixes the state of a register, so the operations from
 * that read on can be searched alone. An operation that overlaps the read may precede it, so it
 * becomes optional. If this window has no order, the whole history has none. An order of the window
 * proves nothing.
 */
import { getItem } from '../../base/checked.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { findImpossibleResult } from '../unique/impossible-result.ts';
import { createLookaheadProblem, mayBeImpossible } from './lookahead.ts';
import { truncateAtReturn, type SearchInput } from './problem.ts';
import { search } from './search.ts';

const WINDOW_BUDGET = 50_000;

/** The numbers of operations by which the windows of `isImpassable` start earlier. */
const LEADS = [0, 32];

const MAX_RESULTS = 16;

/** Returns the window from the last read that ended before `time`, or null if there is none. */
export function cutWindow({ model, operations }: SearchInput, time: number): SearchInput | null {
  const isRead = (one: HistoryOperation): boolean => model.plain?.(one)?.is === 'read';
  const read = operations.findLast((one) => one.ended < time && isRead(one));
  const plain = read && model.plain?.(read);
  if (!read || !plain) return null;
  const remaining = operations.filter(({ ended }) => ended > read.begun);
  return {
    model,
    initial: plain.value,
    operations: remaining.map((one) =>
      one.begun < read.ended ? { ...one, ended: Infinity } : one,
    ),
  };
}

/** True if an impossible result or a short search shows that the window has no order. */
export function isRefuted(window: SearchInput): boolean {
  if (findImpossibleResult(window)) return true;
  return search(createLookaheadProblem(window, true), WINDOW_BUDGET).answer === 'no';
}

/**
 * Returns the first operation, from the due one on, whose return a window shows to be impossible,
 * or -1. Lookahead stops before an impossible result is due, so the next few results are tried.
 */
export function findImpassable(input: SearchInput, due: number): number {
  const { model, operations } = input;
  const getEnd = (number: number): number => getItem(operations, number).ended;
  const isCandidate = (one: HistoryOperation): boolean =>
    getEnd(due) <= one.ended && one.ended < Infinity && mayBeImpossible(model, one);
  const results = [...operations.keys()].filter((one) => isCandidate(getItem(operations, one)));
  const next = results.sort((a, b) => getEnd(a) - getEnd(b)).slice(0, MAX_RESULTS);
  return next.find((one) => isImpassable(input, one)) ?? -1;
}

/** True if a window shows that the history up to this operation's return has no order. */
function isImpassable(input: SearchInput, operation: number): boolean {
  const operations = truncateAtReturn(getItem(input.operations, operation), input.operations);
  return LEADS.some((lead) => {
    const { begun } = getItem(operations, Math.max(0, operation - lead));
    const window = cutWindow({ ...input, operations }, begun);
    return window !== null && isRefuted(window);
  });
}
