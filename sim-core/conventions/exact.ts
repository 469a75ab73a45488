/** The field that holds what a packed value lacks (`authoring/program/fidelity.ts`). */
import { isObject } from '../base/text/fields.ts';
import type { Json } from '../base/json.ts';

/**
 * A context has its exact values by field, and so does a disk for the durable fields.
 * A payload has that of its body, and an operation or a mark has that of its data.
 */
export const EXACT_FIELD = '$exact';

/** Returns the value itself if it has no exact value at any depth. */
export function dropExact<Value extends Json>(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  let copy: Record<string, Json> | null = null;
  // A list is read and copied by key too.
  const parts = value as Record<string, Json>;
  for (const key in parts) {
    const part = key === EXACT_FIELD ? undefined : dropExact(parts[key] ?? null);
    if (part === parts[key]) continue;
    copy ??= Object.assign(isObject(value) ? {} : [], parts);
    if (part === undefined) Reflect.deleteProperty(copy, key);
    else copy[key] = part;
  }
  return (copy ?? value) as Value;
}
