/**
 * Schema building blocks for untrusted input. Each one bounds its value and has a readable error
 * message. The `what` parameter names the field and begins the message.
 */
import * as z from 'zod/mini';
import { lowerFirst } from '../base/text/format.ts';
import type { Range } from '../base/random/integers.ts';
import { suggest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import { err, ok } from '../base/result.ts';
import { MAX_RUN_TIME, type Micros } from '../base/time.ts';

// Compiling schemas with `new Function` is forbidden by the page's content security policy.
z.config({ jitless: true });

/** Event and message numbers may be ten times as high as in the longest run. */
const MAX_EVENTS = 10_000_000;
export const MAX_MICROS: Micros = MAX_RUN_TIME;
const MAX_NODES = 64;
/** Maximum width of a range, a little over an hour. A random draw has 32 bits. */
export const MAX_RANGE_WIDTH: Micros = 4_294_967_295;
const MAX_DENOMINATOR = 1_000_000;
const MAX_NAME_LENGTH = 64;
export const MAX_LONG_NAME_LENGTH = 500;

/** Rejects control characters, and lone surrogates because UTF-8 cannot encode them. */
const NAME = /^[^\p{Cc}\p{Cs}]+$/u;
const NODE = /^[^\p{Cc}\p{Cs}/]+$/u;
const WORD = /^[A-Za-z0-9]+(?:[-.][A-Za-z0-9]+)*$/;

export function integer(what: string, min: number, max: number) {
  const error = ({ input }: SchemaIssue) =>
    min === 0 && typeof input === 'number' && input < 0
      ? `${what} must not be negative, but is ${input}.`
      : describeMismatch(what, `a whole number from ${min} to ${max}`, input);
  const rules = [z.int({ error }), z.minimum(min, { error }), z.maximum(max, { error })] as const;
  return z.number({ error }).check(...rules);
}

/** Schema for an event or message number. */
export function sequenceNumber(what: string) {
  return integer(what, 0, MAX_EVENTS);
}

/** Schema for a time or a duration, which may be zero. */
export function micros(what: string) {
  return integer(`${what}, in microseconds,`, 0, MAX_MICROS);
}

export function text(what: string, pattern: RegExp, expected: string, max = MAX_NAME_LENGTH) {
  const error = ({ input }: SchemaIssue) =>
    describeMismatch(what, `${expected}, of at most ${max} characters`, input);
  const rules = [z.maxLength(max, { error }), z.regex(pattern, { error })] as const;
  return z.string({ error }).check(...rules);
}

export function word(what: string) {
  return text(what, WORD, 'a word of letters, digits and hyphens');
}

export function name(what: string) {
  return text(what, NAME, 'a name');
}

/** Schema for a name that a user's machine may choose: that of an event, a delay or a state. */
export function longName(what: string, pattern = NAME) {
  return text(what, pattern, 'a name', MAX_LONG_NAME_LENGTH);
}

export function node(what: string) {
  return text(what, NODE, 'the name of a node');
}

/** Schema for a list of distinct nodes. */
export function nodes(what: string, min = 1) {
  const one = min === 1 ? 'one node' : `${min} nodes`;
  const error = `${what} should be a list of at least ${one} and at most ${MAX_NODES}.`;
  return z
    .array(node(`A node in ${lowerFirst(what)}`), { error })
    .check(
      z.minLength(min, { error }),
      z.maxLength(MAX_NODES, { error }),
      z.refine(hasNoDuplicates, { error: `${what} should name each node once.` }),
    );
}

export function oneOf<const Words extends readonly [string, ...string[]]>(
  what: string,
  words: Words,
) {
  const error = ({ input }: SchemaIssue) => describeMismatch(what, words.join(' or '), input);
  return z.enum(words, { error });
}

export function range(what: string) {
  return record(what, {
    low: micros(`The “low” of ${lowerFirst(what)}`),
    high: micros(`The “high” of ${lowerFirst(what)}`),
  }).check(...rangeChecks(what));
}

/** Checks for any object with `low` and `high` bounds. */
export function rangeChecks(what: string) {
  return [
    z.refine<Range>(({ low, high }) => low <= high, {
      error: `${what} should have a “low” no greater than its “high”.`,
    }),
    z.refine<Range>(({ low, high }) => high - low <= MAX_RANGE_WIDTH, {
      error: `${what} should span at most ${MAX_RANGE_WIDTH} microseconds from “low” to “high”.`,
    }),
  ] as const;
}

export function ratio(what: string) {
  return record(what, {
    num: integer(`The “num” of ${lowerFirst(what)}`, 0, MAX_DENOMINATOR),
    of: integer(`The “of” of ${lowerFirst(what)}`, 1, MAX_DENOMINATOR),
  }).check(
    z.refine(({ num, of }) => num <= of, {
      error: `${what} should be a ratio from 0 to 1, with “num” no greater than “of”.`,
    }),
  );
}

/** Schema for an object with these fields and no others. */
export function record<Shape extends z.core.$ZodLooseShape>(what: string, shape: Shape) {
  const error = ({ code, keys }: SchemaIssue) =>
    code === 'unrecognized_keys'
      ? `${what} has no field ${quoted(keys?.[0])}. ${suggest(keys?.[0] ?? '', Object.keys(shape))}`
      : `${what} should be an object with the fields ${Object.keys(shape).join(', ')}.`;
  return z.strictObject(shape, { error });
}

export function listOf<Item extends z.core.SomeType>(what: string, item: Item, max: number) {
  const error = `${what} should be a list of at most ${max} items.`;
  return z.array(item, { error }).check(z.maxLength(max, { error }));
}

/** Returns the error formatter for a discriminated union whose tag is missing or unknown. */
export function unknownKind(what: string, field: string, kinds: readonly string[]) {
  return ({ input }: SchemaIssue): string => {
    const given = typeof input === 'object' && input !== null && Reflect.get(input, field);
    if (typeof given !== 'string')
      return `${what} needs a “${field}” field, one of: ${kinds.join(', ')}.`;

    return (
      `Unknown ${lowerFirst(what.replace(/^An? /, ''))} ${quoted(given)}. ` +
      `${suggest(given, kinds)}`
    );
  };
}

interface SchemaIssue {
  readonly input?: unknown;
  readonly code?: string;
  readonly keys?: readonly string[];
}

function describeMismatch(what: string, expected: string, input: unknown): string {
  if (input === undefined) return `${what} is missing.`;
  return `${what} should be ${expected}, not ${quoted(input)}.`;
}

export function hasNoDuplicates(names: readonly string[]): boolean {
  return new Set(names).size === names.length;
}

/** Parses the input, or returns the message of its first mistake. */
export function parseWith<Schema extends z.ZodMiniType>(schema: Schema, input: unknown) {
  const outcome = schema.safeParse(input);
  if (outcome.success) return ok(outcome.data);
  return err(outcome.error.issues[0]?.message ?? 'The input is invalid.');
}
