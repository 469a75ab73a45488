/**
 * Schemas of the fields that reports share. A report's schema gives its type, and validates a
 * report that comes from a sandbox. Parsing drops unknown fields.
 */
import * as z from 'zod/mini';
import { VERDICT_CODES } from '../checkers/claims/claim.ts';
import type { Step } from '../kernel/schedule/interventions.ts';
import type { Budgets } from '../lesson/budgets.ts';
import { parseInterventions, specSchema } from '../spec/schema.ts';
import type { RunSpec } from '../spec/spec.ts';

export type Infer<Schema> = Readonly<z.output<Schema>>;

/** Limit on variants, parameters and claims. The authoring API allows fewer. */
export const MAX_ITEMS = 1000;

export const text = z.string();
export const texts = listOf(text);
export const flag = z.boolean();
export const mark = z.exactOptional(z.literal(true));
export const whole = z.int().check(z.minimum(0));
/** A limit may be infinite. */
export const number = z.union([z.number(), z.literal(Infinity)]);
/** An id that a link may contain without escaping. */
export const word = text.check(z.regex(/^[\w-]{1,100}$/, 'expected a word'));

export const claimKind = z.enum(['always', 'never', 'eventually']);
export const outcomeSchema = z.enum(['holds', 'violated', 'unknown']);
export const verdictDetails = {
  code: z.optional(z.enum(VERDICT_CODES)),
  line: z.optional(whole),
  file: z.optional(text),
};

const budgets = {
  timeouts: recordOf(number),
  crashes: number,
  mortal: z.nullable(texts),
  losses: number,
  duplicates: number,
  partitions: z.optional(number),
};

export const budgetsSchema = objectOf<Budgets>(budgets);
/** The cast removes `undefined` from the optional fields, which JSON cannot hold. */
export const someBudgets = z.partial(z.object(budgets)) as z.ZodMiniType<Partial<Budgets>>;

export const runSpecSchema: z.ZodMiniType<RunSpec> = z.extend(specSchema, {
  variant: word,
  seed: whole,
});

/** Steps have the same rules as in a link. */
export const stepsSchema = z.custom<readonly Step[]>(
  (steps) => parseInterventions([{ do: 'steps', steps }]).ok,
  'expected steps',
);

/** `part` counts from 1. */
export const shardSchema = z.object({ part: whole, of: whole });

export function listOf<Item>(
  item: z.ZodMiniType<Item>,
  max = Infinity,
): z.ZodMiniType<readonly Item[]> {
  return z.array(item).check(z.maxLength(max, `expected at most ${max} items`));
}

export function recordOf<Value>(value: z.ZodMiniType<Value>) {
  return z.record(text, value);
}

/**
 * The schema of a type that a lower layer declares. Every field needs a schema, so that a new field
 * cannot be forgotten. That also makes the cast safe.
 */
export function objectOf<T>(shape: { readonly [Key in keyof Required<T>]: z.ZodMiniType<T[Key]> }) {
  return z.object(shape) as unknown as z.ZodMiniType<T>;
}
