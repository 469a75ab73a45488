/** Parser for course packs. Packs are untrusted, so it returns an error instead of throwing. */
import * as z from 'zod/mini';
import { asWhole, isObject, type Fields } from '../base/fields.ts';
import type { Json } from '../base/json.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import { listOf, text, whole } from '../run/bounded.ts';
import { isReserved } from '../run/link.ts';
import { parseSpec } from '../run/schema.ts';
import {
  HIDDEN,
  LARGEST_PACK,
  LONGEST,
  MOST_CHOICES,
  MOST_STEPS,
  PACK_FORMAT,
  PACK_VERSION,
  type Hidden,
  type LessonStep,
  type OwnQuestion,
  type Pack,
  type Solution,
  type Solutions,
  type Step,
} from './pack.ts';
import { checked, inItem, listIn, Notices, openObject, words } from './reading.ts';

export interface ReadPack {
  readonly pack: Pack;
  /** Warnings about ignored content, for the pack's author. */
  readonly notices: readonly string[];
}

export function readPack(written: string): Result<ReadPack> {
  const opened = openObject(written, KIND);
  if (!opened.ok) return opened;
  const fields = opened.value;
  const notices = new Notices();
  const about = checked(ABOUT, fields, notices, ['format', 'version', 'steps', 'solutions']);
  if (!about.ok) return about;
  const list = listIn(fields, 'steps', MOST_STEPS);
  if (!list.ok) return list;
  const steps = stepsIn(list.value, notices);
  if (!steps.ok) return steps;
  const solutions = solutionsIn(fields['solutions'], steps.value, notices);
  if (!solutions.ok) return solutions;
  const solved = Object.keys(solutions.value).length > 0 ? { solutions: solutions.value } : {};
  const pack: Pack = { ...about.value, steps: steps.value, ...solved };
  return ok({ pack, notices: notices.sentences() });
}

const KIND = {
  format: PACK_FORMAT,
  version: PACK_VERSION,
  displayName: 'a pack',
  maxSize: LARGEST_PACK,
};

/** Syntax of pack and question names, which appear in URLs and as object keys. */
const NAME = /^[a-z0-9]+(?:-[a-z0-9]+)*$/;
const LIKE_NAME = 'lower-case words with hyphens, like week-1';
/** Syntax of a lesson or challenge id. */
const ID = /^[a-z0-9]+(?:-[a-z0-9]+)*\/[a-z0-9]+(?:-[a-z0-9]+)*$/;

const ABOUT = z.object({
  id: text('The “id” of the pack', NAME, LIKE_NAME),
  title: words('The title', LONGEST.title, 1),
  text: z.exactOptional(words('The text before the steps', LONGEST.text)),
});

const EACH = {
  text: z.exactOptional(words('The text of a step', LONGEST.text)),
  minutes: z.exactOptional(whole('The “minutes”', 1, 10_000)),
};

const HEADING = z.object({ heading: words('A heading', LONGEST.title, 1), ...EACH });
const CHALLENGE = z.object({
  challenge: text('A challenge', ID, 'an id like make/lost-booking'),
  ...EACH,
});
const LESSON = z.object({
  lesson: text('A lesson', ID, 'an id like store/counter'),
  hide: z.exactOptional(listOf('The “hide” of a step', z.string(), 20)),
  fingerprint: z.exactOptional(text('The fingerprint', /^[0-9a-f]{16}$/, '16 hexadecimal digits')),
  engine: z.exactOptional(whole('The engine', 1, 999_999)),
  ...EACH,
});
const QUESTION = z.object({
  question: text('The name of a question', NAME, LIKE_NAME),
  ask: words('The “ask” of a question', LONGEST.ask, 1),
  choices: z.exactOptional(
    listOf('The choices', words('A choice', LONGEST.choice, 1), MOST_CHOICES).check(
      z.minLength(2, {
        error: 'A question needs at least two choices, or no “choices” for a free-text answer.',
      }),
    ),
  ),
  ...EACH,
});
const SOLUTION = z.object({
  choice: z.exactOptional(whole('The correct choice', 0, MOST_CHOICES - 1)),
  text: z.exactOptional(words('The text of a solution', LONGEST.text)),
});

function stepsIn(list: readonly Json[], notices: Notices): Result<readonly Step[]> {
  const steps: Step[] = [];
  const names = new Set<string>();
  for (const [place, one] of list.entries()) {
    const step = stepIn(one, notices);
    if (!step.ok) return wrong(inItem('Step', place, step.error));
    if (step.value === null) {
      notices.add(
        inItem(
          'Step',
          place,
          'this version of Lightcone does not support its kind, so it is skipped.',
        ),
      );
      continue;
    }
    if ('question' in step.value) {
      const { question } = step.value;
      if (names.has(question)) {
        return wrong(
          inItem('Step', place, `the question name ${quoted(question)} is already used.`),
        );
      }
      names.add(question);
    }
    steps.push(step.value);
  }
  return ok(steps);
}

/** Returns null for a kind of step that only a later version supports. */
function stepIn(one: Json, notices: Notices): Result<Step | null> {
  if (!isObject(one))
    return wrong('it should be an object with a heading, lesson, challenge or question.');
  if ('heading' in one) return checked(HEADING, one, notices);
  if ('lesson' in one) return lessonIn(one, notices);
  if ('challenge' in one) return checked(CHALLENGE, one, notices);
  return 'question' in one ? questionIn(one, notices) : ok(null);
}

const OF_THE_RUN = ['variant', 'seed', 'parameters', 'interventions'];

function lessonIn(fields: Fields, notices: Notices): Result<LessonStep> {
  const read = checked(LESSON, fields, notices, OF_THE_RUN);
  if (!read.ok) return read;
  const { hide, ...step } = read.value;
  const given = OF_THE_RUN.filter((name) => Object.hasOwn(fields, name));
  const asked = given.map((name) => [name, asWhole(fields[name])] as const);
  const spec = parseSpec({ ...Object.fromEntries(asked), scenario: step.lesson });
  if (!spec.ok) return spec;
  const { scenario: _, ...run } = spec.value;
  const taken = Object.keys(run.parameters).find(isReserved);
  if (taken !== undefined)
    return wrong(`${quoted(taken)} is reserved and cannot be a parameter name.`);
  const kept = Object.entries(run).filter(([name]) => given.includes(name));
  // Keeps only the run fields that the pack specifies, without defaults.
  const own = Object.fromEntries(kept) as Partial<typeof run>;
  return ok({ ...step, ...own, ...(hide ? { hide: knownAmong(hide, notices) } : {}) });
}

function knownAmong(hide: readonly string[], notices: Notices): readonly Hidden[] {
  const isKnown = (one: string): one is Hidden => (HIDDEN as readonly string[]).includes(one);
  for (const one of hide.filter((name) => !isKnown(name))) {
    notices.add(
      `This version of Lightcone cannot hide ${quoted(one)}, only ${HIDDEN.join(' and ')}.`,
    );
  }
  return HIDDEN.filter((one) => hide.includes(one));
}

function questionIn(fields: Fields, notices: Notices): Result<OwnQuestion> {
  const read = checked(QUESTION, fields, notices);
  if (!read.ok) return read;
  const { choices = [] } = read.value;
  return new Set(choices).size === choices.length
    ? read
    : wrong('two of the choices are the same.');
}

function solutionsIn(
  given: Json | undefined,
  steps: readonly Step[],
  notices: Notices,
): Result<Solutions> {
  if (given === undefined) return ok({});
  if (!isObject(given)) return wrong('The solutions should be an object keyed by question name.');
  const solutions: Record<string, Solution> = {};
  for (const [name, one] of Object.entries(given)) {
    const asked = steps.find((step) => 'question' in step && step.question === name);
    if (!asked || !('question' in asked)) {
      notices.add(`The solution for ${quoted(name)} is ignored because there is no such question.`);
      continue;
    }
    const read = isObject(one) ? checked(SOLUTION, one, notices) : wrong('it should be an object.');
    if (!read.ok) return wrong(`The solution for ${quoted(name)}: ${read.error}`);
    const { choice } = read.value;
    if (choice !== undefined && asked.choices?.[choice] === undefined) {
      return wrong(
        `The solution for ${quoted(name)}: there is no choice ${choice} (choices count from 0).`,
      );
    }
    solutions[name] = read.value;
  }
  return ok(solutions);
}
