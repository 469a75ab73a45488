/**
 * Results of checking a lesson's expectations over many seeds, as plain data for the page and the
 * terminal.
 */
import type { VerdictDetails } from '../checkers/claims/claim.ts';
import type { Budgets } from './budgets.ts';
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
  /** Present if only the binomial test finds `rate` too low or too high for `stated`. */
  readonly rateWarning?: 'low' | 'high';
  /** The first seed that violates a claim that should hold. */
  readonly failingSeed?: number;
  readonly ok: boolean;
  readonly sentence: string;
  /** Coverage of a safety claim (*never* or *always*) that held as expected. */
  readonly footing?: Coverage;
  /** One row per choice. Present only for the claim of the lesson's outcome table. */
  readonly choices?: readonly ChoiceRow[];
  /** For a user's protocol: present if the claim is a possibility or another observation. */
  readonly observation?: true;
  /** For a user's protocol: the model checker's result, which `ok` takes into account. */
  readonly search?: ClaimSearch;
  /** The likely reason why only the seeds, or only the search, found a violation. */
  readonly disagreement?: string;
  /** For a user's protocol: the search's counterexample, or else the first seed that failed. */
  readonly example?: ExampleRun;
  /** For a user's protocol, in a variant's first row: what the seeds never exercised. */
  readonly warnings?: readonly string[];
  /** In a variant's first row: the handlers that neither the seeds nor the searches ran. */
  readonly unusedHandlers?: readonly string[];
  /** In the first row of a variant that has a `sim.question`: which outcomes can happen. */
  readonly answers?: readonly AnswerRow[];
  /** For a user's protocol: present if no violation was found, but one is not ruled out. */
  readonly unchecked?: Unchecked;
  /** In a strict check: the warnings and the missing checks that make `ok` false. */
  readonly failsStrict?: readonly string[];
}

/** One outcome of a question. The `seed` is null if no seed is known whose run has it. */
export type AnswerRow = { readonly outcome: string } & (
  | { readonly isPossible: true; readonly seed: number | null; readonly link: string }
  | { readonly isPossible: false; readonly coverage: Coverage }
);

export interface LessonReview {
  readonly answers: readonly AnswerRow[];
  readonly warnings: readonly string[];
}

/** The model checker did not run, covered only some runs, could not judge or proved nothing. */
export type Unchecked = 'skipped' | 'incomplete' | 'not judged' | 'not exercised';

/** The model checker's result for one claim. For a possibility, `violated` means reached. */
export interface ClaimSearch {
  readonly outcome: 'holds' | 'violated' | 'not judged';
  /** The length of the counterexample. With `isGuided` or `continuation`, a shorter may exist. */
  readonly steps?: number;
  /**
   * Present if the run has no faults from the step with index `from`, and the claim stays false.
   */
  readonly continuation?: { readonly from: number; readonly loop?: number; readonly goesOn?: true };
  /** The budgets of the search that found the counterexample, if they are not `budgets`. */
  readonly foundWithin?: Budgets;
  /** Present if some runs never end, and the search has shown only that every state can recover. */
  readonly canRecover?: true;
  /** Present if `depth` says nothing about this claim, because its runs have not ended. */
  readonly hasNoDepth?: true;
  /** The reason why the claim was not checked. */
  readonly why?: string;
  /** Present if only the search's limit left the claim not checked. */
  readonly isPartial?: true;
  /** The declared bound beyond which the claim was not checked. */
  readonly limit?: string;
  /** Present if a constraint has stopped a step. */
  readonly isConstrained?: true;
  readonly exercised?: false;
  /** False if the search stopped early. It has then checked all runs of up to `depth` steps. */
  readonly isComplete: boolean;
  /** Present if it stopped at its memory limit, so that a higher limit on states does not help. */
  readonly isOutOfMemory?: true;
  readonly states: number;
  readonly depth: number;
  readonly parameters: { readonly [name: string]: number };
  /** Where default budgets have grown, the largest whose search was complete. */
  readonly budgets: Budgets;
  /** If the search stopped early, the field with the most distinct values. */
  readonly varying?: { readonly field: string; readonly values: number };
  /** Present if the guided search looked for a violation of this claim. It proves nothing. */
  readonly guided?: GuidedExtent;
  /** Present if the guided search found the violation. */
  readonly isGuided?: true;
}

/** The work of a variant's guided searches. */
export interface GuidedExtent {
  readonly searches: number;
  readonly steps: number;
  /** The length of the longest run. */
  readonly depth: number;
  readonly budgets: Budgets;
}

export interface ExampleRun extends VerdictDetails {
  /** Null for a run that the search found. */
  readonly seed: number | null;
  readonly sentence: string;
  readonly link: string;
  /** For a protocol's counterexample, unless that is not known. */
  readonly timing?: Timing;
}

/** Whether a counterexample's steps can occur within the times that its protocol declares. */
export interface Timing {
  readonly isPossible: boolean;
  /** The timed run that confirms possible steps, and its last steps up to the violation. */
  readonly link?: string;
  readonly steps?: readonly { readonly at: number; readonly sentence: string }[];
  /** What the steps ignore, if they are not possible. */
  readonly ignores?:
    | 'latency'
    | 'timer'
    | 'disk'
    | 'crash'
    | 'crash-point'
    | 'overlap'
    | 'duration';
  readonly sentence: string;
  /** The line of that declaration, and its file if the protocol imports that. */
  readonly line?: number;
  readonly file?: string;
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
