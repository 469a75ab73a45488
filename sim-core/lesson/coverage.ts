/**
 * Coverage of a safety claim: exhaustive, depth-bounded or sampled. The three must never be
 * confused.
 */
import type { Budgets } from './budgets.ts';

/** Default number of seeds for `lightcone check`. */
export const DEFAULT_CHECK_SEEDS = 200;
/** Default state limit of its search of a user's protocol. */
export const DEFAULT_CHECK_STATES = 100_000;

/** The number of seeds in which `check` looks for what a protocol never exercises. */
export const MAX_USAGE_SEEDS = 200;

export type Coverage =
  /** Exhaustive: every reachable state of the minimal model was checked, within the budgets. */
  | ({ readonly on: 'all states' } & SearchExtent)
  /** Depth-bounded: longer runs were not checked. */
  | ({ readonly on: 'depth'; readonly depth: number } & SearchExtent)
  /**
   * Sampled: a violation may still be possible. `why` explains why the claim was not model-checked.
   */
  | { readonly on: 'seeds'; readonly seeds: number; readonly why: string };

/** `declared` is the lesson's own reason. */
export const OMISSION_CODES = ['needs-time', 'no-model', 'not-in-model', 'declared'] as const;

/** The reason why a claim is not model-checked. */
export interface Omission {
  readonly code: (typeof OMISSION_CODES)[number];
  readonly sentence: string;
}

interface SearchExtent {
  readonly states: number;
  readonly budgets: Budgets;
  /** Further assumptions of the model, as sentences. */
  readonly besides?: readonly string[];
  /** The result was stored by an earlier search, and the code may have changed since. */
  readonly onRecord?: true;
  /** The claim's premise never occurred, so the search proves nothing about it. */
  readonly exercised?: false;
}

export function isVacuous(coverage: Coverage): boolean {
  return coverage.on !== 'seeds' && coverage.exercised === false;
}
