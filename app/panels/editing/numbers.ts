/** Editable numeric parameters of an intervention. Most of them are times. */
import type { Micros } from '../../../sim-core/base/time.ts';
import type { Fault } from '../../../sim-core/spec/spec.ts';
import type { Intervention } from '../../session/undo/history.ts';

/** A numeric field. The user types a time in milliseconds or a rate in parts per million. */
export interface NumberField {
  readonly name: string;
  readonly unit: 'ms' | 'ppm';
  /** In microseconds or parts per million. */
  readonly value: number;
  readonly least: number;
  readonly most: number;
  readonly with: (value: number) => Intervention;
}

/** Largest time that a run spec accepts, in microseconds. Matches `spec/field-schemas.ts`. */
const MAX_TIME: Micros = 36_000_000_000;
const MAX_DRIFT = 500_000;
/** Maximum width of a range, because a random draw has 32 bits. */
const MAX_RANGE: Micros = 4_294_967_295;

export function getNumberFields(intervention: Intervention): readonly NumberField[] {
  switch (intervention.do) {
    case 'delay':
      return [timeField('by', intervention.by, (by) => ({ ...intervention, by }), 1)];
    case 'deliver':
    case 'hurry':
      return [timeField('at', intervention.at, (at) => ({ ...intervention, at }))];
    case 'loseReplies':
      return [
        {
          ...timeField('from', intervention.from, (from) => ({ ...intervention, from })),
          most: intervention.until - 1,
        },
        timeField(
          'until',
          intervention.until,
          (until) => ({ ...intervention, until }),
          intervention.from + 1,
        ),
      ];
    case 'fault':
      return [
        timeField('at', intervention.at, (at) => ({ ...intervention, at })),
        ...getFaultFields(intervention.fault, (fault) => ({ ...intervention, fault })),
      ];
    case 'swarm':
      return [timeField('until', intervention.until, (until) => ({ ...intervention, until }), 1)];
    default:
      return [];
  }
}

/**
 * Converts typed text to the field's stored unit. Returns null if it is invalid or out of range.
 */
export function parseNumber({ unit, least, most }: NumberField, typed: string): number | null {
  if (!/^\s*-?\d+(\.\d+)?\s*$/.test(typed)) return null;
  const value = Math.round(Number(typed) * (unit === 'ms' ? 1000 : 1));
  return value >= least && value <= most ? value : null;
}

export function formatNumberField({ unit, value }: NumberField): string {
  return String(unit === 'ms' ? value / 1000 : value);
}

function getFaultFields(
  fault: Fault,
  update: (fault: Fault) => Intervention,
): readonly NumberField[] {
  switch (fault.type) {
    case 'clockStep':
      return [timeField('by', fault.by, (by) => update({ ...fault, by }), -MAX_TIME)];
    case 'clockDrift': {
      const bounds = { least: -MAX_DRIFT, most: MAX_DRIFT, unit: 'ppm' } as const;
      return [
        { ...bounds, name: 'drift', value: fault.ppm, with: (ppm) => update({ ...fault, ppm }) },
      ];
    }
    case 'slowSync': {
      const { low, high } = fault.range;
      const range = (low: Micros, high: Micros) => update({ ...fault, range: { low, high } });
      return [
        { ...timeField('at least', low, (least) => range(least, high)), most: high },
        {
          ...timeField('at most', high, (most) => range(low, most), low),
          most: low + MAX_RANGE,
        },
      ];
    }
    case 'swizzle':
      return [timeField('within', fault.over, (over) => update({ ...fault, over }))];
    default:
      return [];
  }
}

function timeField(
  name: string,
  value: Micros,
  update: (value: Micros) => Intervention,
  least = 0,
): NumberField {
  return { name, unit: 'ms', value, least, most: MAX_TIME, with: update };
}
