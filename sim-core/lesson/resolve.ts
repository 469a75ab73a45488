/**
 * Spec resolution. Fills in a lesson's defaults, and rejects unknown names and invalid values with
 * an error message that suggests a correction.
 */
import { coerceInteger } from '../base/text/fields.ts';
import { suggest } from '../base/text/nearest.ts';
import { formatList } from '../base/text/format.ts';
import { ok, err, type Result } from '../base/result.ts';
import { describeChoices, type LessonCard, type Parameter } from './lesson.ts';
import { isModelId } from '../spec/model-id.ts';
import { PROTOCOL_ID } from '../spec/protocol-link.ts';
import { pickEnd, type RunSpec, type Settings, type PartialSpec } from '../spec/spec.ts';
import { validateText } from '../spec/typed-text.ts';
import { quoted } from '../base/text/quoted.ts';

export function findLesson<L extends { readonly id: string }>(
  id: string,
  lessons: readonly L[],
): Result<L> {
  const found = lessons.find((lesson) => lesson.id === id);
  if (found) return ok(found);
  const ids = lessons.map((lesson) => lesson.id);
  const family = ids.filter((one) => one.startsWith(`${id}/`));
  const hint = suggest(id, family.length > 0 ? family : ids);
  return err(`Unknown lesson ${quoted(id)}. ${hint} Run “lightcone list” to see all.`);
}

/**
 * Omits parameters that have their default value, so that each run has exactly one spec. A run of a
 * protocol's model keeps them, because its own defaults are the `explore` values.
 */
export function resolveSpec(spec: PartialSpec, lesson: LessonCard): Result<RunSpec> {
  if (spec.code !== undefined && lesson.id !== PROTOCOL_ID) {
    return err(`A run of the lesson ${lesson.id} cannot have “code”.`);
  }
  const variants = lesson.variants.map(({ id }) => id);
  const variant = spec.variant ?? variants[0] ?? '';
  if (!variants.includes(variant)) {
    return err(`${lesson.id} has no variant ${quoted(variant)}. ${suggest(variant, variants)}`);
  }
  const isInModel = spec.interventions.some((one) => one.do === 'steps' && one.smallest);
  const parameters = resolveParameters(spec.parameters, lesson, isInModel && !isModelId(lesson.id));
  if (!parameters.ok) return parameters;
  return ok({
    scenario: lesson.id,
    ...(lesson.code !== undefined && { code: lesson.code }),
    variant,
    parameters: parameters.value,
    seed: spec.seed ?? lesson.seed,
    interventions: spec.interventions,
    ...pickEnd(spec),
  });
}

/** Returns "a, b and c", or "none". */
export function formatListOrNone(names: readonly string[]): string {
  return names.length === 0 ? 'none' : formatList(names);
}

function resolveParameters(
  parameters: Settings,
  lesson: LessonCard,
  keepsDefaults: boolean,
): Result<Settings> {
  const overrides: Record<string, number | string> = {};
  for (const [name, given] of Object.entries(parameters)) {
    const parameter = lesson.parameters.find((known) => known.name === name);
    if (!parameter) return err(describeUnknownParameter(name, lesson));
    // Only the lesson knows whether "80" in a file is a number or text.
    const value = parameter.unit === 'text' ? given : coerceInteger(given);
    const error = validateValue(parameter, value);
    if (error !== null) return err(`“${name}” (${parameter.title}) ${error}.`);
    if (keepsDefaults || value !== parameter.usual) overrides[name] = value;
  }
  return ok(overrides);
}

/** Returns the reason why a value is invalid for a parameter, or null if it is valid. */
function validateValue(parameter: Parameter, value: number | string): string | null {
  const isText = typeof value === 'string';
  if (parameter.unit === 'text') {
    return isText ? validateText(value, parameter.most) : `should be text, not the number ${value}`;
  }
  const { least, most, unit, choices } = parameter;
  if (!isText && value >= least && value <= most && Number.isInteger(value)) return null;
  const given = isText ? `the text ${quoted(value)}` : value;
  const expected = choices
    ? `one of ${formatListOrNone(describeChoices(parameter))}`
    : `a whole number from ${least} to ${most} ${unit}`.trimEnd();
  return `should be ${expected}, not ${given}`;
}

function describeUnknownParameter(name: string, lesson: LessonCard): string {
  const names = lesson.parameters.map((known) => known.name);
  const isProtocol = lesson.id === PROTOCOL_ID;
  const none = isProtocol
    ? "It has no parameters. Declare one with sim.parameter('name', 2, { min: 1, max: 5 })."
    : 'This lesson has no parameters.';
  const subject = isProtocol ? 'The protocol' : lesson.id;
  return `${subject} has no parameter ${quoted(name)}. ${suggest(name, names) || none}`;
}
