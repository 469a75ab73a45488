/** Validation of a protocol's lesson. It has texts, but nothing that the page would link to. */
import * as z from 'zod/mini';
import { FEATURES, type Assignment } from '../../../../sim-core/conventions/assignment.ts';
import type { ClaimInfo, HistoryModel } from '../../../../sim-core/checkers/claims/claim.ts';
import type {
  Beat,
  DiagramOptions,
  Expectation,
  Fix,
  HeldValue,
  Lesson,
  NumberParameter,
  Source,
  Variant,
} from '../../../../sim-core/lesson/lesson.ts';
import {
  claimKind,
  listOf,
  mark,
  MAX_ITEMS,
  number,
  objectOf,
  recordOf,
  text,
  texts,
  whole,
  word,
} from '../../../../sim-core/reports/fields.ts';
import { MAX_SEED } from '../../../../sim-core/base/random/rng.ts';
import { integer } from '../../../../sim-core/spec/field-schemas.ts';
import { isReserved } from '../../../../sim-core/spec/link-fields.ts';
import { PROTOCOL_ID } from '../../../../sim-core/spec/protocol-link.ts';
import { PARAMETER } from '../../../../sim-core/spec/schema.ts';
import { absent, emptyList, json } from './parse.ts';

/** The authoring API allows less, but the engine adds to some texts. */
const MAX_PROSE_LENGTH = 4000;

export const prose = text.check(z.maxLength(MAX_PROSE_LENGTH, 'expected a shorter text'));
export const someProse = z.exactOptional(prose);
export const seed = integer('it', 0, MAX_SEED);

/** The page reads only a step's text. The cast is safe, because only the sandbox matches events. */
const beat = z.catchall(
  z.object({ text: prose }),
  z.optional(json),
) as unknown as z.ZodMiniType<Beat>;

const expectation: z.ZodMiniType<Expectation> = z.discriminatedUnion('is', [
  z.object({ is: z.literal('holds') }),
  z.object({
    is: z.literal('sometimes'),
    share: z.exactOptional(z.object({ num: whole, of: whole })),
    isObservation: mark,
    isOptional: mark,
  }),
  z.object({ is: z.literal('breaks'), isObservation: mark }),
]);

const variant = objectOf<Omit<Variant, 'otherwise' | 'fix' | 'alternative'>>({
  id: word,
  title: text,
  kind: z.exactOptional(z.enum(['buggy', 'tempting', 'fixed', 'correct'])),
  rule: someProse,
  ends: prose,
  expect: recordOf(expectation),
  story: listOf(beat, MAX_ITEMS),
});

const parameter = objectOf<Omit<NumberParameter, 'choices'>>({
  name: text.check(
    z.refine((name) => PARAMETER.test(name) && !isReserved(name), 'expected a parameter name'),
  ),
  title: text,
  unit: z.enum(['ms', '']),
  least: number,
  most: number,
  usual: number,
});

export const historyModel = z.optional(
  objectOf<HistoryModel>({ model: text, initial: recordOf(json) }),
);

const claim = objectOf<ClaimInfo>({
  name: word,
  kind: claimKind,
  sentence: text,
  source: text,
  conflict: absent,
  refines: absent,
  historyModel,
});

const heldValue = objectOf<Omit<HeldValue, 'fact' | 'nodes'>>({
  name: text,
  part: text,
  path: texts,
});

const fix = objectOf<Fix>({
  variant: z.exactOptional(word),
  text: prose,
  seed: z.exactOptional(seed),
});

const assignment = objectOf<Assignment>({
  roles: texts,
  task: text,
  source: text,
  sends: z.nullable(texts),
  forbids: listOf(z.enum(FEATURES), FEATURES.length),
});

/** The fields that every lesson must have. */
type BareLesson = {
  [Key in keyof Lesson as undefined extends Lesson[Key] ? never : Key]: Lesson[Key];
};

type TeachingField =
  | 'assignment'
  | 'hasQuestion'
  | 'choices'
  | 'defaultVariant'
  | 'setting'
  | 'concept'
  | 'explanation'
  | 'fix';

export function createLessonSchema(code: string | undefined): z.ZodMiniType<Lesson> {
  return objectOf<BareLesson & Pick<Lesson, 'code' | 'picture' | TeachingField>>({
    assignment: z.exactOptional(assignment),
    hasQuestion: mark,
    choices: z.exactOptional(listOf(prose, MAX_ITEMS)),
    defaultVariant: z.exactOptional(word),
    setting: someProse,
    concept: someProse,
    explanation: someProse,
    fix: z.exactOptional(fix),
    id: z.literal(PROTOCOL_ID),
    code: z.literal(code, 'expected the requested code'),
    title: text,
    theme: word,
    question: text,
    source: objectOf<Source>({ document: text, where: text }),
    text: emptyList,
    advice: z.literal(''),
    challenge: z.literal(''),
    goal: z.literal(null),
    seed,
    variants: listOf(variant, MAX_ITEMS),
    parameters: listOf(parameter, MAX_ITEMS),
    picture: objectOf<Pick<DiagramOptions, 'holds'>>({ holds: listOf(heldValue, MAX_ITEMS) }),
    claims: listOf(claim, MAX_ITEMS),
  });
}
