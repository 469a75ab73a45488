/**
 * Narrowing of unknown outcomes. Such a call stays open forever, so it would cost the search a
 * chain, and steps at every later operation. The results often show what happened to the call
 * (`Model.traceEffects`). If no result can depend on it, it is dropped. If a result needs it, it
 * must have taken effect before that result.
 *
 *     A  |- append a -?                            The append of a ends with the get, and
 *     B     |- append b -?                         the append of b is dropped.
 *     C                     |- get a -|
 *
 * Neither change alters the verdict or the first return that no order explains.
 */
import type { HistoryOperation } from '../histories/history.ts';
import type { SearchInput } from './problem.ts';

export interface NarrowedHistory {
  /** In order of invocation. A call that a result needs is a copy with an end. */
  readonly operations: readonly HistoryOperation[];
  /** For each of `operations`, the operation in the history. */
  readonly originals: readonly HistoryOperation[];
}

/** A needed call ends just after the call that needs it, so that it is never due. */
const JUST_AFTER = 0.5;

export function narrowUnknownOutcomes({
  model,
  operations,
  initial,
}: SearchInput): NarrowedHistory {
  const effects = operations.some(isUnknown)
    ? model.traceEffects?.(initial, operations.toSorted(byEnd))
    : null;
  if (!effects) return { operations, originals: operations };
  const originals = operations.filter((one) => !isUnknown(one) || effects.isObservable(one));
  const narrowed = originals.map((one) => {
    const needing = isUnknown(one) ? effects.findFirstNeeding(one) : undefined;
    const isInTime = needing !== undefined && one.begun < needing.ended;
    return isInTime ? { ...one, ended: needing.ended + JUST_AFTER } : one;
  });
  return { operations: narrowed, originals };
}

function isUnknown({ outcome }: HistoryOperation): boolean {
  return outcome === 'info';
}

function byEnd(a: HistoryOperation, b: HistoryOperation): number {
  return a.ended === b.ended ? 0 : a.ended - b.ended;
}
