/** The schemas of the lesson, the question and the steps that a sandbox declares. */
import * as z from 'zod/mini';
import { MAX_SEED } from '../../base/random/rng.ts';
import { EVENT_KINDS } from '../../kernel/events/event.ts';
import type { Pattern } from '../../kernel/events/pattern.ts';
import { MAX_EVENT_DEPTH, MAX_OUTCOMES, MAX_PROSE_LENGTH } from '../program/lesson.ts';
import { VARIANT_KINDS } from '../program/lesson.ts';
import type * as Declared from '../program/lesson.ts';
import { FIELDS, integer, LINE, list, matching, object, TITLE, type Schema } from './schemas.ts';

const MAX_VARIANTS = 256;

const TEXT = matching(/^[^\p{Cc}\p{Cs}]+$/u, MAX_PROSE_LENGTH);
const text = z.optional(TEXT);
const title = z.optional(TITLE);
const seed = z.optional(integer(0, MAX_SEED));

function createPattern(depth: number): Schema<Pattern> {
  return object<Omit<Pattern, 'part' | 'enters'>>({
    kind: z.enum(EVENT_KINDS),
    node: title,
    peer: title,
    type: title,
    why: title,
    data: z.optional(FIELDS),
    nth: z.optional(integer(1)),
    after: z.optional(depth === 1 ? z.never() : createPattern(depth - 1)),
  });
}

const PATTERN = createPattern(MAX_EVENT_DEPTH);
const EVENT = z.union([PATTERN, z.strictObject({ violated: TITLE })]);

const VARIANT = object<Declared.VariantText>({
  name: TITLE,
  rule: text,
  kind: z.optional(z.enum(VARIANT_KINDS)),
  ends: text,
});

export const LESSON: Schema<Declared.LessonDeclaration> = object<Declared.LessonDeclaration>({
  line: LINE,
  setting: TEXT,
  concept: title,
  explanation: text,
  fix: z.optional(object<Declared.FixDeclaration>({ variant: title, text, seed })),
  seed,
  variants: list(VARIANT, MAX_VARIANTS),
});

const OUTCOME = object<Declared.OutcomeDeclaration>({
  text: TEXT,
  hasCondition: z.boolean(),
  usesHistory: z.boolean(),
  event: z.optional(EVENT),
  unless: z.optional(PATTERN),
  violates: title,
  because: text,
  why: text,
  whyNot: text,
  often: text,
});

export const QUESTION: Schema<Declared.QuestionDeclaration> = object<Declared.QuestionDeclaration>({
  line: LINE,
  text: TEXT,
  outcomes: list(OUTCOME, MAX_OUTCOMES, 2),
  variants: z.optional(list(TITLE, MAX_VARIANTS, 1)),
  stop: z.optional(PATTERN),
  order: list(integer(), MAX_OUTCOMES),
}).check(
  z.refine(({ outcomes, order }) => order.length === outcomes.length),
  z.refine(({ outcomes, order }) => outcomes.every((_, index) => order.includes(index))),
);

export const STEP: Schema<Declared.StepDeclaration> = object<Declared.StepDeclaration>({
  line: LINE,
  text: TEXT,
  when: EVENT,
  label: title,
  earlier: z.optional(z.record(matching(/^[a-zA-Z]\w*$/, 40), PATTERN)),
  unless: z.optional(PATTERN),
  looksBeyond: z.optional(z.literal(true)),
});
