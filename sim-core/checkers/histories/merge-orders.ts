/** Merging of the linearizations of independent objects into one order. */
import type { HistoryOperation } from './history.ts';

/**
 * Places each operation as early as possible: at the latest invocation among itself and its
 * predecessors. Every order that respects real time allows this, so the merged order also respects
 * real time (Herlihy and Wing, Theorem 1).
 */
export function mergeOrders(orders: readonly (readonly HistoryOperation[])[]): HistoryOperation[] {
  const placed = orders.flatMap((order) => {
    let at = -1;
    return order.map((operation) => {
      at = Math.max(at, operation.begun);
      return { at, operation };
    });
  });
  return placed.sort((a, b) => a.at - b.at).map(({ operation }) => operation);
}
