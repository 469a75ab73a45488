/** What a *never* stands on. There are three answers, and none is to be taken for another. */
import { grouped } from '../base/numbers-in-words.ts';
import { budgetWords, type Budgets } from './budgets.ts';

export type Footing =
  /** Nothing else can happen in the smallest configuration, within these budgets. */
  | ({ readonly on: 'all states' } & States)
  /** Longer runs were not looked at. */
  | ({ readonly on: 'depth'; readonly depth: number } & States)
  /** It may still be possible. `why` is a sentence: what stands in the way of more. */
  | { readonly on: 'seeds'; readonly seeds: number; readonly why: string };

interface States {
  readonly states: number;
  readonly budgets: Budgets;
  /** What else the configuration takes for granted, as sentences. */
  readonly besides?: readonly string[];
  /** The result was stored by an earlier search, and the code may have changed since. */
  readonly onRecord?: true;
  /** The claim's premise never occurred, so the search proves nothing about it. */
  readonly exercised?: false;
}

/** "in all 4 172 states", "within 15 steps", "in 10 000 seeds": to follow "never" or "not". */
export function footingWords(footing: Footing): string {
  if (footing.on === 'all states') return `in all ${grouped(footing.states)} states`;
  if (footing.on === 'depth') return `within ${grouped(footing.depth)} steps`;
  return `in ${grouped(footing.seeds)} seeds`;
}

export function isVacuous(footing: Footing): boolean {
  return footing.on !== 'seeds' && footing.exercised === false;
}

/** What is to be said beside these words, as sentences. */
export function footingLimits(footing: Footing): string {
  if (footing.on === 'seeds') return footing.why;
  const budgets = [`Budgets: ${budgetWords(footing.budgets)}.`, ...(footing.besides ?? [])].join(
    ' ',
  );
  if (footing.on === 'all states') return budgets;
  return `${budgets} ${grouped(footing.states)} states; longer runs were not looked at.`;
}
