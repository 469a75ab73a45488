/** What a program may know of a lesson before it makes a run: what the page promises to scripts. */
import type { Claim } from '../sim-core/checkers/claim.ts';
import { parameterCard } from '../sim-core/run/lesson.ts';
import type { LessonCard, ParameterCard, Variant } from '../sim-core/run/lesson.ts';
import { loadLessons } from './load.ts';

export interface Lesson extends Pick<LessonCard, 'id' | 'title' | 'theme' | 'source' | 'seed'> {
  /** The first is the one that `run` takes if none is named. */
  readonly variants: readonly Pick<Variant, 'id' | 'title'>[];
  /** Numbers from `least` to `most`, some with names as `choices`; texts of up to `most` signs. */
  readonly parameters: readonly ParameterCard[];
  readonly claims: readonly Pick<Claim, 'name' | 'kind' | 'sentence'>[];
}

export async function listLessons(): Promise<readonly Lesson[]> {
  const lessons = await loadLessons();
  return lessons.map(({ id, title, theme, source, seed, variants, parameters, claims }) => ({
    id,
    title,
    theme,
    source,
    seed,
    variants: variants.map((variant) => ({ id: variant.id, title: variant.title })),
    parameters: parameters.map(parameterCard),
    claims: claims.map(({ name, kind, sentence }) => ({ name, kind, sentence })),
  }));
}
