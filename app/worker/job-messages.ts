/** Messages about jobs between the page and a worker. */
import type { TaskResult } from '../../sim-core/jobs/job.ts';
import type { JobRequest, JobResult } from '../../sim-core/jobs/schemas.ts';
import type { Timing } from '../../sim-core/lesson/check-row.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';

/** One step of a job that several workers share. The page passes tasks and parts on, unread. */
export type JobStep =
  | { readonly do: 'plan' }
  | { readonly do: 'run'; readonly task: unknown }
  | { readonly do: 'conclude'; readonly parts: readonly unknown[] };

/** Without a step, the worker runs the whole job. */
export type JobMessage = JobRequest & {
  readonly type: 'job';
  readonly id: number;
  readonly step?: JobStep;
};

export type JobResponse = { readonly id: number } &
  /** The tasks are null if the job has follow-ups, which several workers cannot share. */
  (
    | { readonly type: 'plan'; readonly tasks: readonly unknown[] | null }
    | ({ readonly type: 'part' } & TaskResult)
    /** Before the end, a job without a result so far sends only a sign of life. */
    | ({ readonly type: 'job'; readonly isOver: boolean; readonly result?: JobResult } & JobExtras)
  );

export function isLastResponse(response: { type: string; isOver?: boolean }): boolean {
  return response.type !== 'job' || response.isOver === true;
}

/** What a worker adds to a job's result. */
export interface JobExtras {
  /** Time since the job started, by the worker's clock. */
  readonly milliseconds: number;
  /** The runs of the result's examples. They are sent only when they change. */
  readonly counterexamples?: readonly CounterexampleRun[];
}

/**
 * Default memory limit of one search, in bytes. Phones kill a tab at a few hundred megabytes, and a
 * growing table briefly exists twice.
 */
export const DEFAULT_SEARCH_BYTES = 128 * 1024 * 1024;

/** A counterexample: a run defined by steps that violates a claim. */
export interface CounterexampleRun {
  readonly claim: string;
  readonly run: RunPayload;
  readonly steps: readonly { readonly event: number; readonly sentence: string }[];
  /** The first event after the steps. Some runs continue by themselves. */
  readonly until: number;
  readonly timing?: Timing | undefined;
  /** Source of a test file that reproduces the run. */
  readonly test: string;
}
