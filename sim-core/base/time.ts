/**
 * Virtual time. A run's clock counts integer microseconds from 0. There are no fractions, so
 * JavaScript engines cannot round differently.
 */
import { assert } from './assert.ts';

/** A duration in integer microseconds. */
export type Micros = number;

declare const instant: unique symbol;

/** A point in time, in microseconds since the start of the run. */
export type Instant = Micros & { readonly [instant]: true };

export const START = 0 as Instant;

/** Converts microseconds to an instant. Throws unless they are an integer from 0 to 2^53. */
export function at(micros: Micros): Instant {
  assert(
    Number.isSafeInteger(micros) && micros >= 0,
    'an instant must be a whole number of microseconds',
  );
  return unbox(micros) as Instant;
}

export function later(from: Instant, by: Micros): Instant {
  return at(from + by);
}

/** Converts milliseconds to microseconds. Throws if the result is not an integer. */
export function ms(millis: number): Micros {
  const micros = millis * 1000;
  assert(Number.isSafeInteger(micros), 'a duration must be a whole number of microseconds');
  return unbox(micros);
}

/**
 * Returns the same integer. V8 boxes a result such as 0.5 * 1000, and then boxes every field that
 * has ever held one. Rounding removes the box.
 */
function unbox(integer: number): number {
  return Math.floor(integer);
}

export function seconds(count: number): Micros {
  return ms(count * 1000);
}

export const MINUTE = 60_000_000;
export const HOUR = 3_600_000_000;
export const DAY = 86_400_000_000;

/** The longest time that a user's protocol can give, and the longest run of one. */
export const MAX_DELAY: number = 3660 * DAY;
export const MAX_RUN_TIME: number = 36_600 * DAY;

/** Formats a time without rounding, in its largest units: "2 days 3 h 5 ms". */
export function formatLongTime(micros: Micros): string {
  const days = Math.floor(micros / DAY);
  const hours = Math.floor((micros % DAY) / HOUR);
  const minutes = Math.floor((micros % HOUR) / MINUTE);
  const rest = micros % MINUTE;
  const parts = [
    days && `${days} ${days === 1 ? 'day' : 'days'}`,
    hours && `${hours} h`,
    minutes && `${minutes} min`,
    rest && formatTime(rest),
  ];
  return parts.filter(Boolean).join(' ');
}

/** Formats a time without rounding: "12.4 ms", or "60.061 s" from ten seconds up. */
export function formatTime(micros: Micros): string {
  if (micros > HOUR) return formatLongTime(micros);
  return micros < seconds(10) ? `${formatDecimal(micros, 3)} ms` : `${formatDecimal(micros, 6)} s`;
}

/**
 * Formats a time or a duration to three significant digits: "139 ms", "13.7 s".
 * @param others times in the same sentence; more digits are shown if they would look equal
 */
export function formatRoundedTime(micros: Micros, ...others: readonly Micros[]): string {
  let digits = 3;
  const round = (time: Micros): number => Number(time.toPrecision(digits));
  while (others.some((other) => other !== micros && round(other) === round(micros))) digits++;
  // Beyond an hour, a time is rounded to whole minutes.
  const toMinutes = (time: Micros): Micros => Math.round(time / MINUTE) * MINUTE;
  if (micros > HOUR) {
    const isAlike = others.some(
      (other) => other !== micros && toMinutes(other) === toMinutes(micros),
    );
    return formatLongTime(isAlike ? micros : toMinutes(micros));
  }
  const isLong = Math.abs(round(micros)) >= seconds(1);
  return isLong ? `${round(round(micros) / seconds(1))} s` : `${round(round(micros) / ms(1))} ms`;
}

/** Formats an integer with its last `digits` digits after the decimal point. */
function formatDecimal(integer: number, digits: number): string {
  const padded = String(integer).padStart(digits + 1, '0');
  const rest = padded.slice(-digits).replace(/0+$/, '');
  return `${padded.slice(0, -digits)}${rest === '' ? '' : `.${rest}`}`;
}

/** Formats the time between two events, which is never rounded to zero: `25.8 ms`. */
export function formatMargin(micros: number): string {
  if (micros > HOUR) return formatRoundedTime(micros);
  if (micros >= 10_000_000) return `${Math.round(micros / 100_000) / 10} s`;
  if (micros === 0) return 'less than 0.001 ms';
  const step = micros >= 95 ? 100 : micros >= 10 ? 10 : 1;
  return `${(Math.round(micros / step) * step) / 1000} ms`;
}
