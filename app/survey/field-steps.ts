/**
 * Field history. Finds the step that gave a field its value, so that state views can link to it.
 */
import { chartChanges, type ChartChange } from '../../sim-core/trace/states.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';

export interface PartPlace {
  readonly lane: number;
  readonly part: string;
}

const known = new WeakMap<Trace, Map<string, readonly ChartChange[]>>();

/** Returns every change of one field, in order. @param field '' for the machine's state */
export function changesOf(trace: Trace, place: PartPlace, field: string): readonly ChartChange[] {
  const fields = once(known, trace, () => new Map<string, readonly ChartChange[]>());
  const all = once(fields, field, () =>
    chartChanges(trace.data, new Set([field])).filter((change) => change.field === field),
  );
  return all.filter(({ lane, part }) => lane === place.lane && part === place.part);
}

/** Returns the last step up to `until` that changed the field, or null if there is none. */
export function lastChange(
  trace: Trace,
  place: PartPlace,
  field: string,
  until: number,
): number | null {
  return changesOf(trace, place, field).findLast(({ step }) => step <= until)?.step ?? null;
}
