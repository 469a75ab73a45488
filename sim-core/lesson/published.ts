/** State counts that other model checkers have published for a model. */
import type { Parameters, Scenario } from './scenario.ts';

export interface StateCount {
  /** Number of distinct states, without symmetry reduction. */
  readonly states: number;
  /** The checker and the source of the count. */
  readonly by: string;
}

/** The count for a model's first variant at its default size, and the counts for other sizes. */
export interface PublishedCounts extends StateCount {
  /**
   * Number of steps to the farthest state. TLC reports one more, because it counts the initial
   * state. Omitted if it is not published, or if the port's steps do not match the original's one
   * for one.
   */
  readonly depth?: number;
  readonly larger?: readonly (StateCount & { readonly size: number })[];
}

/** A published count, with the configuration that a search needs to reach it. */
export interface PublishedSearch extends StateCount {
  readonly variant: string;
  /** Null for the model's default size. */
  readonly size: number | null;
}

/** Returns the count for these parameters' size or, if there is none, for the default size. */
export function findPublished(
  { published, lesson }: Scenario,
  { size }: Parameters,
): PublishedSearch | null {
  if (!published) return null;
  const larger = published.larger?.find((one) => one.size === size);
  const { states, by } = larger ?? published;
  return { states, by, variant: lesson.variants[0]?.id ?? '', size: larger?.size ?? null };
}
