/**
 * A run spec checked against the lessons there are: what it leaves out is filled in, what no lesson
 * has is refused with a sentence that says what would be right.
 */
import { asWhole } from '../base/fields.ts';
import { nearest } from '../base/nearest.ts';
import { allOf } from '../base/numbers-in-words.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import { choiceWords, type LessonCard, type Parameter } from './lesson.ts';
import type { Link, ParsedLink } from './link.ts';
import { quoted, type LooseSpec } from './schema.ts';
import type { RunSpec, Settings } from './spec.ts';
import { troubleWith } from './typed-text.ts';

/** A link that can be followed. */
export interface Resolved {
  readonly link: Link;
  readonly lesson: LessonCard;
}

export function resolveLink(link: ParsedLink, lessons: readonly LessonCard[]): Result<Resolved> {
  const lesson = findLesson(link.spec.scenario, lessons);
  if (!lesson.ok) return lesson;
  const spec = resolveSpec(link.spec, lesson.value);
  return spec.ok ? ok({ link: { ...link, spec: spec.value }, lesson: lesson.value }) : spec;
}

export function findLesson<L extends { readonly id: string }>(
  id: string,
  lessons: readonly L[],
): Result<L> {
  const found = lessons.find((lesson) => lesson.id === id);
  if (found) return ok(found);
  const ids = lessons.map((lesson) => lesson.id);
  const family = ids.filter((one) => one.startsWith(`${id}/`));
  const near = family.length > 0 ? null : nearest(id, ids);
  const all = family.length > 0 ? family : ids;
  const hint = near === null ? `There are ${listed(all)}.` : `Did you mean ${near}?`;
  return wrong(`There is no scenario ${quoted(id)}. ${hint}`);
}

/** Parameters that have their usual value are left out, so that one run has one spec. */
export function resolveSpec(spec: LooseSpec, lesson: LessonCard): Result<RunSpec> {
  const variants = lesson.variants.map(({ id }) => id);
  const variant = spec.variant ?? variants[0] ?? '';
  if (!variants.includes(variant)) {
    return wrong(
      `${lesson.id} has no variant ${quoted(variant)}; its variants are ${listed(variants)}.`,
    );
  }
  const parameters = resolveParameters(spec.parameters, lesson);
  if (!parameters.ok) return parameters;
  return ok({
    scenario: lesson.id,
    variant,
    parameters: parameters.value,
    seed: spec.seed ?? lesson.seed,
    interventions: spec.interventions,
  });
}

/** "a, b and c" */
export function listed(names: readonly string[]): string {
  return names.length === 0 ? 'none' : allOf(names);
}

function resolveParameters(parameters: Settings, lesson: LessonCard): Result<Settings> {
  const unusual: Record<string, number | string> = {};
  for (const [name, given] of Object.entries(parameters)) {
    const parameter = lesson.parameters.find((known) => known.name === name);
    if (!parameter) return wrong(unknownParameter(name, lesson));
    // Only the lesson knows whether "80" in a file is a number or a text.
    const value = parameter.unit === 'text' ? given : asWhole(given);
    const trouble = troubleBetween(parameter, value);
    if (trouble !== null) return wrong(`“${name}” (${parameter.title}) ${trouble}.`);
    if (value !== parameter.usual) unusual[name] = value;
  }
  return ok(unusual);
}

/** Why a parameter cannot be set to this; null: it can. */
function troubleBetween(parameter: Parameter, value: number | string): string | null {
  const isText = typeof value === 'string';
  if (parameter.unit === 'text') {
    return isText
      ? troubleWith(value, parameter.most)
      : `should be a text, not the number ${value}`;
  }
  const { least, most, unit, choices } = parameter;
  if (!isText && value >= least && value <= most && Number.isInteger(value)) return null;
  const given = isText ? `the text ${quoted(value)}` : value;
  const right = choices
    ? `one of ${listed(choiceWords(parameter))}`
    : `a whole number from ${least} to ${most} ${unit}`;
  return `should be ${right}, not ${given}`;
}

function unknownParameter(name: string, lesson: LessonCard): string {
  const names = lesson.parameters.map((known) => known.name);
  const near = nearest(name, names);
  const hint = near === null ? `its parameters are ${listed(names)}` : `did you mean ${near}?`;
  return `${lesson.id} has no parameter ${quoted(name)}; ${hint}${near === null ? '.' : ''}`;
}
