/** What a search through states is asked, and what it answers. Plain data: a worker can post it. */
import type { ScheduledChoice } from '../../kernel/order.ts';
import type { Budgets } from '../../run/budgets.ts';

export interface SearchOptions {
  /** In the place of the configuration's own, field by field. */
  readonly budgets?: Partial<Budgets>;
  /** By name; left out: all. With none, states are counted and nothing is judged. */
  readonly claims?: readonly string[];
  /** Only runs of at most so many steps. */
  readonly depth?: number;
  /** Whether it ends as soon as every claim that it judges is violated. */
  readonly endsAtViolation?: boolean;
  /** Whether states that differ only in the names of nodes that are `alike` count as one. */
  readonly symmetry?: boolean;
  /** Of the luck that charts read; left out: 0. */
  readonly seed?: number;
  /** Of memory, for what it keeps of states; left out: `MOST_BYTES`. */
  readonly mostBytes?: number;
  /** With `depth`: this machine's part of the runs. `part` counts from 1. */
  readonly shard?: { readonly part: number; readonly of: number };
}

export const MEGABYTE = 1024 * 1024;
export const MOST_BYTES = 512 * MEGABYTE;

/**
 * How far a search has come. *all*: there is no further state within the budgets. *depth*: as deep
 * as it was asked to go. *violation*: every claim is violated. *memory*: it has no more room.
 */
export type Reach = 'under way' | 'all' | 'depth' | 'violation' | 'memory';

export interface SearchReport {
  readonly reach: Reach;
  readonly budgets: Budgets;
  /** The steps of a violation are those of a run with this seed. */
  readonly seed: number;
  readonly isSymmetric: boolean;
  /** Present if the nodes declared `alike` are not: a sentence that names the difference. */
  readonly asymmetry?: string;
  /** Distinct states, and the steps that were taken from them. */
  readonly states: number;
  readonly steps: number;
  /** Every run of at most so many steps has been judged. The starts of nodes are no steps. */
  readonly depth: number;
  /** By depth, from 0 to `depth`: the states that no shorter run reaches. */
  readonly widths: readonly number[];
  /** About how many states there are in all; null while their growth does not slow down. */
  readonly expected: number | null;
  readonly bytes: number;
  readonly mostBytes: number;
  /** Where there is no end in sight: the field with the most values, `raft.currentTerm`. */
  readonly varying: { readonly field: string; readonly values: number } | null;
  /** Whether a chart has read a clock or luck: of these, one value was tried. */
  readonly hasReadings: boolean;
  /** Whether what the configuration calls `prompt` happened at once, and in no other order. */
  readonly hasPrompt: boolean;
  readonly findings: readonly Finding[];
}

/** What a search has found, without what it took: the same on one machine and on many. */
export type SearchAnswer = Omit<
  SearchReport,
  'steps' | 'expected' | 'bytes' | 'mostBytes' | 'varying'
>;

/** What has been found of one claim. */
export type Finding =
  /**
   * As far as the search has come. `atRest`: it can only be judged where a run is over, so of runs
   * that go on for ever, or use up their time-outs, nothing is said.
   */
  | {
      readonly claim: string;
      readonly outcome: 'holds';
      readonly atRest?: true;
      /** Present if the claim was not exercised, so that its holding says nothing. */
      readonly vacuity?: Vacuity;
      /** A likely cause of that, for the claim's author. */
      readonly hint?: string;
    }
  /** `steps`: no shorter run within the budgets violates it; with `atRest`, none that is over. */
  | {
      readonly claim: string;
      readonly outcome: 'violated';
      readonly steps: readonly ScheduledChoice[];
      readonly atRest?: true;
      /** A cross-check found it and the search did not, so a shorter run may exist. */
      readonly missedBySearch?: true;
    }
  /** `why` is a sentence. */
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
  'hidden events': 'Its looksAt omits events that it depends on, so the search could not judge it.',
};

export const MISSED_BY_SEARCH =
  'A cross-check found this, and the search missed it: the claim’s looksAt or kept() omits ' +
  'something that decides it.';

/** A search that is done piece by piece, so that its caller can tell of progress, and stop it. */
export interface Search {
  /** Goes on from about so many states. False once it has come to its end. */
  advance(states: number): boolean;
  report(): SearchReport;
}

/** Runs for each point of the curve of coverage. */
export const RUNS_A_POINT = 1000;

/** How much runs with the seeds from 1 on have seen. */
export interface CoverageReport {
  readonly seeds: number;
  /** Distinct states that they went through. What claims remember is no part of these. */
  readonly states: number;
  /** New states in each thousand runs. */
  readonly fresh: readonly number[];
  /** Where all states are known: how many there are, and those seen after each thousand runs. */
  readonly known: { readonly states: number; readonly seen: readonly number[] } | null;
  /** Whether it has ended for want of memory. */
  readonly isFull: boolean;
}

export interface Coverage {
  /** Makes so many further runs. False if there is no room for more. */
  advance(seeds: number): boolean;
  report(): CoverageReport;
}
