/**
 * Partitioning of an object into independent parts, such as the elements of a set. If no operation
 * reads the whole object, each partition is checked separately. Otherwise, whole-object reads are
 * projected onto each partition. One non-linearizable partition then refutes the history, and has
 * far fewer operations to search.
 */
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';

/** Limit on the number of partitions times operations. Larger histories are not projected. */
const MAX_PROJECTIONS = 2_000_000;

/** Yields the projected history of each partition. Yields nothing without whole-object reads. */
export function* projectPartitions(
  model: AnyModel,
  operations: readonly HistoryOperation[],
): Generator<readonly HistoryOperation[]> {
  if (!model.project) return;
  const parts = groupBy(operations, (operation) => model.part?.(operation) ?? null);
  if (!parts.has(null) || parts.size * operations.length > MAX_PROJECTIONS) return;
  for (const [part, [about]] of parts) {
    if (part === null || !about) continue;
    yield operations.flatMap((one) => {
      const callPart = model.part?.(one) ?? null;
      if (callPart === null) return [{ ...one, ...model.project?.(one, about) }];
      return callPart === part ? [one] : [];
    });
  }
}

/** Splits the operations by partition, unless one of them reads the whole object. */
export function splitPartitions(
  model: AnyModel,
  operations: readonly HistoryOperation[],
): (readonly HistoryOperation[])[] {
  if (!model.part) return [operations];
  const parts = groupBy(operations, (operation) => model.part?.(operation) ?? null);
  return parts.has(null) ? [operations] : [...parts.values()];
}

export function groupBy<Key, Operation>(
  operations: readonly Operation[],
  getKey: (operation: Operation) => Key,
): Map<Key, Operation[]> {
  const groups = new Map<Key, Operation[]>();
  for (const operation of operations) {
    const key = getKey(operation);
    const group = groups.get(key);
    if (group) group.push(operation);
    else groups.set(key, [operation]);
  }
  return groups;
}
