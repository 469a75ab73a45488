/**
 * Timestamps as fixed-point integers. A double cannot hold nanoseconds since 1970: it rounds them
 * to multiples of 256, which would make distinct times equal.
 */
import type { Json } from '../../base/json.ts';

export interface Timestamp {
  /** The value multiplied by `TICKS_PER_UNIT`. The value of a date is its seconds since 1970. */
  readonly ticks: bigint;
  readonly isDate: boolean;
}

const DECIMALS = 24;
export const TICKS_PER_UNIT = BigInt(`1${'0'.repeat(DECIMALS)}`);

export const TIMESTAMP_DESCRIPTION = 'a number or an ISO 8601 date and time';

/** Accepts a number, a number as text, or an ISO 8601 date and time. Returns null otherwise. */
export function parseTimestamp(value: Json): Timestamp | null {
  if (typeof value === 'number' && Number.isSafeInteger(value)) {
    return { ticks: BigInt(value) * TICKS_PER_UNIT, isDate: false };
  }
  if (typeof value !== 'string' && typeof value !== 'number') return null;
  const text = String(value).trim();
  if (text.length > MAX_LENGTH) return null;
  const number = parseDecimal(text);
  const ticks = number ?? parseDate(text);
  return ticks === null ? null : { ticks, isDate: number === null };
}

const MAX_LENGTH = 100;
const DECIMAL = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i;

function parseDecimal(text: string): bigint | null {
  const match = DECIMAL.exec(text);
  if (!match) return null;
  const [, sign, whole = '', fraction = '', exponent = '0'] = match;
  const length = Math.max(0, whole.length + Number(exponent) + DECIMALS);
  const ticks = BigInt((whole + fraction).padEnd(length, '0').slice(0, length));
  return sign === '-' ? -ticks : ticks;
}

const DATE = /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d+))? ?(.*)$/i;
const ZONE = /^(?:Z|UTC|([+-])([01]\d|2[0-3])(?::?([0-5]\d))?)?$/i;

/** A time without a zone is in UTC. */
function parseDate(text: string): bigint | null {
  const date = DATE.exec(text);
  const zone = date && ZONE.exec(date[8] ?? '');
  if (!date || !zone) return null;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = date
    .slice(1, 7)
    .map(Number);
  const days = countDays(year, month, day);
  const isDay = month >= 1 && month <= 12 && day >= 1 && days < countDays(year, month + 1, 1);
  if (!isDay || hour > 23 || minute > 59 || second > 60) return null;
  const offset = (zone[1] === '-' ? -1 : 1) * (60 * Number(zone[2] ?? 0) + Number(zone[3] ?? 0));
  const seconds = ((days * 24 + hour) * 60 + minute - offset) * 60 + second;
  return BigInt(seconds) * TICKS_PER_UNIT + (parseDecimal(`0.${date[7] ?? ''}`) ?? 0n);
}

/** Days since 1970. The year is counted from March, which puts the leap day at its end. */
function countDays(year: number, month: number, day: number): number {
  const [years, months] = month > 2 ? [year, month - 3] : [year - 1, month + 9];
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * months + 2) / 5) + day - 719_469;
}
