/**
 * The `Date` of a protocol. The sandbox has none, and the host's depends on its time zone, so this
 * one is plain arithmetic, and its local time is UTC. The conversions between days and dates are
 * Howard Hinnant's `days_from_civil` and `civil_from_days`.
 */
import { quoted } from '../../base/text/quoted.ts';
import { UsageError } from './errors.ts';
import { noteSubstitute } from './substitutes.ts';

/** Its only field is the ISO text, so it is packed, sorted and shown like any other instance. */
export class UtcDate {
  /** Null for an invalid date. */
  iso: string | null = null;

  constructor(...args: unknown[]) {
    const [first] = args;
    if (args.length > 1) this.setTime(joinParts(...args));
    else this.setTime(typeof first === 'string' ? parseDate(first) : Number(first));
  }

  getTime(): number {
    return parseDate(this.iso ?? '');
  }

  setTime(time: number): number {
    this.iso = Math.abs(time) <= MAX_TIME ? formatIso(Math.trunc(time)) : null;
    return this.getTime();
  }

  valueOf(): number {
    return this.getTime();
  }

  getTimezoneOffset(): number {
    return 0;
  }

  toJSON(): string | null {
    return this.iso;
  }

  toISOString(): string {
    if (this.iso === null) throw new RangeError('Invalid time value');
    return this.iso;
  }

  toDateString(): string {
    return format(this, ({ weekday, month, day, year }) => `${weekday} ${month} ${day} ${year}`);
  }

  toTimeString(): string {
    return format(this, ({ time }) => `${time} GMT+0000 (Coordinated Universal Time)`);
  }

  toUTCString(): string {
    return format(this, (at) => `${at.weekday}, ${at.day} ${at.month} ${at.year} ${at.time} GMT`);
  }

  toString(): string {
    return format(this, () => `${this.toDateString()} ${this.toTimeString()}`);
  }

  [Symbol.toPrimitive](hint: string): string | number {
    return hint === 'number' ? this.getTime() : this.toString();
  }

  /** Libraries recognise a date by this tag. */
  get [Symbol.toStringTag](): string {
    return 'Date';
  }
}

/** `Date.parse`. Engines agree only on ISO 8601, so another text with a year is refused. */
export function parseDate(text: string): number {
  const match = ISO.exec(text.trim());
  if (match === null) {
    if (!/\d{4}/.test(text)) return NaN;
    const advice = 'Write it in ISO 8601, as in 2024-03-01T12:00:00Z.';
    throw new UsageError(`JavaScript engines differ on the date ${quoted(text)}. ${advice}`);
  }
  const [year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0] = match
    .slice(1, 7)
    .map((part) => (part === undefined ? undefined : Number(part)));
  const [fraction = '', sign = '+', hours = '0', minutes = '0'] = match.slice(7);
  const offset = Number(sign + hours) * 60 + Number(sign + minutes);
  const milliseconds = Number(fraction.padEnd(3, '0').slice(0, 3));
  const isDate = month >= 1 && month <= 12 && day >= 1 && day <= 31;
  if (!isDate || hour > 24 || minute > 59 || second > 59) return NaN;
  return toTime([year, month - 1, day, hour, minute - offset, second, milliseconds]);
}

/** `Date.UTC`. A year below 100 counts from 1900. */
export function joinParts(...args: unknown[]): number {
  const [year = NaN, ...rest] = args.map(Number);
  return toTime([year >= 0 && year < 100 ? 1900 + year : year, ...rest]);
}

const DAY = 86_400_000;
const MAX_TIME = 100_000_000 * DAY;
const DAYS_PER_ERA = 146_097;
/** The days from 1 March of the year 0 to 1 January 1970. */
const EPOCH = 719_468;

const ISO_DATE = /(\d{4}|[+-]\d{6})(?:-(\d\d)(?:-(\d\d))?)?/.source;
const ISO_TIME = /(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:\.(\d+))?)?)?/.source;
const ISO = new RegExp(`^${ISO_DATE}${ISO_TIME}(?:Z|([+-])(\\d\\d):?(\\d\\d))?$`, 'i');

/** The parts of a date. A setter also takes the later parts of its group. */
const PARTS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds', 'Day'];

/** The methods that take a language ignore it, and give ISO text. */
const LOCAL_FORMATS = { Date: [0, -14], Time: [-13, -5] };

for (const [part, range] of Object.entries(LOCAL_FORMATS)) {
  const name = `toLocale${part}String`;
  const value = function (this: UtcDate): string {
    noteSubstitute(name, () => `${name} gives ISO text in any language.`);
    return this.iso?.slice(...range) ?? 'Invalid Date';
  };
  Object.defineProperty(UtcDate.prototype, name, { value, writable: true });
}

Object.defineProperty(UtcDate, 'name', { value: 'Date' });
for (const [index, part] of PARTS.entries()) {
  const get = function (this: UtcDate): number | undefined {
    return toParts(this.getTime())[index];
  };
  const set = function (this: UtcDate, ...args: unknown[]): number {
    const parts = toParts(this.iso === null && index === 0 ? 0 : this.getTime());
    const given = args.slice(0, (index < 3 ? 3 : 7) - index).map(Number);
    parts.splice(index, given.length, ...given);
    return this.setTime(toTime(parts));
  };
  for (const name of [part, `UTC${part}`]) {
    Object.defineProperty(UtcDate.prototype, `get${name}`, { value: get, writable: true });
    if (part !== 'Day')
      Object.defineProperty(UtcDate.prototype, `set${name}`, { value: set, writable: true });
  }
}

function toTime(parts: readonly number[]): number {
  const [year = 0, month = 0, day = 1, hour = 0, minute = 0, second = 0, rest = 0] = parts.map(
    (part) => Math.trunc(part),
  );
  // A year that starts in March ends with its leap day.
  const months = year * 12 + month - 2;
  const years = Math.floor(months / 12);
  const days = countDays(years) + Math.floor((153 * (months - years * 12) + 2) / 5) + day - 1;
  return (days - EPOCH) * DAY + ((hour * 60 + minute) * 60 + second) * 1000 + rest;
}

function countDays(years: number): number {
  return years * 365 + Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
}

/** In the order of `PARTS`. */
function toParts(time: number): number[] {
  const rest = ((time % DAY) + DAY) % DAY;
  const days = (time - rest) / DAY + EPOCH;
  let years = Math.floor((days * 400) / DAYS_PER_ERA) + 1;
  while (countDays(years) > days) years--;
  const dayOfYear = days - countDays(years);
  const month = Math.floor((5 * dayOfYear + 2) / 153);
  return [
    years + Math.floor((month + 2) / 12),
    (month + 2) % 12,
    dayOfYear - Math.floor((153 * month + 2) / 5) + 1,
    Math.floor(rest / 3_600_000),
    Math.floor(rest / 60_000) % 60,
    Math.floor(rest / 1000) % 60,
    rest % 1000,
    (((days + 3) % 7) + 7) % 7,
  ];
}

function pad(value: number, length = 2): string {
  return String(Math.abs(value)).padStart(length, '0');
}

function formatIso(time: number): string {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, rest = 0] = toParts(time);
  const years = year >= 0 && year < 10_000 ? pad(year, 4) : (year < 0 ? '-' : '+') + pad(year, 6);
  const clock = `${pad(hour)}:${pad(minute)}:${pad(second)}.${pad(rest, 3)}`;
  return `${years}-${pad(month + 1)}-${pad(day)}T${clock}Z`;
}

type Words = Record<'weekday' | 'day' | 'month' | 'year' | 'time', string>;

function format(date: UtcDate, join: (words: Words) => string): string {
  if (date.iso === null) return 'Invalid Date';
  const [year = 0, month = 0, day = 0, , , , , weekday = 0] = toParts(date.getTime());
  return join({
    weekday: 'SunMonTueWedThuFriSat'.slice(weekday * 3, weekday * 3 + 3),
    day: pad(day),
    month: 'JanFebMarAprMayJunJulAugSepOctNovDec'.slice(month * 3, month * 3 + 3),
    year: (year < 0 ? '-' : '') + pad(year, 4),
    time: date.iso.slice(-13, -5),
  });
}
