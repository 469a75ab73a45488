/** Options and results of a state search. They are plain data, so a worker can post them. */
import type { ScheduledChoice } from '../kernel/scheduler.ts';
import type { Budgets } from '../lesson/budgets.ts';

export interface SearchOptions {
  /** Overrides the configuration's budgets, field by field. */
  readonly budgets?: Partial<Budgets>;
  /** Names of the claims to check. Defaults to all. An empty list only counts states. */
  readonly claims?: readonly string[];
  /** Maximum number of steps in a run. */
  readonly depth?: number;
  /** If true, the search stops as soon as every checked claim is violated. */
  readonly endsAtViolation?: boolean;
  /** If true, states that differ only in the names of `symmetric` nodes count as one. */
  readonly symmetry?: boolean;
  /** Seed for the random choices that state machines make. Defaults to 0. */
  readonly seed?: number;
  /** Memory limit for stored states. Defaults to `MAX_BYTES`. */
  readonly mostBytes?: number;
  /** True to memoize no step. This slow search is the oracle in tests. */
  readonly isReference?: boolean;
  /** This machine's shard of the runs. Requires `depth`. `part` counts from 1. */
  readonly shard?: { readonly part: number; readonly of: number };
}

export const MEGABYTE = 1024 * 1024;
export const MAX_BYTES = 512 * MEGABYTE;

/**
 * Search status:
 * - `all`: every state within the budgets was reached.
 * - `depth`: the depth limit was reached.
 * - `violation`: every claim is violated.
 * - `memory`: the memory limit was reached.
 */
export type Reach = 'under way' | 'all' | 'depth' | 'violation' | 'memory';

export interface SearchReport {
  readonly reach: Reach;
  readonly budgets: Budgets;
  /** A violation's steps belong to a run with this seed. */
  readonly seed: number;
  readonly isSymmetric: boolean;
  /** If the nodes declared `symmetric` behave differently, a description of the difference. */
  readonly asymmetry?: string;
  /** Number of distinct states, and of steps taken from them. */
  readonly states: number;
  readonly steps: number;
  /** Every run of at most this many steps has been checked. Starting a node is not a step. */
  readonly depth: number;
  /** Number of states first reached at each depth, from 0 to `depth`. */
  readonly widths: readonly number[];
  /** Estimated total number of states, or null while the growth is not slowing down. */
  readonly expected: number | null;
  readonly bytes: number;
  readonly mostBytes: number;
  /** If the search did not finish, the field with the most values, such as `raft.currentTerm`. */
  readonly varying: { readonly field: string; readonly values: number } | null;
  /** True if a state machine read a clock or made a random choice. Only one value was tried. */
  readonly hasReadings: boolean;
  /** True if the configuration's `eager` steps were taken immediately, and in no other order. */
  readonly hasPrompt: boolean;
  readonly findings: readonly Finding[];
}

/** A search's result without its cost. It is the same on one machine and on many. */
export type SearchResult = Omit<
  SearchReport,
  'steps' | 'expected' | 'bytes' | 'mostBytes' | 'varying'
>;

/** The result for one claim. */
export type Finding =
  /**
   * Holds in the states searched so far. With `atRest`, only finished runs were checked, so the
   * result says nothing about runs that never end or that exhaust their timeout budget.
   */
  | {
      readonly claim: string;
      readonly outcome: 'holds';
      readonly atRest?: true;
      /** Present if the claim was not exercised, so it holds only vacuously. */
      readonly vacuity?: Vacuity;
      /** A likely cause of the vacuity, for the claim's author. */
      readonly hint?: string;
      /** Names the declared budget that cut runs off. Later states are not checked. */
      readonly limit?: string;
    }
  /**
   * No shorter run within the budgets violates the claim. With `atRest`, no shorter finished run
   * does.
   */
  | {
      readonly claim: string;
      readonly outcome: 'violated';
      readonly steps: readonly ScheduledChoice[];
      readonly atRest?: true;
      /** A cross-check found this violation and the search did not, so a shorter run may exist. */
      readonly missedBySearch?: true;
    }
  /** `why` is a message for the user. */
  | { readonly claim: string; readonly outcome: 'not judged'; readonly why: string };

/** The reason why a search did not exercise a claim. */
export type Vacuity = 'no event' | 'no premise' | 'hidden events';

/** Explains why a claim was not exercised. */
export function describeVacuity(vacuity: Vacuity, hint?: string): string {
  return hint === undefined ? VACUITIES[vacuity] : `${VACUITIES[vacuity]} ${hint}`;
}

const VACUITIES: Readonly<Record<Vacuity, string>> = {
  'no event': 'The claim saw no event in these states, so they prove nothing about it.',
  'no premise': 'Its premise never occurs in these states, so they prove nothing about it.',
  'hidden events':
    'Its eventKinds omits events that it depends on, so the search could not check it.',
};

export const MISSED_BY_SEARCH =
  'A cross-check found this violation, but the search missed it. The claim’s eventKinds or ' +
  'state() omits something that the claim depends on.';

/** An incremental search, so that the caller can report progress and cancel it. */
export interface Search {
  /** Expands about this many states. Returns false when the search has finished. */
  advance(states: number): boolean;
  report(): SearchReport;
}

/** Number of runs per point of the coverage curve. */
export const RUNS_PER_POINT = 1000;

/** State coverage of the runs with seeds from 1 to `seeds`. */
export interface CoverageReport {
  readonly seeds: number;
  /** Number of distinct states visited. The claims' memory is not part of these states. */
  readonly states: number;
  /** Number of new states in each thousand runs. */
  readonly fresh: readonly number[];
  /** If all states are known, their number, and the number visited after each thousand runs. */
  readonly known: { readonly states: number; readonly seen: readonly number[] } | null;
  /** True if the measurement stopped at the memory limit. */
  readonly isFull: boolean;
}

export interface Coverage {
  /** Runs this many more seeds. Returns false if the memory limit is reached. */
  advance(seeds: number): boolean;
  report(): CoverageReport;
}
