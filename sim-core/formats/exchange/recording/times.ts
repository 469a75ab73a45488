/**
 * Conversion of a recording's times to the whole microseconds of a trace. The rounding remainder
 * orders events within one microsecond, so rounding never changes their order.
 */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { ok, err, type Result } from '../../../base/result.ts';
import type { Micros } from '../../../base/time.ts';
import { refuseEvent, type FindLine } from '../event-position.ts';
import { parseTimestamp, TICKS_PER_UNIT, type Timestamp } from '../timestamp.ts';
import type { Notices } from '../notices.ts';
import type { TimeUnit } from './recording.ts';

/** The fields of a recording's header that concern time. */
export interface TimeFields {
  readonly unit?: TimeUnit;
  readonly begins?: Json;
  readonly ends?: Json;
}

export interface Times {
  /** Time of each event. */
  readonly times: Micros[];
  /** The exact time minus the rounded time, by event. Empty if nothing was rounded. */
  readonly remainders: readonly number[];
  readonly begins: Micros | undefined;
  readonly ends: Micros | undefined;
}

/** @param events validated events, each with a timestamp in `at` */
export function readTimes(
  header: TimeFields,
  events: readonly Fields[],
  lineOf: FindLine,
  notices: Notices,
): Result<Times> {
  const written = [...events.map(({ at }) => at), header.begins, header.ends];
  const unit = header.unit ?? inferUnit(written, notices);
  const times: (Micros | undefined)[] = [];
  const remainders: number[] = [];
  for (const [index, time] of written.entries()) {
    if (time === undefined || (unit === 'us' && isInteger(time))) {
      times.push(time);
      continue;
    }
    const [micros, remainder] = roundToMicros(parseTimestamp(time)!, unit);
    if (!Number.isSafeInteger(micros)) {
      const problem = `the time ${quoted(time)} is too large for the unit “${unit}”.`;
      return index < events.length
        ? refuseEvent(index, lineOf, problem)
        : err(`In the recording: ${problem}`);
    }
    times.push(micros);
    while (remainders.length < index) remainders.push(0);
    remainders.push(remainder);
  }
  const [begins, ends] = times.splice(events.length);
  // Only `begins` and `ends` can be absent.
  return ok({
    times: times as Micros[],
    remainders: remainders.slice(0, events.length),
    begins,
    ends,
  });
}

function isInteger(time: Json): time is number {
  return Number.isSafeInteger(time);
}

const NANOS: Readonly<Record<TimeUnit, bigint>> = {
  s: 1_000_000_000n,
  ms: 1_000_000n,
  us: 1000n,
  ns: 1n,
};

const MICROSECOND = NANOS.us * TICKS_PER_UNIT;

function roundToMicros({ ticks, isDate }: Timestamp, unit: TimeUnit): [Micros, number] {
  const shifted = ticks * NANOS[isDate ? 's' : unit] + MICROSECOND / 2n;
  // Division of big integers rounds towards zero, and negative times must round down too.
  const rest = ((shifted % MICROSECOND) + MICROSECOND) % MICROSECOND;
  return [Number((shifted - rest) / MICROSECOND), Number(rest - MICROSECOND / 2n)];
}

/** The years 2001 to 2096, in seconds since 1970. */
const EARLIEST = 1e9;
const LATEST = 4e9;

const EPOCH_UNITS = [
  { unit: 's', name: 'seconds', perSecond: 1 },
  { unit: 'ms', name: 'milliseconds', perSecond: 1000 },
] as const;

/**
 * Infers the time unit. Safe integers are always microseconds, the format's default. The unit of
 * other numbers follows from their magnitude. Every inferred or doubtful unit is reported.
 */
function inferUnit(written: readonly (Json | undefined)[], notices: Notices): TimeUnit {
  let min = Infinity;
  let max = -Infinity;
  let hasFraction = false;
  for (const time of written) {
    // A date gives NaN, as does an absent field.
    const number = Number(time);
    if (Number.isNaN(number)) continue;
    min = Math.min(min, number);
    max = Math.max(max, number);
    hasFraction ||= !Number.isInteger(number);
  }
  if (max > Number.MAX_SAFE_INTEGER) {
    notices.add('The times were read as nanoseconds, and are shown to the nearest microsecond.');
    return 'ns';
  }
  const epoch = EPOCH_UNITS.find(
    ({ perSecond }) => min >= EARLIEST * perSecond && min < LATEST * perSecond,
  );
  if (epoch && hasFraction) {
    notices.add(`The times were read as ${epoch.name} since 1970. If they are not, set “unit”.`);
    return epoch.unit;
  }
  if (epoch || hasFraction) {
    const { name, unit } = epoch ?? EPOCH_UNITS[0];
    const fix = `If they are ${name}, add "unit": "${unit}" beside “format”, or in a header line.`;
    notices.add(`The times were read as microseconds. ${fix}`);
  }
  return 'us';
}
