/**
 * Operations viewed as register or queue calls. If every value is written only once, each result
 * identifies its write, and no search is needed.
 */
import { JsonMap } from '../histories/json-map.ts';
import type { HistoryOperation } from '../histories/history.ts';
import type { AnyModel } from '../models/all.ts';
import type { PlainOperation } from '../models/model.ts';

export interface PlainCall extends PlainOperation {
  readonly operation: HistoryOperation;
}

/** Result of a search-free method: a linearization, or a conflict that rules one out. */
export type QuickResult =
  | { readonly order: readonly HistoryOperation[] }
  | { readonly order: null; readonly clash: Conflict };

/** An operation that cannot be linearized, and the single operation it conflicts with, if any. */
export interface Conflict {
  readonly culprit: HistoryOperation;
  readonly against: HistoryOperation | null;
}

export interface PlainCalls {
  readonly calls: readonly PlainCall[];
  /**
   * For each write, the index of the first write of the same value. Other calls get their own
   * index.
   */
  readonly kinds: Int32Array;
  /** True if every value was written or enqueued only once. */
  readonly isUnique: boolean;
}

/**
 * Converts the operations, or returns null if one is not of these kinds. `kinds[0]` is the write.
 */
export function toPlainCalls(
  model: AnyModel,
  operations: readonly HistoryOperation[],
  kinds: readonly PlainOperation['is'][],
): PlainCalls | null {
  const calls: PlainCall[] = [];
  const firsts = new JsonMap<number>();
  const same = new Int32Array(operations.length);
  let isUnique = true;
  for (const operation of operations) {
    const plain = model.plain?.(operation);
    if (!plain || !kinds.includes(plain.is)) return null;
    const { is, value } = plain;
    const number = calls.push({ is, value, operation }) - 1;
    const first = is === kinds[0] ? firsts.get(value) : undefined;
    same[number] = first ?? number;
    if (first !== undefined) isUnique = false;
    else if (is === kinds[0]) firsts.set(value, number);
  }
  return { calls, kinds: same, isUnique };
}
