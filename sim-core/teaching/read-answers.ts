/**
 * Parser for a student's submission, from a file or a link. It returns an error instead of
 * throwing.
 */
import * as z from 'zod/mini';
import { isObject, type Fields } from '../base/text/fields.ts';
import type { Json } from '../base/json.ts';
import { MAX_SEED } from '../base/random/rng.ts';
import { quoted } from '../base/text/quoted.ts';
import { ok, err, type Result } from '../base/result.ts';
import { MAX_SKETCH_LENGTH } from '../sketches/notation/rows.ts';
import { listOf, oneOf, text, integer, word } from '../spec/field-schemas.ts';
import { PROTOCOL_ID } from '../spec/protocol-link.ts';
import { parseSpec } from '../spec/schema.ts';
import {
  ANSWER_FLAGS,
  CONFIDENCE_LEVELS,
  type ChallengeAnswer,
  type StudentAnswer,
  type LessonChoices,
  type RunAnswer,
} from './answer.ts';
import {
  ANSWERS_FORMAT,
  ANSWERS_VERSION,
  MAX_SUBMISSION_SIZE,
  MAX_ANSWER_LENGTH,
  MAX_NAME_LENGTH,
  MAX_ANSWERS,
  MAX_REPLY_LENGTH,
  type StudentAnswers,
} from './submission.ts';
import { unpackText } from './packed-text.ts';
import { MAX_CHOICES, MAX_LENGTHS, MAX_SET_SIZE } from './pack.ts';
import { parseFields, atItem, readList, Notices, openObject, freeText } from './parse-helpers.ts';
import { READING_FIELD } from './read-sketch-step.ts';

export interface ParsedSubmission {
  readonly handed: StudentAnswers;
  readonly notices: readonly string[];
}

export function readAnswers(written: string): Result<ParsedSubmission> {
  const opened = openObject(written, KIND);
  if (!opened.ok) return opened;
  const notices = new Notices();
  const header = parseFields(HEADER, opened.value, notices, ['format', 'version', 'answers']);
  if (!header.ok) return header;
  const list = readList(opened.value, 'answers', MAX_ANSWERS);
  if (!list.ok) return list;
  const answers: StudentAnswer[] = [];
  for (const [index, one] of list.value.entries()) {
    const answer = isObject(one) ? parseAnswer(one, notices) : err('it should be an object.');
    if (!answer.ok) return err(atItem('Answer', index, answer.error));
    if (answer.value) answers.push(answer.value);
    else
      notices.add(
        atItem(
          'Answer',
          index,
          'this version of Lightcone does not support its kind, so it is skipped.',
        ),
      );
  }
  return ok({ handed: { ...header.value, answers }, notices: notices.sentences() });
}

/** Returns the value of `answers=` in a submission link, or null if the text has no such link. */
export function findPackedAnswers(address: string): string | null {
  return /#\/teach\/?\?(?:[^#\s]*&)?answers=([\w.-]+)/.exec(address)?.[1] ?? null;
}

export function readAnswersInLink(packed: string): Result<ParsedSubmission> {
  const written = unpackText(packed, MAX_SUBMISSION_SIZE);
  return written.ok ? readAnswers(written.value) : written;
}

const KIND = {
  format: ANSWERS_FORMAT,
  version: ANSWERS_VERSION,
  displayName: 'an answers file',
  maxSize: MAX_SUBMISSION_SIZE,
};

const HEADER = z.object({
  name: z.exactOptional(freeText('The name', MAX_NAME_LENGTH)),
  saved: z.exactOptional(
    text('The time “saved”', /^\d{4}-\d\d-\d\dT\d\d:\d\d[\d:.]*Z$/, 'like 2027-03-01T10:15:00Z'),
  ),
  pack: z.exactOptional(word('The pack')),
  engine: z.exactOptional(integer('The engine', 1, 999_999)),
});

const NO_OUTCOMES = `The outcomes (“possible”) should be a list of 1 to ${MAX_CHOICES} choices.`;

const FLAG = { flag: z.exactOptional(oneOf('The “flag”', ANSWER_FLAGS)) };

const ORIGIN = {
  course: z.exactOptional(word('The course')),
  stepId: z.exactOptional(word('The “stepId”')),
  isPractice: z.exactOptional(z.boolean('“isPractice” should be true or false.')),
};

const RUN = z.object({
  ...FLAG,
  variant: word('The variant'),
  seed: integer('The seed', 0, MAX_SEED),
  choice: z.exactOptional(integer('The choice', 0, MAX_CHOICES - 1)),
  possible: z.exactOptional(
    z
      .array(integer('A possible outcome', 0, MAX_CHOICES - 1), { error: NO_OUTCOMES })
      .check(
        z.minLength(1, { error: NO_OUTCOMES }),
        z.maxLength(MAX_CHOICES, { error: NO_OUTCOMES }),
      ),
  ),
  sure: oneOf('The confidence (“sure”)', CONFIDENCE_LEVELS),
  isSureChosen: z.exactOptional(z.boolean('“isSureChosen” should be true or false.')),
  often: z.exactOptional(integer('The guessed rate (“often”)', 0, 100)),
});

const LESSON = z.extend(RUN, { ...ORIGIN, lesson: z.string() });

const FULL_NAME = /^[a-z0-9-]{1,64}\/[a-z0-9-]{1,64}$/;
const NO_PROTOCOL = 'The protocol should be an id like my-pack/bank.';
const NO_ASSIGNMENT = 'The assignment should be an id like paxos or my-pack/bank-code.';

const OFFERED = z.exactOptional(
  listOf('The “offered” choices', text('A choice', /^[^:]+:\w+$/, 'like id:hash'), MAX_CHOICES),
);

const PROTOCOL = z.extend(RUN, {
  offered: OFFERED,
  protocol: z.string(NO_PROTOCOL).check(z.regex(FULL_NAME, NO_PROTOCOL)),
  texts: z.exactOptional(
    listOf('The “texts”', freeText('The text of a choice', MAX_LENGTHS.ask), MAX_CHOICES),
  ),
});

const CODE = z.object({
  assignment: z
    .string(NO_ASSIGNMENT)
    .check(z.regex(/^[a-z0-9-]{1,64}(?:\/[a-z0-9-]{1,64})?$/, NO_ASSIGNMENT)),
  source: freeText('The “source”', MAX_SUBMISSION_SIZE),
});

const NO_QUESTION = 'The question should be an id like my-pack/why-silent.';

const CUSTOM = z.object({
  ...FLAG,
  question: z.string().check(z.regex(FULL_NAME, { error: NO_QUESTION })),
  choice: z.exactOptional(integer('The choice', 0, MAX_CHOICES - 1)),
  // A field has the words of several tabs if they wrote at once, so it can exceed its own limit.
  text: z.exactOptional(freeText('An answer', 4 * MAX_ANSWER_LENGTH)),
  offered: OFFERED,
});

const NO_SKETCH = 'The sketch should be an id like my-pack/cuts.';
const NO_REPLIES =
  `The “replies” should give each cell a text of up to ${MAX_REPLY_LENGTH} characters, ` +
  'or a list of texts.';

const REPLY = z.string(NO_REPLIES).check(z.maxLength(MAX_REPLY_LENGTH, NO_REPLIES));

const SKETCH = z.object({
  ...FLAG,
  sketch: z.string(NO_SKETCH).check(z.regex(FULL_NAME, NO_SKETCH)),
  number: integer('The “number” of a sketch', 1, MAX_SET_SIZE),
  text: freeText('The “text” of a sketch', MAX_SKETCH_LENGTH),
  reading: READING_FIELD,
  replies: z.record(z.string(), z.union([REPLY, z.array(z.string())], NO_REPLIES), NO_REPLIES),
});

/** Returns null for a kind of answer that only a later version supports. */
function parseAnswer(fields: Fields, notices: Notices): Result<StudentAnswer | null> {
  if ('lesson' in fields) {
    const read = parseFields(LESSON, fields, notices, ['parameters']);
    return read.ok ? completeRunAnswer(read.value, read.value.lesson, fields) : read;
  }
  if ('protocol' in fields) {
    const read = parseFields(PROTOCOL, fields, notices, ['parameters']);
    return read.ok ? completeRunAnswer(read.value, PROTOCOL_ID, fields) : read;
  }
  if ('assignment' in fields) return parseFields(CODE, fields, notices);
  if ('challenge' in fields) return parseAttempt(fields, notices);
  if ('sketch' in fields) return parseFields(SKETCH, fields, notices);
  return 'question' in fields ? parseFields(CUSTOM, fields, notices) : ok(null);
}

function completeRunAnswer<Read extends z.output<typeof RUN>>(
  read: Read,
  scenario: string,
  fields: Fields,
): Result<Omit<Read, 'choice' | 'possible'> & LessonChoices & Pick<RunAnswer, 'parameters'>> {
  const { choice, possible, ...run } = read;
  const picked = possible ? { possible } : choice === undefined ? null : { choice };
  if (!picked || (possible && choice !== undefined))
    return err('it should have either a “choice” or a list of “possible” outcomes.');
  const { variant, seed } = read;
  const spec = parseSpec({ scenario, variant, seed, parameters: fields['parameters'] ?? {} });
  return spec.ok ? ok({ ...run, ...picked, parameters: spec.value.parameters }) : spec;
}

/** Checks only the shape of an attempt. The challenge validates its content. */
function parseAttempt(fields: Fields, notices: Notices): Result<ChallengeAnswer> {
  const isAttempt =
    typeof fields['challenge'] === 'string' && ATTEMPT_KINDS.some((kind) => kind in fields);
  if (!isAttempt)
    return err(`the answer to the challenge ${quoteChallenge(fields)} contains no attempt.`);
  // Some files contain points. Students cannot award points, so they are dropped silently.
  const about = parseFields(ABOUT_ATTEMPT, fields, notices, [...ATTEMPT_FIELDS, 'points']);
  if (!about.ok) return about;
  const known = Object.entries(fields).filter(([name]) => ATTEMPT_FIELDS.includes(name));
  // The cast is safe because `gradeAttempt` treats the attempt as untrusted.
  return ok({ ...Object.fromEntries(known), ...about.value } as unknown as ChallengeAnswer);
}

const ABOUT_ATTEMPT = z.object({ ...FLAG, ...ORIGIN });

const ATTEMPT_KINDS = ['link', 'switches', 'tiles', 'guesses'];
const ATTEMPT_FIELDS = ['challenge', 'hints', ...ATTEMPT_KINDS];

function quoteChallenge({ challenge }: { readonly challenge?: Json }): string {
  return quoted(challenge);
}
