/**
 * The result of checking a lesson's expectations over seeds: plain data for the page and the
 * terminal.
 */
import type { Footing } from './footing.ts';

/** One row per scenario, variant and claim. */
export interface CheckRow {
  readonly scenario: string;
  readonly variant: string;
  readonly claim: string;
  readonly expect: 'holds' | 'sometimes' | 'breaks';
  /** The stated share of violated runs: 0 for *holds*, 1 for *breaks*. */
  readonly stated: number;
  readonly runs: number;
  readonly violated: number;
  readonly unknown: number;
  /** Runs that had what the claim is about. With 0 it was not exercised. */
  readonly tested: number;
  /** Present if `tested` is 0. */
  readonly exercised?: false;
  /** violated / runs */
  readonly rate: number;
  readonly ok: boolean;
  readonly sentence: string;
  /** Of a claim of the kind *never* or *always* that has held as expected: what that stands on. */
  readonly footing?: Footing;
  /** Of the claim that its lesson has a table of: a row for each choice. */
  readonly choices?: readonly ChoiceRow[];
}

/** How often the claim is violated where a parameter of the lesson is set to this choice. */
export interface ChoiceRow {
  readonly parameter: string;
  readonly value: number;
  /** What the value is called. */
  readonly choice: string;
  readonly runs: number;
  readonly violated: number;
  /** The first seed with which it is; null: with none. */
  readonly first: number | null;
}
