/** Checks of a test's arguments. Playwright runs a test without checking its types. */
import { formatList } from '../../../sim-core/base/text/format.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { InputError } from '../../input-error.ts';
import { isPlainObject } from './read-data.ts';
import type { Duration, MessageQuery, Time } from './scenario-types.ts';

const DURATION = /^(\d{1,12})(?:\.(\d+?)0*)? ?(us|ms|s|min|h|d)$/;
const DECIMALS: Readonly<Record<string, number>> = { us: 0, ms: 3, s: 6, min: 6, h: 6, d: 6 };
const SECONDS: Readonly<Record<string, number>> = { min: 60, h: 3600, d: 86_400 };

/** A bare number is rejected, because its author may mean milliseconds. */
export function parseDuration(duration: Duration | 0): Micros {
  if (duration === 0) return 0;
  const [, whole, fraction = '', unit = ''] = DURATION.exec(duration) ?? [];
  const decimals = DECIMALS[unit] ?? 0;
  if (/^\d+(?:\.\d+)?$/.test(duration))
    throw new InputError(
      `The time ${duration} has no unit. Write it with a unit, as in '${duration}ms'.`,
    );
  if (whole === undefined || fraction.length > decimals) {
    const expected = 'whole microseconds with a unit, such as “250ms” or “1.5s”';
    throw new InputError(`A duration should be ${expected}, not ${quoted(duration)}.`);
  }
  return Number(whole + fraction.padEnd(decimals, '0')) * (SECONDS[unit] ?? 1);
}

export function parseTime(time: Time): Micros {
  if (typeof time !== 'number') return parseDuration(time);
  if (Number.isSafeInteger(time) && time >= 0) return time;
  throw new InputError(`A time should be a whole number of microseconds, not ${time}.`);
}

/** Returns the object, unless it has an unknown field. */
export function checkFields<Given extends object>(
  method: string,
  given: Given,
  known: readonly string[],
): Given {
  if (typeof given !== 'object' || given === null) {
    const needed = `an object with fields such as “${known[0]}”`;
    throw new InputError(`${method} needs ${needed}, and not ${quoted(given)}.`);
  }
  const unknown = Object.keys(given).find((name) => !known.includes(name));
  if (unknown === undefined) return given;
  throw new InputError(`${method} has no field ${quoted(unknown)}. It takes ${formatList(known)}.`);
}

const QUERY_FIELDS = {
  from: 'string',
  to: 'string',
  message: 'string',
  number: 'number',
  copy: 'number',
  body: 'object',
  held: 'boolean',
};

/** A field of the wrong type would match no message, and an empty list can pass a test. */
export function checkQuery(method: string, query: MessageQuery): MessageQuery {
  const given = new Map(Object.entries(checkFields(method, query, Object.keys(QUERY_FIELDS))));
  for (const [field, type] of Object.entries(QUERY_FIELDS)) {
    const value: unknown = given.get(field);
    if (given.has(field) && !isOfType(value, type, field))
      throw new InputError(`“${field}” should have the type ${type}, but is ${quoted(value)}.`);
  }
  const { number = 1, copy = 0, body = {} } = query;
  if (!Number.isInteger(number) || number < 1)
    throw new InputError(`“number” counts from 1, so it cannot be ${number}.`);
  if (!Number.isInteger(copy) || copy < 0)
    throw new InputError(`“copy” counts from 0, so it cannot be ${copy}.`);
  if (!isPlainObject(body)) throw new InputError('“body” should be an object with fields.');
  return query;
}

/** A node that is undefined by mistake must not select every node. */
function isOfType(value: unknown, type: string, field: string): boolean {
  if (value === undefined) return field !== 'from' && field !== 'to';
  return typeof value === type && value !== null;
}

export function checkFlag(name: string, value: boolean | undefined): void {
  if (value === undefined || typeof value === 'boolean') return;
  throw new InputError(`“${name}” should be true or false, not ${quoted(value)}.`);
}

export function checkName(name: string, what = 'node'): string {
  if (typeof name === 'string') return name;
  throw new InputError(`A ${what} should be given by its name, not as ${quoted(name)}.`);
}
