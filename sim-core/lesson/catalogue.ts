/** Catalogue entries, which the library and `window.lightcone` return. Their fields are stable. */
import type { ClaimInfo } from '../checkers/claims/claim.ts';
import { toLessonSubject, toParameterCard, type LessonSubject } from './lesson.ts';
import type { LessonCard, ParameterCard, Variant } from './lesson.ts';

export interface CatalogueEntry
  extends LessonSubject, Pick<LessonCard, 'id' | 'title' | 'theme' | 'source' | 'seed'> {
  /** The first variant is the default. */
  readonly variants: readonly Pick<Variant, 'id' | 'title'>[];
  /**
   * Each is a number from `least` to `most`, whose values `choices` may name, or a text of up to
   * `most` characters.
   */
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
    source,
    seed,
    variants: lesson.variants.map((variant) => ({ id: variant.id, title: variant.title })),
    parameters: lesson.parameters.map(toParameterCard),
    claims: lesson.claims.map(({ name, kind, sentence }) => ({ name, kind, sentence })),
  };
}
