/** Stored model checking results, in the format of each lesson's `searched.json`. */

/** The result for one variant's minimal model, as `lightcone explore` computes it. */
export interface StoredSearch {
  readonly states: number;
  /** Present if the search was depth-bounded. Every run of at most this many steps was checked. */
  readonly depth?: number;
  /** True if states that differ only in node names counted as one. */
  readonly isSymmetric?: true;
  /** True if a state machine read a clock or a random value. */
  readonly hasReadings?: true;
  /** For claims that are expected to hold: the reason why this search is not evidence for them. */
  readonly doubts?: { readonly [claim: string]: Doubt };
  /** Claims whose premise occurs neither in these states nor in the lesson's sampled runs. */
  readonly idle?: readonly string[];
}

/**
 * The reason why a search is not evidence for a claim.
 * `never fails`: other variants are expected to violate the claim, but no search found a violation.
 * `never tested`: the premise occurs in sampled runs, but not in the searched states.
 */
export type Doubt = 'violated' | 'not judged' | 'never fails' | 'never tested';

export type SearchesByVariant = { readonly [variant: string]: StoredSearch };

export type SearchesByLesson = { readonly [lesson: string]: SearchesByVariant };
