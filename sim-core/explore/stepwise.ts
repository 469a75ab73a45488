/**
 * Incremental work, one run at a time. The caller decides when to continue and when to read the
 * result, so a worker can be stopped.
 */

export interface Stepwise<Report> {
  /** Executes one more run. Returns false when there is nothing left to do. */
  advance(): boolean;
  /** Returns the results so far as plain data. */
  report(): Report;
}

/**
 * Progress of work that is bounded by a number of events, so that every machine finds the same
 * result.
 */
export interface WorkProgress {
  /** Total number of events in all runs so far. */
  readonly events: number;
  readonly isOver: boolean;
}

/** Runs the work to completion and returns its report. */
export function runToCompletion<Report>(work: Stepwise<Report>): Report {
  while (work.advance());
  return work.report();
}
