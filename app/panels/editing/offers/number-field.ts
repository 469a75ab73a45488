/** Numeric fields of an intervention or a fault, and their limits. */
import { MAX_RUN_TIME, type Micros } from '../../../../sim-core/base/time.ts';
import type { Intervention } from '../../../../sim-core/spec/spec.ts';

/** A numeric field. The user types a time in milliseconds or a rate in parts per million. */
export interface NumberField<Edited = Intervention> {
  readonly name: string;
  readonly unit: 'ms' | 'ppm';
  /** In microseconds or parts per million. */
  readonly value: number;
  readonly least: number;
  readonly most: number;
  readonly with: (value: number) => Edited;
}

/** Largest time that a run spec accepts, in microseconds. Matches `spec/field-schemas.ts`. */
export const MAX_TIME: Micros = MAX_RUN_TIME;
export const MAX_DRIFT = 500_000;
/** Maximum width of a range, because a random draw has 32 bits. */
export const MAX_RANGE: Micros = 4_294_967_295;

export function timeField<Edited>(
  name: string,
  value: Micros,
  update: (value: Micros) => Edited,
  least = 0,
): NumberField<Edited> {
  return { name, unit: 'ms', value, least, most: MAX_TIME, with: update };
}
