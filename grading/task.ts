/** The request to grade one source. It is plain data, so any thread or worker can run it. */
import type { CodeGrade, GradeOptions } from '../sim-core/teaching/code-grade.ts';

export type AssignmentOrigin =
  /** A built-in assignment, which must exist. */
  | { readonly id: string }
  | {
      readonly source: string;
      /** True runs the assignment outside the sandbox. A pack's code is never trusted. */
      readonly isTrusted: boolean;
      /** Replaces the roles under test. */
      readonly roles?: readonly string[];
    };

export interface GradeTask {
  readonly assignment: AssignmentOrigin;
  /** The student's code. */
  readonly source: string;
  /** True runs the student's code outside the sandbox. */
  readonly isTrusted?: boolean;
  readonly options?: GradeOptions;
}

interface GradeProgress {
  /** For each task, its grade if it has one yet. */
  readonly grades: readonly (CodeGrade | undefined)[];
  /** What the grader is doing, if there is only one task; otherwise ''. */
  readonly text: string;
}

/** An executor. It returns the grades in the order of the tasks. */
export type GradeAll = (
  tasks: readonly GradeTask[],
  onProgress?: (progress: GradeProgress) => void,
) => Promise<readonly CodeGrade[]>;
