/** Building blocks for the schemas of a sandbox's replies, and the parser of those replies. */
import { MAX_DELAY } from '../../base/time.ts';
import * as z from 'zod/mini';
import type { Fields } from '../../base/text/fields.ts';
import type { Range } from '../../base/random/integers.ts';
import type { Json } from '../../base/json.ts';
import { err, ok, toProblem, type Problem, type Result } from '../../base/result.ts';
import { escapeTimer, unescapeTimer } from '../../conventions/timer-names.ts';
import { MAX_ARGUMENTS, type ArgumentSpec } from '../../kernel/parts/command-spec.ts';
import { ratio } from '../../spec/field-schemas.ts';
import { MAP, SET } from '../program/data.ts';

export type Schema<Value> = z.ZodMiniType<Value>;

/** Packed values nest 64 levels deep, a map takes three levels for one, and a journal adds some. */
const MAX_DEPTH = 256;

/** Parses a reply. The result is the reply itself, so its keys keep their order. */
export function parseReply<Value>(text: string, schema: Schema<Value>): Result<Value> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return refuse('it is not JSON');
  }
  if (!isData(value, 0)) return refuse('it is not plain data');
  const [issue] = schema.safeParse(value).error?.issues ?? [];
  if (issue === undefined) return ok(value as Value);
  const path = issue.path.join('.').replace(/[^\w.$]/g, '');
  return refuse(path === '' ? 'it has the wrong form' : `“${path.slice(0, 60)}” is not allowed`);
}

export function refuse(problem: string): Result<never> {
  return err(`The code gave the simulator an invalid reply: ${problem}.`, {
    code: 'invalid-reply',
  });
}

/** An object's schema. It does not compile unless it lists every field, even the optional ones. */
export function object<Value>(shape: {
  readonly [Field in keyof Value]-?: Schema<Value[Field]>;
}): Schema<Value> {
  // The parameter's type has checked each field.
  return z.strictObject(shape as z.core.$ZodLooseShape) as Schema<unknown> as Schema<Value>;
}

export function list<Item>(item: Schema<Item>, max: number, min = 0): Schema<readonly Item[]> {
  return z.array(item).check(z.minLength(min), z.maxLength(max));
}

export function integer(min = 0, max = Number.MAX_SAFE_INTEGER): Schema<number> {
  return z.int().check(z.minimum(min), z.maximum(max));
}

export function range(min = 0, max = MAX_DELAY): Schema<Range> {
  const bounds = object<Range>({ low: integer(min, max), high: integer(min, max) });
  return bounds.check(z.refine(({ low, high }) => low <= high));
}

export function matching(pattern: RegExp, max: number): Schema<string> {
  return z.string().check(z.maxLength(max), z.regex(pattern));
}

export const CHANCE = ratio('A chance');
export const NAME = matching(/^[\p{L}\p{N}][\p{L}\p{N} _-]*$/u, 40);
export const INPUT_TYPE = matching(/^(?!xstate\.|\*$)[^\p{Cc}\p{Cs}]+$/u, 240);
export const TIMER = matching(/^[^\p{Cc}\p{Cs}]+$/u, 360).check(
  z.refine((name) => escapeTimer(unescapeTimer(name)) === name),
);
export const TITLE = matching(/^[^\p{Cc}\p{Cs}]+$/u, 240);
export const LINE = integer();
export const CALLERS = z.optional(list(z.string(), 100_000));

const ARGUMENT_VALUE = matching(/^[^\p{Cc}\p{Cs}]+$/u, 64);
const ARGUMENT = object<ArgumentSpec>({
  name: NAME,
  choices: z.optional(list(ARGUMENT_VALUE, 256, 1)),
  isInteger: z.optional(z.literal(true)),
  example: z.optional(ARGUMENT_VALUE),
});
export const ARGUMENTS = list(ARGUMENT, MAX_ARGUMENTS);

/** The fields of an error. The other codes are the host's, so the guest cannot claim them. */
export const PROBLEM = {
  error: z.string(),
  code: z.optional(z.enum(['api-misuse', 'exception', 'script-limit'])),
  line: z.optional(LINE),
  file: z.optional(TITLE),
};

/** `parseReply` has checked these values. */
export const DATA: Schema<Json> = z.custom<Json>((value) => value !== undefined);
export const FIELDS: Schema<Fields> = z.record(z.string(), DATA);

/** Replaces control characters, so that an error message cannot command a terminal. */
export function toPrintable(problem: Problem): Problem {
  const error = problem.error.slice(0, 1000).replace(/[^\P{Cc}\n]/gu, ' ');
  return toProblem({ ...problem, error });
}

function isData(value: unknown, depth: number): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || value === null) return true;
  if (depth > MAX_DEPTH) return false;
  if (Array.isArray(value)) return value.every((item) => isData(item, depth + 1));
  return Object.entries(value).every(([key, item]) => {
    if (key === SET && !Array.isArray(item)) return false;
    if (key === MAP && !(Array.isArray(item) && item.every(isPair))) return false;
    return key !== '__proto__' && isData(item, depth + 1);
  });
}

function isPair(entry: unknown): boolean {
  return Array.isArray(entry) && entry.length === 2;
}
