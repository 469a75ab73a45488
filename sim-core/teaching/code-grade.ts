/** The grade of a student's code, as plain data, and its wording. */
import { count, formatList } from '../base/text/format.ts';

export interface CodeGrade {
  /** `unread` means that the checks gave no answer, so a person has to mark the code. */
  readonly mark: 'right' | 'wrong' | 'unread';
  /** Why the code fails or is not marked, or what was checked. */
  readonly sentence: string;
  /** Present exactly if the mark is `wrong`. */
  readonly failure: Failure | null;
  /** Present exactly if the mark is `right`. */
  readonly checked: Checked | null;
}

export interface Failure {
  /** Null if the code cannot be loaded, does not fit the assignment, or floods the run. */
  readonly claim: string | null;
  readonly sentence: string;
  /** Null unless a seed shows the failure. */
  readonly seed: number | null;
  /** The line of the student's file, if that has an error. */
  readonly line?: number;
  /** The steps of a run that fails. */
  readonly steps?: readonly string[];
  /** If the steps are a minimal counterexample: says whether a shorter one can exist. */
  readonly shorter?: string;
  /** Present if no run is wrong, but something that must be possible never happens. */
  readonly isMissing?: true;
}

export interface Checked {
  /** The titles of the claims. */
  readonly claims: readonly string[];
  readonly seeds: number;
  /** The states of the small workload that the model checker has seen. */
  readonly states: number;
  /** True if those are all its states. */
  readonly isComplete: boolean;
  readonly guidedSteps: number;
  /** The size of the largest long run, or 0. */
  readonly longRun: number;
}

/** An omitted limit follows from the grader's budget. */
export interface GradeOptions {
  readonly seeds?: number;
  /** Zero skips both searches. */
  readonly states?: number;
  /** Lists the steps of a failing run even if it has no counterexample. */
  readonly showsSteps?: boolean;
  /** Reports a failure without a minimal counterexample. */
  readonly skipsShrinking?: boolean;
}

export function describeChecked(checked: Checked): string {
  const { seeds, states, isComplete, guidedSteps, longRun } = checked;
  const checks = [
    count(seeds, 'random run'),
    ...(states > 0
      ? [`${isComplete ? 'all' : 'the first'} ${count(states, 'state')} of the small workload`]
      : []),
    ...(guidedSteps > 0 ? [`a guided search of ${count(guidedSteps, 'step')}`] : []),
    ...(longRun > 0 ? [`long runs up to size ${longRun}`] : []),
  ];
  return `No claim is violated in ${formatList(checks)}.`;
}

export function leaveUnmarked(sentence: string): CodeGrade {
  return { mark: 'unread', sentence, failure: null, checked: null };
}
