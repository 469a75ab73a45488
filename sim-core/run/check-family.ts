/**
 * Whether a family says what is there: a sentence for each mistake in a manifest or a lesson, with
 * the file that it is in and the word that is wrong.
 */
import { nearest } from '../base/nearest.ts';
import type { Kept } from '../trace/guide.ts';
import type { Family } from './family.ts';
import type { Goal, Lesson, OutcomeTable, Parameter, Variant } from './lesson.ts';
import { listed } from './resolve.ts';
import { builtOf } from './run.ts';
import type { Scenario } from './scenario.ts';
import { LONGEST_TEXT, troubleWith } from './typed-text.ts';

/** @param others families that came before it: no two may share a lesson's name */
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
      ...(before.includes(id) ? [`there are two lessons “${id}”`] : []),
      ...(id.startsWith(`${family.id}/`) ? [] : [`“${id}” does not begin with “${family.id}/”`]),
      ...(scenarios.some(({ lesson }) => lesson.id === id)
        ? []
        : [`its lesson “${id}” has no scenario in scenarios/${family.id}/scenarios.ts`]),
    ];
  });
  const unlisted = scenarios
    .filter(({ lesson }) => !family.lessons.some(({ id }) => id === lesson.id))
    .map(({ lesson }) => `it does not name the lesson “${lesson.id}”, which has a scenario`);
  const mistakes = [
    ...[...inManifest, ...unlisted].map((mistake) => `${manifest}: ${mistake}.`),
    ...family.lessons.flatMap((lesson) => mistakesInLesson(lesson, family)),
  ];
  // Only lessons without a mistake can be built, and only then is it known which parts there are.
  if (mistakes.length > 0) return mistakes;
  return mistakesInGuide(family, scenarios).map((mistake) => `${manifest}: ${mistake}`);
}

/**
 * A table of a part that no node has would just not be there. Every variant is built for that: what
 * a protocol cannot be asked for throws.
 */
function mistakesInGuide({ guide }: Family, scenarios: readonly Scenario[]): readonly string[] {
  const kept = (guide.keeps ?? []).flatMap(partsOf);
  const built = scenarios.flatMap((scenario) => {
    const { variants } = scenario.lesson;
    return variants.map(({ id }) => builtOf(scenario, { variant: id, parameters: {} }));
  });
  const parts = built.flatMap(({ nodes }) => nodes.flatMap((node) => node.parts));
  const names = [...new Set(parts.map(({ name }) => name))];
  return strange(kept, names, 'its guide has a table of a part');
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
    ...(known ? [] : [`its source “${source.document}” is no document of the family`]),
  ];
  return mistakes.map((mistake) => `scenarios/${id}/lesson.ts: ${mistake}`);
}

function mistakesInVariant({ id, expect, story }: Variant, lesson: Lesson): readonly string[] {
  const told = story.flatMap(({ when }) => ('violated' in when ? [when.violated] : []));
  return [
    ...strange(Object.keys(expect), claimsOf(lesson), `variant “${id}” expects a claim`),
    ...strange(told, Object.keys(expect), `the story of “${id}” tells of a claim`),
  ];
}

function mistakesInText(parameter: Parameter): readonly string[] {
  if (parameter.unit !== 'text') return [];
  const { name, most, usual } = parameter;
  const trouble = most > LONGEST_TEXT ? `can have at most ${LONGEST_TEXT} characters` : null;
  const wrong = trouble ?? troubleWith(usual, most);
  return wrong === null ? [] : [`the text “${name}” ${wrong}`];
}

function mistakesInChoices(parameter: Parameter): readonly string[] {
  if (parameter.unit === 'text') return [];
  const { name, unit, least, most, choices } = parameter;
  if (!choices) return unit === 'choice' ? [`“${name}” has no choices`] : [];
  const [named, numbers] = [new Set(choices).size, most - least + 1];
  return [
    ...(unit === 'choice' ? [] : [`“${name}” has choices, and is no “choice”`]),
    ...(named === numbers && choices.length === numbers
      ? []
      : [`“${name}” is one of ${numbers} numbers, and its choices have ${named} names`]),
  ];
}

function mistakesInTable(
  { parameter, claim }: OutcomeTable,
  { parameters, variants }: Lesson,
): readonly string[] {
  const choices = parameters.filter(({ unit }) => unit === 'choice').map(({ name }) => name);
  return [
    ...strange([parameter], choices, 'its table has a row for each choice of'),
    ...variants.flatMap(({ id, expect }) => {
      return strange([claim], Object.keys(expect), `its table asks of “${id}” a claim`);
    }),
  ];
}

function mistakesInGoal({ variant, keeps = [] }: Goal, lesson: Lesson): readonly string[] {
  const variants = lesson.variants.map(({ id }) => id);
  return [
    ...strange([variant], variants, 'the goal is about a variant'),
    ...strange(keeps, claimsOf(lesson), 'the goal keeps a claim'),
  ];
}

function claimsOf({ claims }: Lesson): readonly string[] {
  return claims.map(({ name }) => name);
}

function strange(names: readonly string[], known: readonly string[], what: string): string[] {
  return names
    .filter((name) => !known.includes(name))
    .map((name) => `${what} “${name}”; ${hint(name, known)}`);
}

function hint(name: string, known: readonly string[]): string {
  const near = nearest(name, known);
  return near === null ? `there are ${listed(known)}` : `did you mean “${near}”?`;
}
