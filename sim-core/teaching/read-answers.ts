/**
 * Parser for a student's submission, from a file or a link. It returns an error instead of
 * throwing.
 */
import * as z from 'zod/mini';
import { isObject, type Fields } from '../base/fields.ts';
import type { Json } from '../base/json.ts';
import { HIGHEST_SEED } from '../base/luck.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import { oneOf, text, whole, word } from '../run/bounded.ts';
import { parseSpec } from '../run/schema.ts';
import { SURENESS, type ChallengeAnswer, type GivenAnswer, type LessonAnswer } from './answer.ts';
import {
  ANSWERS_FORMAT,
  ANSWERS_VERSION,
  LARGEST_ANSWERS,
  LONGEST_ANSWER,
  LONGEST_NAME,
  MOST_ANSWERS,
  type HandedIn,
} from './handed-in.ts';
import { unpackText } from './in-link.ts';
import { MOST_CHOICES } from './pack.ts';
import { checked, inItem, listIn, Notices, openObject, words } from './reading.ts';

export interface ReadAnswers {
  readonly handed: HandedIn;
  readonly notices: readonly string[];
}

export function readAnswers(written: string): Result<ReadAnswers> {
  const opened = openObject(written, KIND);
  if (!opened.ok) return opened;
  const notices = new Notices();
  const about = checked(ABOUT, opened.value, notices, ['format', 'version', 'answers']);
  if (!about.ok) return about;
  const list = listIn(opened.value, 'answers', MOST_ANSWERS);
  if (!list.ok) return list;
  const answers: GivenAnswer[] = [];
  for (const [place, one] of list.value.entries()) {
    const answer = isObject(one) ? answerIn(one, notices) : wrong('it should be an object.');
    if (!answer.ok) return wrong(inItem('Answer', place, answer.error));
    if (answer.value) answers.push(answer.value);
    else
      notices.add(
        inItem(
          'Answer',
          place,
          'this version of Lightcone does not support its kind, so it is skipped.',
        ),
      );
  }
  return ok({ handed: { ...about.value, answers }, notices: notices.sentences() });
}

/** Returns the value of `answers=` in a submission link, or null if the text has no such link. */
export function packedAnswersIn(address: string): string | null {
  return /#\/teach\/?\?(?:[^#\s]*&)?answers=([\w.-]+)/.exec(address)?.[1] ?? null;
}

export function readAnswersInLink(packed: string): Result<ReadAnswers> {
  const written = unpackText(packed, LARGEST_ANSWERS);
  return written.ok ? readAnswers(written.value) : written;
}

const KIND = {
  format: ANSWERS_FORMAT,
  version: ANSWERS_VERSION,
  displayName: 'an answers file',
  maxSize: LARGEST_ANSWERS,
};

const ABOUT = z.object({
  name: z.exactOptional(words('The name', LONGEST_NAME)),
  saved: z.exactOptional(
    text('The time “saved”', /^\d{4}-\d\d-\d\dT\d\d:\d\d[\d:.]*Z$/, 'like 2027-03-01T10:15:00Z'),
  ),
  pack: z.exactOptional(word('The pack')),
  engine: z.exactOptional(whole('The engine', 1, 999_999)),
});

const LESSON = z.object({
  lesson: z.string(),
  variant: word('The variant'),
  seed: whole('The seed', 0, HIGHEST_SEED),
  choice: whole('The choice', 0, MOST_CHOICES - 1),
  sure: oneOf('The confidence (“sure”)', SURENESS),
  often: z.exactOptional(whole('The guessed rate (“often”)', 0, 100)),
});

const NO_QUESTION = 'The question should be an id like my-pack/why-silent.';

const OWN = z.object({
  question: z.string().check(z.regex(/^[a-z0-9-]{1,64}\/[a-z0-9-]{1,64}$/, { error: NO_QUESTION })),
  choice: z.exactOptional(whole('The choice', 0, MOST_CHOICES - 1)),
  text: z.exactOptional(words('An answer', LONGEST_ANSWER)),
});

/** Returns null for a kind of answer that only a later version supports. */
function answerIn(fields: Fields, notices: Notices): Result<GivenAnswer | null> {
  if ('lesson' in fields) return lessonAnswerIn(fields, notices);
  if ('challenge' in fields) return attemptIn(fields, notices);
  return 'question' in fields ? checked(OWN, fields, notices) : ok(null);
}

function lessonAnswerIn(fields: Fields, notices: Notices): Result<LessonAnswer> {
  const read = checked(LESSON, fields, notices, ['parameters']);
  if (!read.ok) return read;
  const { lesson: scenario, variant, seed } = read.value;
  const spec = parseSpec({ scenario, variant, seed, parameters: fields['parameters'] ?? {} });
  return spec.ok ? ok({ ...read.value, parameters: spec.value.parameters }) : spec;
}

/** Checks only the shape of an attempt. The challenge validates its content. */
function attemptIn(fields: Fields, notices: Notices): Result<ChallengeAnswer> {
  const isAttempt = typeof fields['challenge'] === 'string' && WAYS.some((way) => way in fields);
  if (!isAttempt)
    return wrong(`the answer to the challenge ${nameOf(fields)} contains no attempt.`);
  const known = Object.entries(fields).filter(([name]) => {
    const isKnown = OF_ATTEMPTS.includes(name);
    // Some files contain points. Students cannot award points, so they are dropped silently.
    if (!isKnown && name !== 'points') notices.ignore(name);
    return isKnown;
  });
  // The cast is safe because `gradeAttempt` treats the attempt as untrusted.
  return ok(Object.fromEntries(known) as unknown as ChallengeAnswer);
}

const WAYS = ['link', 'switches', 'tiles', 'guesses'];
const OF_ATTEMPTS = ['challenge', 'hints', ...WAYS];

function nameOf({ challenge }: { readonly challenge?: Json }): string {
  return quoted(challenge);
}
