/** Validation of a protocol's question. Each index names a choice or an event that exists. */
import * as z from 'zod/mini';
import type { Choice, PosedQuestion, RateQuestion } from '../../../../sim-core/lesson/question.ts';
import type { Possibility } from '../../../../sim-core/lesson/question.ts';
import { coverageSchema } from '../../../../sim-core/reports/check.ts';
import { listOf, objectOf, whole, word } from '../../../../sim-core/reports/fields.ts';
import { integer } from '../../../../sim-core/spec/field-schemas.ts';
import { interventions } from '../../../../sim-core/spec/intervention-schema.ts';
import { prose, seed, someProse } from './lesson.ts';

/** Each choice has a digit key. */
const MAX_CHOICES = 9;

const indices = listOf(whole, MAX_CHOICES);

const choice = objectOf<Choice>({
  text: prose,
  because: prose,
  whyNot: someProse,
  violates: z.exactOptional(word),
});

const possibility: z.ZodMiniType<Possibility> = z.discriminatedUnion('isPossible', [
  z.object({ isPossible: z.literal(true), seed, interventions: z.exactOptional(interventions) }),
  z.object({ isPossible: z.literal(false), coverage: coverageSchema }),
]);

const often = objectOf<Omit<RateQuestion, 'by'>>({
  ask: prose,
  counts: indices,
  yes: prose,
  no: prose,
});

/** @param events the number of events in the run */
export function createQuestionSchema(events: number): z.ZodMiniType<PosedQuestion> {
  const event = integer('it', 0, events - 1);
  return objectOf<PosedQuestion>({
    text: prose,
    choices: listOf(choice, MAX_CHOICES),
    stop: integer('it', 1, events - 1),
    order: indices,
    possibilities: z.nullable(listOf(possibility, MAX_CHOICES)),
    answer: objectOf<PosedQuestion['answer']>({
      right: whole,
      happened: prose,
      because: prose,
      label: someProse,
      decides: z.nullable(event),
      shows: event,
      measure: z.null(),
    }),
    often: z.nullable(often),
    next: z.null(),
  }).check(z.refine(hasKnownChoices, 'expected the question’s own choices'));
}

function hasKnownChoices({ choices, order, possibilities, answer, often }: PosedQuestion): boolean {
  const named = [...order, ...(often?.counts ?? [])];
  return (
    named.every((index) => index < choices.length) &&
    new Set(order).size === order.length &&
    order.includes(answer.right) &&
    (possibilities === null || possibilities.length === choices.length)
  );
}
