/** Timed runs of a user's protocol, in which every delay and fault has a declared value. */
import type { RunSpec } from '../spec/spec.ts';
import type { Timing } from './check-row.ts';

/** A seed, and the draws that replace some of its own. */
export type TimedRun = Pick<RunSpec, 'seed' | 'interventions'>;

/**
 * A timed run that violates a claim. Its interventions also list its steps up to the violation, if
 * a link has room for them.
 */
export interface TimedExample extends TimedRun, Pick<RunSpec, 'parameters'> {
  /** The number of steps up to the violation. */
  readonly length: number;
}

/** The declared times that a counterexample's steps ignore. */
export type TimingConflict = Timing & { readonly isPossible: false };

/** A run that confirms the steps has interventions for any faults that only a budget allows. */
export type TimingResult = TimingConflict | { readonly isPossible: true; readonly run: TimedRun };

/** True if the run has only faults that its protocol declares. */
export function isDeclaredRun({ interventions }: TimedRun): boolean {
  return interventions.every((one) => one.do === 'draws');
}
