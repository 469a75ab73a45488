/**
 * Detection of impossible results, such as a value that was never written or an element that was
 * never added. Each result is checked against all calls that had begun when it returned
 * (`Model.supply`). The cost is O(n log n) for any object.
 *
 *     A  |- append a -|   |- append b -|          No order of these produces c, but the search
 *     B                 |---- get ac ----|        would try them all to find that out.
 */
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';
import type { Conflict } from './calls.ts';

interface Calls {
  readonly model: AnyModel;
  /** In order of invocation. */
  readonly operations: readonly HistoryOperation[];
  readonly initial: Json;
}

export function findImpossibleResult({ model, operations, initial }: Calls): Conflict | null {
  const supply = model.supply(initial);
  let begun = 0;
  for (const operation of operations.toSorted((a, b) => a.ended - b.ended)) {
    // This operation and all later ones are optional.
    if (operation.ended === Infinity) return null;
    for (; begun < operations.length; begun++) {
      const other = operations[begun];
      if (!other || other.begun > operation.ended) break;
      supply.add(other);
    }
    if (!supply.allows(operation)) return { culprit: operation, against: null };
  }
  return null;
}
