/** Editable numeric parameters of an intervention. Most of them are times. */
import type { Micros } from '../../sim-core/base/time.ts';
import type { Fault } from '../../sim-core/run/spec.ts';
import type { Intervention } from '../session/history.ts';

/** A numeric field. The user types a time in milliseconds or a rate in parts per million. */
export interface NumberIn {
  readonly name: string;
  readonly unit: 'ms' | 'ppm';
  /** In microseconds or parts per million. */
  readonly value: number;
  readonly least: number;
  readonly most: number;
  readonly with: (value: number) => Intervention;
}

/** Largest time that a run spec accepts, in microseconds. Matches `run/bounded.ts`. */
const MOST: Micros = 36_000_000_000;
const MOST_DRIFT = 500_000;
/** Maximum width of a range, because a random draw has 32 bits. */
const WIDEST: Micros = 4_294_967_295;

export function numbersIn(one: Intervention): readonly NumberIn[] {
  switch (one.do) {
    case 'delay':
      return [time('by', one.by, (by) => ({ ...one, by }), 1)];
    case 'deliver':
    case 'hurry':
      return [time('at', one.at, (at) => ({ ...one, at }))];
    case 'loseReplies':
      return [
        { ...time('from', one.from, (from) => ({ ...one, from })), most: one.until - 1 },
        time('until', one.until, (until) => ({ ...one, until }), one.from + 1),
      ];
    case 'fault':
      return [
        time('at', one.at, (at) => ({ ...one, at })),
        ...numbersOfFault(one.fault, (fault) => ({ ...one, fault })),
      ];
    case 'swarm':
      return [time('until', one.until, (until) => ({ ...one, until }), 1)];
    default:
      return [];
  }
}

/**
 * Converts typed text to the field's stored unit. Returns null if it is invalid or out of range.
 */
export function parseNumber({ unit, least, most }: NumberIn, typed: string): number | null {
  if (!/^\s*-?\d+(\.\d+)?\s*$/.test(typed)) return null;
  const value = Math.round(Number(typed) * (unit === 'ms' ? 1000 : 1));
  return value >= least && value <= most ? value : null;
}

export function shownNumber({ unit, value }: NumberIn): string {
  return String(unit === 'ms' ? value / 1000 : value);
}

function numbersOfFault(fault: Fault, put: (fault: Fault) => Intervention): readonly NumberIn[] {
  switch (fault.type) {
    case 'clockStep':
      return [time('by', fault.by, (by) => put({ ...fault, by }), -MOST)];
    case 'clockDrift': {
      const bounds = { least: -MOST_DRIFT, most: MOST_DRIFT, unit: 'ppm' } as const;
      return [
        { ...bounds, name: 'drift', value: fault.ppm, with: (ppm) => put({ ...fault, ppm }) },
      ];
    }
    case 'slowSync': {
      const { low, high } = fault.range;
      const range = (low: Micros, high: Micros) => put({ ...fault, range: { low, high } });
      return [
        { ...time('at least', low, (least) => range(least, high)), most: high },
        {
          ...time('at most', high, (most) => range(low, most), low),
          most: low + WIDEST,
        },
      ];
    }
    case 'swizzle':
      return [time('within', fault.over, (over) => put({ ...fault, over }))];
    default:
      return [];
  }
}

function time(
  name: string,
  value: Micros,
  put: (value: Micros) => Intervention,
  least = 0,
): NumberIn {
  return { name, unit: 'ms', value, least, most: MOST, with: put };
}
