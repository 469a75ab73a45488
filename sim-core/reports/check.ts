/** Schema of a check's rows. Their type is part of the library, and is in `lesson/check-row.ts`. */
import * as z from 'zod/mini';
import type { AnswerRow, CheckRow, ChoiceRow, ClaimSearch } from '../lesson/check-row.ts';
import type { ExampleRun, Timing } from '../lesson/check-row.ts';
import type { Coverage } from '../lesson/coverage.ts';
import {
  budgetsSchema,
  flag,
  listOf,
  mark,
  number,
  objectOf,
  recordOf,
  text,
  texts,
  verdictDetails,
  whole,
  word,
} from './fields.ts';
import { guidedExtentSchema } from './guided.ts';
import { continuationSchema } from './search.ts';

const exercised = z.exactOptional(z.literal(false));
const extent = {
  states: whole,
  budgets: budgetsSchema,
  besides: z.exactOptional(texts),
  onRecord: mark,
  exercised,
};

export const coverageSchema: z.ZodMiniType<Coverage> = z.discriminatedUnion('on', [
  z.object({ on: z.literal('all states'), ...extent }),
  z.object({ on: z.literal('depth'), depth: whole, ...extent }),
  z.object({ on: z.literal('seeds'), seeds: whole, why: text }),
]);

const search = objectOf<ClaimSearch>({
  outcome: z.enum(['holds', 'violated', 'not judged']),
  steps: z.optional(whole),
  continuation: z.optional(continuationSchema),
  foundWithin: z.optional(budgetsSchema),
  canRecover: mark,
  hasNoDepth: mark,
  why: z.optional(text),
  isPartial: mark,
  limit: z.optional(text),
  isConstrained: mark,
  exercised,
  isComplete: flag,
  isOutOfMemory: mark,
  states: whole,
  depth: number,
  parameters: recordOf(number),
  budgets: budgetsSchema,
  varying: z.optional(z.object({ field: text, values: whole })),
  guided: z.optional(guidedExtentSchema),
  isGuided: mark,
});

const choice = objectOf<ChoiceRow>({
  parameter: text,
  value: number,
  choice: text,
  runs: whole,
  violated: whole,
  first: z.nullable(whole),
});

const link = text.check(z.regex(/^#\//));

export const timingSchema = objectOf<Timing>({
  isPossible: flag,
  link: z.optional(link),
  steps: z.optional(listOf(z.object({ at: whole, sentence: text }))),
  ignores: z.optional(
    z.enum(['latency', 'timer', 'disk', 'crash', 'crash-point', 'overlap', 'duration']),
  ),
  sentence: text,
  line: z.optional(whole),
  file: z.optional(text),
});

const example = objectOf<ExampleRun>({
  seed: z.nullable(whole),
  sentence: text,
  ...verdictDetails,
  link,
  timing: z.optional(timingSchema),
});

const answer: z.ZodMiniType<AnswerRow> = z.discriminatedUnion('isPossible', [
  z.object({ outcome: text, isPossible: z.literal(true), seed: z.nullable(whole), link }),
  z.object({ outcome: text, isPossible: z.literal(false), coverage: coverageSchema }),
]);

export const checkRowSchema = objectOf<CheckRow>({
  scenario: text,
  variant: word,
  claim: word,
  expect: z.enum(['holds', 'sometimes', 'breaks']),
  stated: number,
  runs: whole,
  violated: whole,
  unknown: whole,
  tested: whole,
  exercised,
  rate: number,
  ok: flag,
  sentence: text,
  rateWarning: z.optional(z.enum(['high', 'low'])),
  failingSeed: z.optional(whole),
  footing: z.optional(coverageSchema),
  choices: z.optional(listOf(choice)),
  observation: mark,
  search: z.optional(search),
  disagreement: z.optional(text),
  example: z.optional(example),
  warnings: z.optional(texts),
  unusedHandlers: z.optional(texts),
  answers: z.optional(listOf(answer)),
  unchecked: z.optional(z.enum(['skipped', 'incomplete', 'not judged', 'not exercised'])),
  failsStrict: z.optional(texts),
});
