/** Messages to and from the worker that grades an assignment. */
import type { AssignmentCard } from '../../scenarios/assignments/all.ts';
import type { Failure } from '../../sim-core/teaching/grading/find-failure.ts';
import type { CounterexampleRun } from './job-messages.ts';

export interface GradingRequest {
  readonly card: AssignmentCard;
  readonly source: string;
}

export type Grading =
  | { readonly status: 'working' | 'error'; readonly text: string }
  | {
      readonly status: 'done';
      readonly failure: Failure | null;
      readonly short: CounterexampleRun | null;
    };
