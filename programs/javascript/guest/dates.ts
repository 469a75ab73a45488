/** `Date` on the virtual clock, in UTC on every machine. */
import { readWallMillis } from './loop/clock.ts';

const NativeDate = Date;
const FIELDS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
const HAS_ZONE = /(?:\dZ|\b(?:Z|UTC?|GMT|[ECMP][SD]T)\b|:\d\d(?:\.\d+)? ?[+-]\d\d)|^[\d-]+$/i;

export function createDate(): object {
  function Date(...args: unknown[]): unknown {
    if (!new.target) return new NativeDate(readWallMillis()).toString();
    return Reflect.construct(NativeDate, [toTime(args)], new.target);
  }
  // The bundler renames a function that shadows a global.
  Object.defineProperty(Date, 'name', { value: 'Date' });
  const { prototype } = NativeDate;
  const methods: Record<string, unknown> = {
    constructor: Date,
    getDay: Reflect.get(prototype, 'getUTCDay'),
    getTimezoneOffset(this: Date) {
      return Number.isNaN(this.getTime()) ? NaN : 0;
    },
    getYear(this: Date) {
      return this.getUTCFullYear() - 1900;
    },
    toDateString: formatWith((day) => day),
    toTimeString: formatWith((_, time) => time),
    toString: formatWith((day, time) => `${day} ${time}`),
  };
  for (const field of FIELDS)
    for (const verb of ['get', 'set'])
      methods[verb + field] = Reflect.get(prototype, `${verb}UTC${field}`);
  Object.assign(prototype, methods);
  for (const [key, value] of Object.entries({ now: readWallMillis, parse, UTC: NativeDate.UTC }))
    Object.defineProperty(Date, key, { value, writable: true, configurable: true });
  return Object.defineProperties(Date, { prototype: { value: prototype }, length: { value: 7 } });
}

function toTime(args: readonly unknown[]): unknown {
  if (args.length === 0) return readWallMillis();
  if (args.length > 1) return Reflect.apply(NativeDate.UTC, undefined, args);
  return typeof args[0] === 'string' ? parse(args[0]) : args[0];
}

function parse(value: unknown): number {
  const text = String(value).trim();
  if (HAS_ZONE.test(text)) return NativeDate.parse(text);
  return NativeDate.parse(/\dT\d/.test(text) ? `${text}Z` : `${text} UTC`);
}

function formatWith(join: (day: string, time: string) => string): (this: Date) => string {
  return function () {
    const [, weekday, day, month, year, time] =
      /^(\w+), (\d+) (\w+) (\S+) (\S+)/.exec(this.toUTCString()) ?? [];
    if (!weekday) return 'Invalid Date';
    const zone = 'GMT+0000 (Coordinated Universal Time)';
    return join(`${weekday} ${month} ${day} ${year}`, `${time} ${zone}`);
  };
}
