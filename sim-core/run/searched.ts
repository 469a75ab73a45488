/** Stored results of model checking, as each lesson's `searched.json` has them. */

/** Of the smallest configuration of one variant, searched as `lightcone explore` does. */
export interface Searched {
  readonly states: number;
  /** Where these were not all: every run of at most so many steps was judged. */
  readonly depth?: number;
  /** Whether states that differ only in the names of nodes counted as one. */
  readonly isSymmetric?: true;
  /** Whether a chart has read a clock or luck. */
  readonly hasReadings?: true;
  /** By claim that the variant is to hold: why it does not stand on this search. */
  readonly doubts?: { readonly [claim: string]: Doubt };
  /** Claims whose premise is met neither here nor with the lesson's seeds: those say no more. */
  readonly idle?: readonly string[];
}

/**
 * *never fails*: other variants are to violate it, and no search of one has found that. *never
 * tested*: its premise is met with seeds, and in no run through these states.
 */
export type Doubt = 'violated' | 'not judged' | 'never fails' | 'never tested';

export type SearchedVariants = { readonly [variant: string]: Searched };

export type SearchedLessons = { readonly [lesson: string]: SearchedVariants };
