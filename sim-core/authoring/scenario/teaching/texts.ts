/** Adds what `sim.lesson`, `sim.question` and `sim.step` declare to a protocol's lesson data. */
import { assert } from '../../../base/assert.ts';
import { getItem } from '../../../base/checked.ts';
import type { Beat, Fix, Lesson, Variant } from '../../../lesson/lesson.ts';
import type { Declaration } from '../../program/declaration.ts';
import { UsageError } from '../../program/errors.ts';
import type { LessonDeclaration, StepDeclaration } from '../../program/lesson.ts';
import type { BuiltVariant } from '../cluster/lesson.ts';
import { checkNames, findVariant, toClaimId } from './names.ts';

/** Returns the ids of the variants that ask the question. The lesson opens on the first. */
export function listAsked(built: readonly BuiltVariant[]): string[] {
  const asking = built.filter(({ declaration }) => declaration.question);
  const question = asking[0]?.declaration.question;
  if (!question) return [];
  if (!question.variants) {
    const first = asking.find(({ variant }) => variant.breaks.length > 0) ?? asking[0];
    return first ? [first.variant.id] : [];
  }
  return question.variants.map((name) => {
    const id = findVariant(built, name, question.line);
    if (asking.some(({ variant }) => variant.id === id)) return id;
    throw new UsageError(`The variant “${name}” does not call sim.question.`, question.line);
  });
}

export function findDeclaredLesson(built: readonly BuiltVariant[]): LessonDeclaration | undefined {
  return built.find(({ declaration }) => declaration.lesson)?.declaration.lesson;
}

/** Throws a `UsageError` for an unknown name. The data of any other protocol stays as it is. */
export function addTexts(lesson: Lesson, built: readonly BuiltVariant[]): Lesson {
  const declared = findDeclaredLesson(built);
  const asked = listAsked(built);
  const hasSteps = built.some(({ declaration }) => declaration.steps);
  if (!declared && asked.length === 0 && !hasSteps) return lesson;
  checkNames(built);
  const { line = 0, variants: texts = [], fix: _, ...prose } = declared ?? {};
  const described = texts.map(({ name, ...text }) => ({
    ...text,
    id: findVariant(built, name, line),
  }));
  // A lesson without a question also opens on its bug.
  const buggy = built.filter(({ variant }) => declared && variant.breaks.length > 0);
  const opening = [...asked, ...buggy.map(({ variant }) => variant.id)].slice(0, 1);
  const fix = toFix(built, declared, opening, described);
  const order = [...opening, ...[...described, ...lesson.variants].map(({ id }) => id)];
  const variants = [...new Set(order)].map((id): Variant => {
    const variant = lesson.variants.find((one) => one.id === id);
    const own = built.find((one) => one.variant.id === id);
    assert(variant !== undefined && own !== undefined, 'each variant is built');
    const isBuggy = own.variant.breaks.length > 0;
    const kind = isBuggy ? 'buggy' : id === fix?.variant ? 'fixed' : undefined;
    const text = described.find((one) => one.id === id);
    return { ...variant, ...(kind && { kind }), ...text, story: listBeats(own) };
  });
  const question = built.find((one) => one.variant.id === asked[0])?.declaration.question;
  return {
    ...lesson,
    ...prose,
    ...(question && { hasQuestion: true, choices: question.outcomes.map(({ text }) => text) }),
    ...(fix && { fix }),
    defaultVariant: getItem(built, 0).variant.id,
    variants,
  };
}

function toFix(
  built: readonly BuiltVariant[],
  declared: LessonDeclaration | undefined,
  [asked]: readonly string[],
  described: readonly Pick<Variant, 'id' | 'rule'>[],
): Fix | undefined {
  const main = built[0]?.variant;
  const isDefault = asked !== undefined && main?.id !== asked && main?.breaks.length === 0;
  const given = declared?.fix ?? (isDefault ? { variant: main.title } : undefined);
  if (!given) return undefined;
  if (given.variant === undefined) return { ...given, text: given.text ?? '' };
  const variant = findVariant(built, given.variant, declared?.line ?? 0);
  const rule = described.find(({ id }) => id === variant)?.rule;
  return { ...given, variant, text: given.text ?? rule ?? 'This variant does not have the bug.' };
}

function listBeats({ declaration, claims }: BuiltVariant): Beat[] {
  return (declaration.steps ?? [])
    .map((step) => toBeat(declaration, step))
    .filter(
      ({ when }) => !('violated' in when) || claims.some((one) => one.name === when.violated),
    );
}

export function toBeat(declaration: Declaration, { line: _, ...step }: StepDeclaration): Beat {
  if (!('violated' in step.when)) return step;
  return { ...step, when: { violated: toClaimId(declaration, step.when.violated) } };
}
