/**
 * Results of checking a lesson's expectations over many seeds, as plain data for the page and the
 * terminal.
 */
import type { Coverage } from './coverage.ts';

/** One row per scenario, variant and claim. */
export interface CheckRow {
  readonly scenario: string;
  readonly variant: string;
  readonly claim: string;
  readonly expect: 'holds' | 'sometimes' | 'breaks';
  /** Expected fraction of runs with a violation: 0 for *holds*, 1 for *breaks*. */
  readonly stated: number;
  readonly runs: number;
  readonly violated: number;
  readonly unknown: number;
  /** Number of runs that exercised the claim. */
  readonly tested: number;
  /** Present if `tested` is 0. */
  readonly exercised?: false;
  /** violated / runs */
  readonly rate: number;
  readonly ok: boolean;
  readonly sentence: string;
  /** Coverage of a safety claim (*never* or *always*) that held as expected. */
  readonly footing?: Coverage;
  /** One row per choice. Present only for the claim of the lesson's outcome table. */
  readonly choices?: readonly ChoiceRow[];
}

/** Violation count with a parameter set to one of its choices. */
export interface ChoiceRow {
  readonly parameter: string;
  readonly value: number;
  /** Display name of the value. */
  readonly choice: string;
  readonly runs: number;
  readonly violated: number;
  /** The first seed with a violation, or null if there is none. */
  readonly first: number | null;
}
