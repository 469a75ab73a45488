/**
 * Search for a sparse history, in which few operations overlap. It tries the operations in order of
 * invocation and backtracks without memoization, so it needs none of the tables that take most of
 * the full search's time on such a history. It gives up after a few attempts per operation.
 */
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { SearchInput } from './problem.ts';
import { APPLY_COST } from './states.ts';

const ATTEMPTS_PER_OPERATION = 4;

/** Returns an order of all operations, or null. Null proves nothing. */
export function searchSparse(
  { model, operations, initial }: SearchInput,
  budget: number,
): HistoryOperation[] | null {
  // The placed operations come first. The others stay in order of invocation.
  const order = [...operations];
  // For each placed operation, the state before it and the index from which it was taken.
  const states: Json[] = [];
  const origins: number[] = [];
  let state = initial;
  let candidate = 0;
  let stepsLeft = Math.min(budget, ATTEMPTS_PER_OPERATION * APPLY_COST * order.length);
  while (origins.length < order.length) {
    const placed = origins.length;
    stepsLeft -= APPLY_COST + candidate - placed;
    if (stepsLeft < 0) return null;
    if (canComeNext(order, placed, candidate)) {
      const next = model.apply(state, order[candidate]!);
      if (next) {
        move(order, candidate, placed);
        states.push(state);
        origins.push(candidate);
        ({ state } = next);
      }
      candidate = next ? placed + 1 : candidate + 1;
    } else {
      const origin = origins.pop();
      if (origin === undefined) return null;
      state = states.pop() ?? null;
      move(order, placed - 1, origin);
      candidate = origin + 1;
    }
  }
  return order;
}

/** True if no remaining operation ended before the candidate began. */
function canComeNext(
  order: readonly HistoryOperation[],
  placed: number,
  candidate: number,
): boolean {
  if (candidate >= order.length) return false;
  const { begun } = order[candidate]!;
  for (let index = placed; index < candidate; index++) {
    if (order[index]!.ended <= begun) return false;
  }
  return true;
}

/** Moves an operation, and shifts those in between. */
function move(order: HistoryOperation[], from: number, to: number): void {
  const moved = order[from]!;
  const step = from < to ? 1 : -1;
  for (let index = from; index !== to; index += step) order[index] = order[index + step]!;
  order[to] = moved;
}
