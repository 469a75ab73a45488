/**
 * Family validation. Reports each mistake in a manifest or lesson with its file and the offending
 * name.
 */
import { suggest } from '../base/text/nearest.ts';
import type { StateTableSpec } from '../trace/guide.ts';
import type { Family } from '../lesson/family.ts';
import type { Goal, Lesson, OutcomeTable, Parameter, Variant } from '../lesson/lesson.ts';

import { buildCluster } from './run.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { MAX_TEXT_LENGTH, validateText } from '../spec/typed-text.ts';
import { getLessonFolder } from '../lesson/folder.ts';

/** @param others previously loaded families; lesson ids must be unique across all of them */
export function validateFamily(
  family: Family,
  scenarios: readonly Scenario[],
  others: readonly Family[] = [],
): readonly string[] {
  const manifest = `scenarios/${family.id}/family.ts`;
  const taken = others.flatMap(({ lessons }) => lessons.map(({ id }) => id));
  const inManifest = family.lessons.flatMap(({ id }, index) => {
    const before = [...taken, ...family.lessons.slice(0, index).map((lesson) => lesson.id)];
    return [
      ...(before.includes(id) ? [`duplicate lesson “${id}”`] : []),
      ...(id.startsWith(`${family.id}/`) ? [] : [`“${id}” does not begin with “${family.id}/”`]),
      ...(scenarios.some(({ lesson }) => lesson.id === id)
        ? []
        : [`lesson “${id}” has no scenario in scenarios/${family.id}/scenarios.ts`]),
    ];
  });
  const unlisted = scenarios
    .filter(({ lesson }) => !family.lessons.some(({ id }) => id === lesson.id))
    .map(({ lesson }) => `lesson “${lesson.id}” has a scenario but is not listed`);
  const mistakes = [
    ...[...inManifest, ...unlisted].map((mistake) => `${manifest}: ${mistake}.`),
    ...family.lessons.flatMap((lesson) => validateLesson(lesson, family)),
  ];
  // The guide can be checked only after building the lessons, which requires that they are valid.
  if (mistakes.length > 0) return mistakes;
  return validateGuide(family, scenarios).map((mistake) => `${manifest}: ${mistake}`);
}

/**
 * Checks that every table in the guide names an existing part. Otherwise the table would silently
 * be missing. This builds every variant, so invalid protocol options throw here.
 */
function validateGuide({ guide }: Family, scenarios: readonly Scenario[]): readonly string[] {
  const tables = (guide.keeps ?? []).flatMap(getTableParts);
  const clusters = scenarios.flatMap((scenario) => {
    const { variants } = scenario.lesson;
    return variants.map(({ id }) => buildCluster(scenario, { variant: id, parameters: {} }));
  });
  const parts = clusters.flatMap(({ nodes }) => nodes.flatMap((node) => node.parts));
  const names = [...new Set(parts.map(({ name }) => name))];
  return reportUnknown(tables, names, 'a table in the guide names the unknown part');
}

function getTableParts(tables: StateTableSpec): readonly string[] {
  if (tables.shape === 'ring') return [tables.master, tables.member];
  if (tables.shape === 'states')
    return [tables.works.part, ...tables.slots.map(({ part }) => part)];
  return tables.shape === 'sockets' ? [] : [tables.part];
}

function validateLesson(lesson: Lesson, { documents }: Family): readonly string[] {
  const { id, variants, goal, source } = lesson;
  const known = documents.some((document) => source.document.startsWith(document));
  const mistakes = [
    ...variants.flatMap((variant) => validateVariant(variant, lesson)),
    ...(goal ? validateGoal(goal, lesson) : []),
    ...lesson.parameters.flatMap(validateTextParameter),
    ...lesson.parameters.flatMap(validateChoices),
    ...(lesson.outcomes ? validateOutcomeTable(lesson.outcomes, lesson) : []),
    ...(known ? [] : [`the source “${source.document}” is not one of the family’s documents`]),
  ];
  return mistakes.map((mistake) => `${getLessonFolder(id)}/lesson.ts: ${mistake}`);
}

function validateVariant({ id, expect, story }: Variant, lesson: Lesson): readonly string[] {
  const storyClaims = story.flatMap(({ when }) => ('violated' in when ? [when.violated] : []));
  return [
    ...reportUnknown(
      Object.keys(expect),
      getClaimNames(lesson),
      `variant “${id}” expects the unknown claim`,
    ),
    ...reportUnknown(
      storyClaims,
      Object.keys(expect),
      `the story of “${id}” names the unknown claim`,
    ),
  ];
}

function validateTextParameter(parameter: Parameter): readonly string[] {
  if (parameter.unit !== 'text') return [];
  const { name, most, usual } = parameter;
  const lengthError =
    most > MAX_TEXT_LENGTH ? `can have at most ${MAX_TEXT_LENGTH} characters` : null;
  const error = lengthError ?? validateText(usual, most);
  return error === null ? [] : [`the text parameter “${name}” ${error}`];
}

function validateChoices(parameter: Parameter): readonly string[] {
  if (parameter.unit === 'text') return [];
  const { name, unit, least, most, choices } = parameter;
  if (!choices) return unit === 'choice' ? [`“${name}” has no choices`] : [];
  const named = new Set(choices).size;
  const numbers = most - least + 1;
  return [
    ...(unit === 'choice' ? [] : [`“${name}” has choices, but its unit is not “choice”`]),
    ...(named === numbers && choices.length === numbers
      ? []
      : [`“${name}” has ${numbers} values, but its choices have ${named} distinct names`]),
  ];
}

function validateOutcomeTable(
  { parameter, claim }: OutcomeTable,
  { parameters, variants }: Lesson,
): readonly string[] {
  const choices = parameters.filter(({ unit }) => unit === 'choice').map(({ name }) => name);
  return [
    ...reportUnknown([parameter], choices, 'the outcome table names the unknown choice parameter'),
    ...variants.flatMap(({ id, expect }) => {
      return reportUnknown(
        [claim],
        Object.keys(expect),
        `variant “${id}” has no expectation for the outcome table’s claim`,
      );
    }),
  ];
}

function validateGoal({ variant, keeps = [] }: Goal, lesson: Lesson): readonly string[] {
  const variants = lesson.variants.map(({ id }) => id);
  return [
    ...reportUnknown([variant], variants, 'the goal names the unknown variant'),
    ...reportUnknown(keeps, getClaimNames(lesson), 'the goal keeps the unknown claim'),
  ];
}

function getClaimNames({ claims }: Lesson): readonly string[] {
  return claims.map(({ name }) => name);
}

function reportUnknown(
  names: readonly string[],
  known: readonly string[],
  prefix: string,
): string[] {
  return names
    .filter((name) => !known.includes(name))
    .map((name) => `${prefix} “${name}”. ${suggest(name, known)}`.trimEnd());
}
