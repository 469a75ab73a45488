/** `sim.lesson`, `sim.question` and `sim.step`: the texts that make a protocol a lesson. */
import { MAX_SEED } from '../../../base/random/rng.ts';
import type { Pattern } from '../../../kernel/events/pattern.ts';
import { findLine, suggestName, UsageError } from '../../program/errors.ts';
import { isCatchAll, MAX_OUTCOMES, MAX_PROSE_LENGTH, VARIANT_KINDS } from '../../program/lesson.ts';
import type * as Declared from '../../program/lesson.ts';
import {
  isRecord,
  toFunction,
  toInteger,
  toList,
  toOptions,
  toText,
  toTitle,
  type Options,
} from '../arguments.ts';
import { show } from '../environment/show.ts';
import { EVENT_OPTIONS, readEvent, toEvent, toPattern } from './event.ts';
import type { ClaimDefinition, Definition } from '../definition.ts';

const LESSON_OPTIONS = ['setting', 'concept', 'explanation', 'fix', 'seed', 'variants'];
const OUTCOME_TEXTS = ['because', 'why', 'whyNot', 'often'] as const;
const OUTCOME_OPTIONS = ['when', 'event', 'unless', 'violates', ...OUTCOME_TEXTS];
const STEP_OPTIONS = [...EVENT_OPTIONS, 'label', 'earlier', 'unless', 'looksBeyond'];

export function declareLesson({ file }: Definition, given: unknown): Declared.LessonDeclaration {
  const options = toOptions(given, 'sim.lesson', LESSON_OPTIONS);
  const { setting, concept, fix, variants = {} } = options;
  return {
    line: findLine(file),
    setting: toText(setting, 'The lesson’s “setting”', MAX_PROSE_LENGTH),
    ...(concept !== undefined && { concept: toTitle(concept, '“concept”') }),
    ...readTexts(options, ['explanation']),
    ...(fix !== undefined && { fix: toFix(fix) }),
    ...readSeed(options),
    variants: toEntries(variants, '“variants”').map(([name, text]) => toVariantText(name, text)),
  };
}

function toFix(given: unknown): Declared.FixDeclaration {
  const written = typeof given === 'string' ? { variant: given } : given;
  const options = toOptions(written, 'The fix', ['variant', 'text', 'seed']);
  const { variant, text } = options;
  if (variant === undefined && text === undefined) {
    throw new UsageError('The fix needs a “variant”, a “text” or both.');
  }
  return {
    ...(variant !== undefined && { variant: toTitle(variant, 'The name of a variant') }),
    ...readTexts(options, ['text']),
    ...readSeed(options),
  };
}

function toVariantText(name: string, given: unknown): Declared.VariantText {
  const options = toOptions(given, `The variant “${name}”`, ['rule', 'kind', 'ends']);
  const kind = VARIANT_KINDS.find((one) => one === options['kind']);
  if (!kind && options['kind'] !== undefined) {
    const hint = suggestName(String(options['kind']), VARIANT_KINDS);
    throw new UsageError(`A variant cannot be ${show(options['kind'])}. ${hint}`);
  }
  const texts = readTexts(options, ['rule', 'ends']);
  return { name: toTitle(name, 'The name of a variant'), ...texts, ...(kind && { kind }) };
}

/** Adds the conditions of the outcomes to the definition. */
export function declareQuestion(
  definition: Definition,
  [text, given, more]: readonly unknown[],
): Declared.QuestionDeclaration {
  const line = findLine(definition.file);
  const question = toText(text, 'The question', MAX_PROSE_LENGTH);
  const outcomes = listOutcomes(given).map(([name, options]) => {
    const outcome = toOutcome(name, options);
    definition.outcomes.push(toCondition(outcome, options['when'], line));
    return outcome;
  });
  checkOutcomes(outcomes);
  const { variants, stop, order } = toOptions(more, 'sim.question', ['variants', 'stop', 'order']);
  const names = toList(variants ?? []).map((name) => toTitle(name, 'The name of a variant'));
  return {
    line,
    text: question,
    outcomes,
    ...(names.length > 0 && { variants: names }),
    ...(stop !== undefined && { stop: toPattern(stop, '“stop”') }),
    order: toOrder(order, outcomes.length),
  };
}

function listOutcomes(given: unknown): [text: unknown, options: Options][] {
  if (Array.isArray(given)) {
    const all = given.map((one) => toOptions(one, 'An outcome', ['text', ...OUTCOME_OPTIONS]));
    return all.map((options) => [options['text'], options]);
  }
  return toEntries(given, 'The outcomes').map(([text, one]) => {
    const what = `The outcome “${text.trim()}”`;
    if (isRecord(one)) return [text, toOptions(one, what, OUTCOME_OPTIONS)];
    return [text, { when: toFunction(one, what) }];
  });
}

function toOutcome(text: unknown, options: Options): Declared.OutcomeDeclaration {
  const { when, event, unless, violates } = options;
  if (unless !== undefined && event === undefined) {
    throw new UsageError('An outcome with “unless” also needs an “event”.');
  }
  return {
    text: toText(text, 'An outcome', MAX_PROSE_LENGTH),
    hasCondition: when !== undefined,
    usesHistory: when !== undefined && toFunction(when, '“when”').length > 0,
    ...(event !== undefined && { event: toEvent(event, '“event”') }),
    ...(unless !== undefined && { unless: toPattern(unless, '“unless”') }),
    ...(violates !== undefined && { violates: toTitle(violates, '“violates”') }),
    ...readTexts(options, OUTCOME_TEXTS),
  };
}

function toCondition(
  { text, usesHistory }: Declared.OutcomeDeclaration,
  when: unknown,
  line: number,
): ClaimDefinition {
  const condition = when === undefined ? () => true : toFunction(when, '“when”');
  const claim = { id: '', title: text, line, nodes: [], isTimed: false, usesHistory };
  return { ...claim, kind: 'atEnd', condition, isOutcome: true };
}

function checkOutcomes(outcomes: readonly Declared.OutcomeDeclaration[]): void {
  if (outcomes.length < 2 || outcomes.length > MAX_OUTCOMES) {
    throw new UsageError(`A question needs 2 to ${MAX_OUTCOMES} outcomes, not ${outcomes.length}.`);
  }
  const twin = outcomes.find(({ text }, i) => outcomes.findIndex((one) => one.text === text) < i);
  if (twin) throw new UsageError(`There are two outcomes called “${twin.text}”. Rename one.`);
  const early = outcomes.slice(0, -1).find(isCatchAll);
  if (early) {
    const needs = 'needs “when”, “event” or “violates”. Only the last one may have none';
    throw new UsageError(`The outcome “${early.text}” ${needs}.`);
  }
  if (outcomes.filter(({ often }) => often !== undefined).length > 1) {
    throw new UsageError('Only one outcome can have “often”.');
  }
}

function toOrder(given: unknown, length: number): number[] {
  const all = Array.from({ length }, (_, index) => index);
  const order = toList(given ?? all);
  if (order.length === length && all.every((one) => order.includes(one))) return order.map(Number);
  throw new UsageError(`“order” should list each number from 0 to ${length - 1} once.`);
}

export function declareStep(
  { file }: Definition,
  text: unknown,
  given: unknown,
): Declared.StepDeclaration {
  const sentence = toText(text, 'The text of a step', MAX_PROSE_LENGTH);
  const options = toOptions(given, 'sim.step', STEP_OPTIONS);
  const { label, earlier, unless, looksBeyond } = options;
  return {
    line: findLine(file),
    text: sentence,
    when: readEvent(options, 'A step'),
    ...(label !== undefined && { label: toTitle(label, '“label”') }),
    ...(earlier !== undefined && { earlier: toEarlier(earlier) }),
    ...(unless !== undefined && { unless: toPattern(unless, '“unless”') }),
    ...(looksBeyond === true && { looksBeyond }),
  };
}

function toEarlier(given: unknown): Record<string, Pattern> {
  const entries = toEntries(given, '“earlier”').map(([name, event]) => {
    if (!/^[a-zA-Z]\w{0,39}$/.test(name)) {
      throw new UsageError(`The name of an earlier event should be one word, not ${show(name)}.`);
    }
    const pattern = toPattern(event, `“${name}”`);
    if (pattern.nth === undefined && !pattern.after) return [name, pattern];
    throw new UsageError(`“${name}” is the latest match, so it cannot have “nth” or “after”.`);
  });
  return Object.fromEntries(entries);
}

function toEntries(given: unknown, what: string): [string, unknown][] {
  if (isRecord(given)) return Object.entries(given);
  throw new UsageError(`${what} should be an object, not ${show(given)}.`);
}

function readTexts<Name extends string>(
  options: Options,
  names: readonly Name[],
): { [Key in Name]?: string } {
  const texts: { [Key in Name]?: string } = {};
  for (const name of names.filter((one) => options[one] !== undefined)) {
    texts[name] = toText(options[name], `“${name}”`, MAX_PROSE_LENGTH);
  }
  return texts;
}

function readSeed({ seed }: Options): { seed?: number } {
  return seed === undefined ? {} : { seed: toInteger(seed, '“seed”', 0, MAX_SEED) };
}
