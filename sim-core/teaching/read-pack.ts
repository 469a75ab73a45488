/** Parser for course packs. Packs are untrusted, so it returns an error instead of throwing. */
import * as z from 'zod/mini';
import { coerceInteger, isObject, type Fields } from '../base/text/fields.ts';
import type { Json } from '../base/json.ts';
import { quoted } from '../base/text/quoted.ts';
import { ok, err, type Result } from '../base/result.ts';
import { listOf, parseWith, text, integer, word } from '../spec/field-schemas.ts';
import { EXPLORE_SECTIONS, isReserved } from '../spec/link-fields.ts';
import { findPackingError } from '../spec/protocol-code.ts';
import { CODE_VERSION, OLD_VERSIONS, PROTOCOL_ID } from '../spec/protocol-link.ts';
import { parseSpec, parseView } from '../spec/schema.ts';
import { withoutSolution } from './code-step.ts';
import {
  getStepName,
  HIDEABLE,
  isNamed,
  MAX_PACK_SIZE,
  MAX_LENGTHS,
  MAX_CHOICES,
  MAX_SKETCHES,
  MAX_STEPS,
  PACK_FORMAT,
  PACK_VERSION,
  type HiddenSection,
  type LessonStep,
  type CodeStep,
  type CustomQuestion,
  type Pack,
  type RunFields,
  type SketchStep,
  type Solution,
  type Solutions,
  type Step,
} from './pack.ts';
import { parseFields, atItem, readList, Notices, openObject, freeText } from './parse-helpers.ts';
import { parseSketchFields, SKETCH_FIELDS } from './read-sketch-step.ts';
import { countSketches } from './sketch-step.ts';

export interface ParsedPack {
  readonly pack: Pack;
  /** Warnings about ignored content, for the pack's author. */
  readonly notices: readonly string[];
}

type SketchCompleter = (step: SketchStep) => Result<SketchStep>;

/**
 * @param complete `completeSketchStep`, for a pack from outside. It is a parameter so that the page
 * can list its stored courses without the readers of sketches.
 */
export function readPack(written: string, complete: SketchCompleter = ok): Result<ParsedPack> {
  const opened = openObject(written, KIND);
  if (!opened.ok) return opened;
  const fields = opened.value;
  const notices = new Notices();
  const header = parseFields(HEADER, fields, notices, ['format', 'version', 'steps', 'solutions']);
  if (!header.ok) return header;
  const list = readList(fields, 'steps', MAX_STEPS);
  if (!list.ok) return list;
  const steps = parseSteps(list.value, notices, complete);
  if (!steps.ok) return steps;
  const given = parseSolutions(fields['solutions'], steps.value.steps, notices);
  if (!given.ok) return given;
  const solutions = { ...steps.value.removed, ...given.value };
  const solved = 'solutions' in fields ? { solutions } : {};
  const pack: Pack = { ...header.value, steps: steps.value.steps, ...solved };
  return ok({ pack, notices: notices.sentences() });
}

const KIND = {
  format: PACK_FORMAT,
  version: PACK_VERSION,
  displayName: 'a pack',
  maxSize: MAX_PACK_SIZE,
};

/** Syntax of pack and step names, which appear in URLs and as object keys. */
const NAME = /^[a-z0-9]+(?:-[a-z0-9]+)*$/;
const NAME_HINT = 'lower-case words with hyphens, like week-1';
/** Syntax of a lesson or challenge id. */
const ID = /^[a-z0-9]+(?:-[a-z0-9]+)*\/[a-z0-9]+(?:-[a-z0-9]+)*$/;

const HEADER = z.object({
  id: text('The “id” of the pack', NAME, NAME_HINT),
  title: freeText('The title', MAX_LENGTHS.title, 1),
  text: z.exactOptional(freeText('The text before the steps', MAX_LENGTHS.text)),
});

const COMMON_FIELDS = {
  text: z.exactOptional(freeText('The text of a step', MAX_LENGTHS.text)),
  minutes: z.exactOptional(integer('The “minutes”', 1, 10_000)),
};

const STEP_ID = z.exactOptional(word('The “id” of a step'));

const CHOICE_IDS = z.exactOptional(listOf('The “ids”', word('The id of a choice'), MAX_CHOICES));

const HEADING = z.object({
  heading: freeText('A heading', MAX_LENGTHS.title, 1),
  ...COMMON_FIELDS,
});
const CHALLENGE = z.object({
  challenge: text('A challenge', ID, 'an id like make/lost-booking'),
  id: STEP_ID,
  ...COMMON_FIELDS,
});
const RUN = {
  fingerprint: z.exactOptional(text('The fingerprint', /^[0-9a-f]{16}$/, '16 hexadecimal digits')),
  engine: z.exactOptional(integer('The engine', 1, 999_999)),
};
const OWN_CODE = {
  title: freeText('The title of a step with code', MAX_LENGTHS.title, 1),
  source: freeText('The “source”', MAX_PACK_SIZE, 1),
};
const NO_FORMAT =
  `The “codeFormat” should be ${CODE_VERSION}. ` +
  'If a newer Lightcone wrote the course, update this one.';
const PROTOCOL = z.object({
  protocol: text('The name of a protocol', NAME, NAME_HINT),
  ...OWN_CODE,
  codeFormat: z.exactOptional(z.literal([...OLD_VERSIONS, CODE_VERSION], { error: NO_FORMAT })),
  ids: CHOICE_IDS,
  ...RUN,
  ...COMMON_FIELDS,
});
const ASSIGNMENT = z.object({
  assignment: text('The name of an assignment', NAME, NAME_HINT),
  ...COMMON_FIELDS,
});
const OWN_ASSIGNMENT = z.extend(ASSIGNMENT, OWN_CODE);
const LESSON = z.object({
  lesson: text('A lesson', ID, 'an id like store/counter'),
  id: STEP_ID,
  hide: z.exactOptional(listOf('The “hide” of a step', z.string(), 20)),
  ...RUN,
  ...COMMON_FIELDS,
});
const SKETCH = z.object({
  sketch: text('The name of a sketch', NAME, NAME_HINT),
  title: z.exactOptional(freeText('The title of a sketch', MAX_LENGTHS.title, 1)),
  ...COMMON_FIELDS,
});
const QUESTION = z.object({
  question: text('The name of a question', NAME, NAME_HINT),
  ask: freeText('The “ask” of a question', MAX_LENGTHS.ask, 1),
  choices: z.exactOptional(
    listOf('The choices', freeText('A choice', MAX_LENGTHS.choice, 1), MAX_CHOICES).check(
      z.minLength(2, {
        error: 'A question needs at least two choices, or no “choices” for a free-text answer.',
      }),
    ),
  ),
  ids: CHOICE_IDS,
  ...COMMON_FIELDS,
});
const SOLUTION = z.object({
  choice: z.exactOptional(integer('The correct choice', 0, MAX_CHOICES - 1)),
  text: z.exactOptional(freeText('The text of a solution', MAX_LENGTHS.text)),
  source: z.exactOptional(OWN_CODE.source),
});

interface ParsedSteps {
  readonly steps: readonly Step[];
  /** The whole source of each step that was written with its solution. */
  readonly removed: Solutions;
}

const HAS_SOLUTION =
  'its code has a marked solution. Lightcone leaves that out, but anyone can read it in this ' +
  'file. Students need the file from “Save for students”.';

const TOO_MANY_SKETCHES = `a course can have ${MAX_SKETCHES} sketches in all. Split the course.`;

function parseSteps(
  list: readonly Json[],
  notices: Notices,
  complete: SketchCompleter,
): Result<ParsedSteps> {
  const steps: Step[] = [];
  const removed: Record<string, Solution> = {};
  const names = new Set<string>();
  let sketches = 0;
  for (const [index, one] of list.entries()) {
    const step = parseStep(one, notices);
    if (!step.ok) return err(atItem('Step', index, step.error));
    if (step.value === null) {
      notices.add(
        atItem(
          'Step',
          index,
          'this version of Lightcone does not support its kind, so it is skipped.',
        ),
      );
      continue;
    }
    const name = isNamed(step.value) ? getStepName(step.value) : '';
    if (names.has(name)) {
      return err(atItem('Step', index, `the name ${quoted(name)} is already used.`));
    }
    if (name !== '') names.add(name);
    const id = 'id' in step.value ? step.value.id : undefined;
    if (id !== undefined && steps.some((other) => 'id' in other && other.id === id)) {
      return err(atItem('Step', index, `the id ${quoted(id)} is already used.`));
    }
    if ('sketch' in step.value) {
      sketches += countSketches(step.value);
      const completed = sketches > MAX_SKETCHES ? err(TOO_MANY_SKETCHES) : complete(step.value);
      if (!completed.ok) return err(atItem('Step', index, completed.error));
      steps.push(completed.value);
      continue;
    }
    if (!('source' in step.value)) {
      steps.push(step.value);
      continue;
    }
    const { source } = step.value;
    const copy = checkCode(step.value);
    if (!copy.ok) return err(atItem('Step', index, copy.error));
    steps.push(copy.value);
    if (copy.value.source === source) continue;
    notices.add(atItem('Step', index, HAS_SOLUTION));
    removed[name] = { source };
  }
  return ok({ steps, removed });
}

/** Returns the step as students get it. It runs none of the code. */
function checkCode(step: CodeStep): Result<CodeStep> {
  const error = findPackingError(step.source);
  return error === null ? withoutSolution(step) : err(error);
}

/** Returns null for a kind of step that only a later version supports. */
function parseStep(one: Json, notices: Notices): Result<Step | null> {
  if (!isObject(one))
    return err(
      'it should be an object with a heading, lesson, protocol, assignment, challenge, sketch ' +
        'or question.',
    );
  if ('heading' in one) return parseFields(HEADING, one, notices);
  if ('lesson' in one) return parseLessonStep(one, notices);
  if ('protocol' in one) {
    const read = parseFields(PROTOCOL, one, notices, [...RUN_FIELDS, ...VIEW_FIELDS]);
    if (!read.ok) return read;
    const run = parseRun(one, PROTOCOL_ID);
    return run.ok ? ok({ ...read.value, ...run.value }) : run;
  }
  if ('assignment' in one) {
    const isOwn = 'source' in one || 'title' in one;
    return parseFields(isOwn ? OWN_ASSIGNMENT : ASSIGNMENT, one, notices);
  }
  if ('challenge' in one) return parseFields(CHALLENGE, one, notices);
  if ('sketch' in one) return parseSketchStep(one, notices);
  return 'question' in one ? parseQuestion(one, notices) : ok(null);
}

function parseSketchStep(fields: Fields, notices: Notices): Result<SketchStep> {
  const read = parseFields(SKETCH, fields, notices, SKETCH_FIELDS);
  if (!read.ok) return read;
  const content = parseSketchFields(fields, notices);
  return content.ok ? ok({ ...read.value, ...content.value }) : content;
}

const RUN_FIELDS = ['variant', 'seed', 'parameters', 'interventions', 'ends', 'open'];
const VIEW_FIELDS = ['view', 'explore'];

function parseLessonStep(fields: Fields, notices: Notices): Result<LessonStep> {
  const read = parseFields(LESSON, fields, notices, [...RUN_FIELDS, ...VIEW_FIELDS]);
  if (!read.ok) return read;
  const { hide, ...step } = read.value;
  const run = parseRun(fields, step.lesson);
  if (!run.ok) return run;
  return ok({ ...step, ...run.value, ...(hide ? { hide: filterHideable(hide, notices) } : {}) });
}

function parseRun(fields: Fields, scenario: string): Result<RunFields> {
  const given = RUN_FIELDS.filter((name) => Object.hasOwn(fields, name));
  const asked = given.map((name) => [name, coerceInteger(fields[name])] as const);
  const spec = parseSpec({ ...Object.fromEntries(asked), scenario });
  if (!spec.ok) return spec;
  const { scenario: _, ...run } = spec.value;
  const reserved = Object.keys(run.parameters).find(isReserved);
  if (reserved !== undefined)
    return err(`${quoted(reserved)} is reserved and cannot be a parameter name.`);
  const givenEntries = Object.entries(run).filter(([name]) => given.includes(name));
  // Keeps only the run fields that the pack specifies, without defaults.
  const runFields = Object.fromEntries(givenEntries) as Partial<typeof run>;
  const view = 'view' in fields ? parseView(fields['view']) : null;
  if (view?.ok === false) return view;
  const explore = 'explore' in fields ? parseWith(EXPLORE, fields['explore']) : null;
  if (explore?.ok === false) return explore;
  return ok({
    ...runFields,
    ...(view && { view: view.value }),
    ...(explore && { explore: explore.value }),
  });
}

const NO_EXPLORE = '“explore” should hold the texts of a link’s fields, such as “check.crashes”.';
const EXPLORE = z.record(
  z.string().check(z.regex(new RegExp(`^(?:${EXPLORE_SECTIONS.join('|')})\\.`))),
  z.string(NO_EXPLORE),
  NO_EXPLORE,
);

function filterHideable(hide: readonly string[], notices: Notices): readonly HiddenSection[] {
  const isKnown = (one: string): one is HiddenSection =>
    (HIDEABLE as readonly string[]).includes(one);
  for (const one of hide.filter((name) => !isKnown(name))) {
    notices.add(
      `This version of Lightcone cannot hide ${quoted(one)}, only ${HIDEABLE.join(' and ')}.`,
    );
  }
  return HIDEABLE.filter((one) => hide.includes(one));
}

function parseQuestion(fields: Fields, notices: Notices): Result<CustomQuestion> {
  const read = parseFields(QUESTION, fields, notices);
  if (!read.ok) return read;
  const { ids, ...question } = read.value;
  const { choices = [] } = question;
  if (new Set(choices).size < choices.length) return err('two of the choices are the same.');
  if (!ids || (ids.length === choices.length && new Set(ids).size === ids.length)) return read;
  const name = quoted(question.question);
  notices.add(`The “ids” of ${name} are ignored, because each choice needs an id of its own.`);
  return ok(question);
}

function parseSolutions(
  given: Json | undefined,
  steps: readonly Step[],
  notices: Notices,
): Result<Solutions> {
  if (given === undefined) return ok({});
  if (!isObject(given)) return err('The solutions should be an object keyed by step name.');
  const solutions: Record<string, Solution> = {};
  for (const [name, one] of Object.entries(given)) {
    const asked = steps.find((step) => isNamed(step) && getStepName(step) === name);
    if (!asked) {
      notices.add(`The solution for ${quoted(name)} is ignored because no step has that name.`);
      continue;
    }
    const read = isObject(one)
      ? parseFields(SOLUTION, one, notices)
      : err('it should be an object.');
    if (!read.ok) return err(`The solution for ${quoted(name)}: ${read.error}`);
    const { choice } = read.value;
    if (choice !== undefined && !('question' in asked && asked.choices?.[choice])) {
      return err(
        `The solution for ${quoted(name)}: there is no choice ${choice} (choices count from 0).`,
      );
    }
    solutions[name] = read.value;
  }
  return ok(solutions);
}
