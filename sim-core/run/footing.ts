/**
 * Coverage of a safety claim: exhaustive, depth-bounded or sampled. The three must never be
 * confused.
 */
import { grouped } from '../base/numbers-in-words.ts';
import { budgetWords, type Budgets } from './budgets.ts';

export type Footing =
  /** Exhaustive: every reachable state of the minimal model was checked, within the budgets. */
  | ({ readonly on: 'all states' } & States)
  /** Depth-bounded: longer runs were not checked. */
  | ({ readonly on: 'depth'; readonly depth: number } & States)
  /**
   * Sampled: a violation may still be possible. `why` explains why the claim was not model-checked.
   */
  | { readonly on: 'seeds'; readonly seeds: number; readonly why: string };

interface States {
  readonly states: number;
  readonly budgets: Budgets;
  /** Further assumptions of the model, as sentences. */
  readonly besides?: readonly string[];
  /** The result was stored by an earlier search, and the code may have changed since. */
  readonly onRecord?: true;
  /** The claim's premise never occurred, so the search proves nothing about it. */
  readonly exercised?: false;
}

/** Returns "in all 4,172 states", "up to depth 15" or "in 10,000 seeds". */
export function footingWords(footing: Footing): string {
  if (footing.on === 'all states') return `in all ${grouped(footing.states)} states`;
  if (footing.on === 'depth') return `up to depth ${grouped(footing.depth)}`;
  return `in ${grouped(footing.seeds)} seeds`;
}

export function isVacuous(footing: Footing): boolean {
  return footing.on !== 'seeds' && footing.exercised === false;
}

/** Describes the limits of the coverage, in full sentences. */
export function footingLimits(footing: Footing): string {
  if (footing.on === 'seeds') return footing.why;
  const budgets = [`Budgets: ${budgetWords(footing.budgets)}.`, ...(footing.besides ?? [])].join(
    ' ',
  );
  if (footing.on === 'all states') return budgets;
  return `${budgets} Checked ${grouped(footing.states)} states. Longer runs were not checked.`;
}
