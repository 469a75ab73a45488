/**
 * Field history. Finds the step that gave a field its value, so that state views can link to it.
 */
import { listMachineChanges, type MachineChange } from '../../../sim-core/trace/states.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';

export interface PartLocation {
  readonly lane: number;
  readonly part: string;
}

const cache = new WeakMap<Trace, Map<string, readonly MachineChange[]>>();

/** Returns every change of one field, in order. @param field '' for the machine's state */
export function getFieldChanges(
  trace: Trace,
  location: PartLocation,
  field: string,
): readonly MachineChange[] {
  const fields = memoize(cache, trace, () => new Map<string, readonly MachineChange[]>());
  const fieldChanges = memoize(fields, field, () =>
    listMachineChanges(trace.data, new Set([field])).filter((change) => change.field === field),
  );
  return fieldChanges.filter(({ lane, part }) => lane === location.lane && part === location.part);
}

/** Returns the last step up to `until` that changed the field, or null if there is none. */
export function findLastChange(
  trace: Trace,
  location: PartLocation,
  field: string,
  until: number,
): number | null {
  return (
    getFieldChanges(trace, location, field).findLast(({ step }) => step <= until)?.step ?? null
  );
}
