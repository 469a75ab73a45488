/** Validation of the arguments of the API. Types are erased, so any value can arrive here. */
import { MAX_DELAY } from '../../base/time.ts';
import { getFields, type Fields } from '../../base/text/fields.ts';
import { ratio, type Range, type Ratio } from '../../base/random/integers.ts';
import { isInputType } from '../../kernel/parts/stepper.ts';
import { keepIds } from '../program/call-id-reads.ts';
import { pack } from '../program/data.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import { show } from './environment/show.ts';

export const MILLION = 1_000_000;
const MAX_NAME_LENGTH = 40;

/** Converts a time in milliseconds to a range of microseconds. */
export function toRange(time: unknown, what: string, least = 0): Range {
  const [low, high] = toPair(time);
  if (!(low >= least && low <= high && high * 1000 <= MAX_DELAY)) {
    const lowest = least === 0 ? 'from 0 ' : '';
    const expected = `a number of milliseconds ${lowest}up to ten years, or [low, high]`;
    throw new UsageError(`${what} should be ${expected}, not ${show(time)}.`);
  }
  return { low: Math.round(low * 1000) + 0, high: Math.round(high * 1000) + 0 };
}

/** Returns NaN for anything that is not a number or a pair of numbers. */
export function toPair(value: unknown): readonly [number, number] {
  const pair: unknown[] = Array.isArray(value) && value.length === 2 ? value : [value, value];
  const [low, high] = pair;
  return typeof low === 'number' && typeof high === 'number' ? [low, high] : [NaN, NaN];
}

export function toChance(value: unknown, what: string): Ratio {
  if (typeof value !== 'number' || !(value >= 0 && value <= 1)) {
    throw new UsageError(`${what} should be a number from 0 to 1, not ${show(value)}.`);
  }
  return ratio(value === 0 ? 0 : Math.max(1, Math.round(value * MILLION)), MILLION);
}

export function toInteger(value: unknown, what: string, least: number, most = Infinity): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < least || value > most) {
    const range = most === Infinity ? `of at least ${least}` : `from ${least} to ${most}`;
    const expected = least === -Infinity ? 'an integer' : `an integer ${range}`;
    throw new UsageError(`${what} should be ${expected}, not ${show(value)}.`);
  }
  return value;
}

/** Validates the name of a node, role, operation or timer. Links contain these names. */
export function toName(value: unknown, what: string): string {
  if (typeof value !== 'string' || !NAME.test(value) || value.length > MAX_NAME_LENGTH) {
    const expected = `up to ${MAX_NAME_LENGTH} letters, digits, spaces, hyphens or underscores`;
    throw new UsageError(`${what} should be ${expected}, not ${show(value)}.`);
  }
  return refuseInherited(value, what);
}

/** Names become keys of objects, so a name must not be one that every object inherits. */
function refuseInherited(name: string, what: string): string {
  if (!(name in Object.prototype)) return name;
  throw new UsageError(`${what} cannot be “${name}”, because JavaScript uses that name.`);
}

/** Validates the type of a message or of a machine's event. */
export function toEventType(value: unknown, what = 'An event’s type'): string {
  const type = toTitle(value, what);
  if (isInputType(type)) return type;
  throw new UsageError(`${what} cannot be “${type}”, because XState reserves that name.`);
}

const NAME = /^[\p{L}\p{N}](?:[\p{L}\p{N} _-]*[\p{L}\p{N}_])?$/u;

/** Validates the name of a protocol, variant, parameter or claim, which is shown as written. */
export function toTitle(value: unknown, what: string): string {
  if (
    typeof value !== 'string' ||
    !/^[^\p{Cc}\p{Cs}]{1,120}$/u.test(value) ||
    value.trim() === ''
  ) {
    throw new UsageError(`${what} should be one line of up to 120 characters, not ${show(value)}.`);
  }
  return value;
}

/** Validates prose. Each run of white space becomes one space, so the text may span lines. */
export function toText(value: unknown, what: string, maxLength: number): string {
  const text = typeof value === 'string' ? toOneLine(value) : '';
  if (text !== '' && text.length <= maxLength) return text;
  const expected = `a text of up to ${maxLength} characters`;
  throw new UsageError(`${what} should be ${expected}, not ${show(value)}.`);
}

export function toOneLine(text: string): string {
  return text.replace(/[\s\p{Cc}\p{Cs}]+/gu, ' ').trim();
}

export function toFunction(value: unknown, what: string): (...args: unknown[]) => unknown {
  if (typeof value === 'function' && Reflect.get(value, Symbol.toStringTag) === 'GeneratorFunction')
    throw new UsageError(`${what} cannot be a generator. A script waits without “yield”.`);
  // The runtime passes the arguments that the API's types promise.
  if (typeof value === 'function') return value as (...args: unknown[]) => unknown;
  throw new UsageError(`${what} should be a function, not ${show(value)}.`);
}

export type Options = { readonly [name: string]: unknown };

/** Rejects an unknown option, because a misspelt option would silently have no effect. */
export function toOptions(value: unknown, what: string, names: readonly string[]): Options {
  if (value === undefined) return {};
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw new UsageError(`The options of ${what} should be an object, not ${show(value)}.`);
  }
  for (const name in value) {
    if (names.includes(name)) continue;
    throw new UsageError(`${what} has no option “${name}”. ${suggestName(name, names)}`);
  }
  // Any object can be read by key.
  return value as Options;
}

/** True for an object or an instance with named fields, and false for a collection. */
export function isRecord(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return !(value instanceof Set || value instanceof Map || ArrayBuffer.isView(value));
}

export function packBody(body: unknown, type: string): Fields {
  if (!isRecord(body)) {
    throw new UsageError(
      `The body of “${type}” should be an object such as { value }, not ${show(body)}.`,
    );
  }
  return getFields(keepIds(() => pack(body, 'body')));
}

export function toList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [value];
}
