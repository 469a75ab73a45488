/** Messages to and from the worker that grades an assignment. */
import type { GradeTask } from '../../grading/task.ts';
import type { CodeGrade } from '../../sim-core/teaching/code-grade.ts';
import type { CounterexampleRun } from './job-messages.ts';

export interface GradingRequest extends GradeTask {
  /** True leaves out the run that shows a failure. */
  readonly omitsRun?: boolean;
}

export type Grading =
  | { readonly status: 'working' | 'error'; readonly text: string }
  | (CodeGrade & { readonly status: 'done'; readonly short: CounterexampleRun | null });
