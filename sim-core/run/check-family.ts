/**
 * Family validation. Reports each mistake in a manifest or lesson with its file and the offending
 * name.
 */
import { suggest } from '../base/nearest.ts';
import type { Kept } from '../trace/guide.ts';
import type { Family } from './family.ts';
import type { Goal, Lesson, OutcomeTable, Parameter, Variant } from './lesson.ts';

import { builtOf } from './run.ts';
import type { Scenario } from './scenario.ts';
import { LONGEST_TEXT, troubleWith } from './typed-text.ts';

/** @param others previously loaded families; lesson ids must be unique across all of them */
export function mistakesIn(
  family: Family,
  scenarios: readonly Scenario[],
  others: readonly Family[] = [],
): readonly string[] {
  const manifest = `scenarios/${family.id}/family.ts`;
  const taken = others.flatMap(({ lessons }) => lessons.map(({ id }) => id));
  const inManifest = family.lessons.flatMap(({ id }, place) => {
    const before = [...taken, ...family.lessons.slice(0, place).map((lesson) => lesson.id)];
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
    ...family.lessons.flatMap((lesson) => mistakesInLesson(lesson, family)),
  ];
  // The guide can be checked only after building the lessons, which requires that they are valid.
  if (mistakes.length > 0) return mistakes;
  return mistakesInGuide(family, scenarios).map((mistake) => `${manifest}: ${mistake}`);
}

/**
 * Checks that every table in the guide names an existing part. Otherwise the table would silently
 * be missing. This builds every variant, so invalid protocol options throw here.
 */
function mistakesInGuide({ guide }: Family, scenarios: readonly Scenario[]): readonly string[] {
  const kept = (guide.keeps ?? []).flatMap(partsOf);
  const built = scenarios.flatMap((scenario) => {
    const { variants } = scenario.lesson;
    return variants.map(({ id }) => builtOf(scenario, { variant: id, parameters: {} }));
  });
  const parts = built.flatMap(({ nodes }) => nodes.flatMap((node) => node.parts));
  const names = [...new Set(parts.map(({ name }) => name))];
  return strange(kept, names, 'a table in the guide names the unknown part');
}

function partsOf(kept: Kept): readonly string[] {
  if (kept.shape === 'ring') return [kept.master, kept.member];
  if (kept.shape === 'states') return [kept.works.part, ...kept.slots.map(({ part }) => part)];
  return kept.shape === 'sockets' ? [] : [kept.part];
}

function mistakesInLesson(lesson: Lesson, { documents }: Family): readonly string[] {
  const { id, variants, goal, source } = lesson;
  const known = documents.some((document) => source.document.startsWith(document));
  const mistakes = [
    ...variants.flatMap((variant) => mistakesInVariant(variant, lesson)),
    ...(goal ? mistakesInGoal(goal, lesson) : []),
    ...lesson.parameters.flatMap(mistakesInText),
    ...lesson.parameters.flatMap(mistakesInChoices),
    ...(lesson.outcomes ? mistakesInTable(lesson.outcomes, lesson) : []),
    ...(known ? [] : [`the source “${source.document}” is not one of the family’s documents`]),
  ];
  return mistakes.map((mistake) => `scenarios/${id}/lesson.ts: ${mistake}`);
}

function mistakesInVariant({ id, expect, story }: Variant, lesson: Lesson): readonly string[] {
  const told = story.flatMap(({ when }) => ('violated' in when ? [when.violated] : []));
  return [
    ...strange(Object.keys(expect), claimsOf(lesson), `variant “${id}” expects the unknown claim`),
    ...strange(told, Object.keys(expect), `the story of “${id}” names the unknown claim`),
  ];
}

function mistakesInText(parameter: Parameter): readonly string[] {
  if (parameter.unit !== 'text') return [];
  const { name, most, usual } = parameter;
  const trouble = most > LONGEST_TEXT ? `can have at most ${LONGEST_TEXT} characters` : null;
  const wrong = trouble ?? troubleWith(usual, most);
  return wrong === null ? [] : [`the text parameter “${name}” ${wrong}`];
}

function mistakesInChoices(parameter: Parameter): readonly string[] {
  if (parameter.unit === 'text') return [];
  const { name, unit, least, most, choices } = parameter;
  if (!choices) return unit === 'choice' ? [`“${name}” has no choices`] : [];
  const [named, numbers] = [new Set(choices).size, most - least + 1];
  return [
    ...(unit === 'choice' ? [] : [`“${name}” has choices, but its unit is not “choice”`]),
    ...(named === numbers && choices.length === numbers
      ? []
      : [`“${name}” has ${numbers} values, but its choices have ${named} distinct names`]),
  ];
}

function mistakesInTable(
  { parameter, claim }: OutcomeTable,
  { parameters, variants }: Lesson,
): readonly string[] {
  const choices = parameters.filter(({ unit }) => unit === 'choice').map(({ name }) => name);
  return [
    ...strange([parameter], choices, 'the outcome table names the unknown choice parameter'),
    ...variants.flatMap(({ id, expect }) => {
      return strange(
        [claim],
        Object.keys(expect),
        `variant “${id}” has no expectation for the outcome table’s claim`,
      );
    }),
  ];
}

function mistakesInGoal({ variant, keeps = [] }: Goal, lesson: Lesson): readonly string[] {
  const variants = lesson.variants.map(({ id }) => id);
  return [
    ...strange([variant], variants, 'the goal names the unknown variant'),
    ...strange(keeps, claimsOf(lesson), 'the goal keeps the unknown claim'),
  ];
}

function claimsOf({ claims }: Lesson): readonly string[] {
  return claims.map(({ name }) => name);
}

function strange(names: readonly string[], known: readonly string[], what: string): string[] {
  return names
    .filter((name) => !known.includes(name))
    .map((name) => `${what} “${name}”. ${suggest(name, known)}`.trimEnd());
}
