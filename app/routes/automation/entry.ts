/** Catalogue entries of the automation API. They expose only the stable fields of a lesson. */
import type { ClaimInfo } from '../../../sim-core/checkers/claim.ts';
import {
  toLessonSubject,
  toParameterCard,
  type LessonSubject,
} from '../../../sim-core/lesson/lesson.ts';
import type { LessonCard, ParameterCard, Variant } from '../../../sim-core/lesson/lesson.ts';

export interface CatalogueEntry
  extends LessonSubject, Pick<LessonCard, 'id' | 'title' | 'theme' | 'source' | 'seed'> {
  /** The first variant is the default. */
  readonly variants: readonly Pick<Variant, 'id' | 'title'>[];
  readonly parameters: readonly ParameterCard[];
  readonly claims: readonly Pick<ClaimInfo, 'name' | 'kind' | 'sentence'>[];
}

export function toCatalogueEntry(lesson: LessonCard): CatalogueEntry {
  const { id, title, theme, seed, source } = lesson;
  return {
    id,
    title,
    ...toLessonSubject(lesson),
    theme,
    source: { document: source.document, where: source.where },
    seed,
    variants: lesson.variants.map((variant) => ({ id: variant.id, title: variant.title })),
    parameters: lesson.parameters.map(toParameterCard),
    claims: lesson.claims.map(({ name, kind, sentence }) => ({ name, kind, sentence })),
  };
}
