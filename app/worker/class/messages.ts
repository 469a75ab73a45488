/** Messages to and from the worker that grades a class. A worker serves one request. */
import type { GradedClass } from '../../../grading/class/graded-class.ts';
import type { ClassProgress, Subject } from '../../../grading/class/request.ts';
import type { KnownGrades } from '../../../grading/share-tasks.ts';

/** Interrupts the request to grade, which then answers with the finished rows. */
export interface StopRequest {
  readonly type: 'stop';
}

/** A file's name may be a path. A name that ends in `/` stands for an empty folder. */
export type ClassRequest = RecogniseRequest | GradeRequest;

/** Asks whether the files are a class's download, and not a trace. */
export interface RecogniseRequest {
  readonly type: 'recognise';
  readonly files: readonly File[];
  /** False also accepts files that are neither, so that the grader says what is wrong with them. */
  readonly needsSubmission: boolean;
}

export interface GradeRequest {
  readonly type: 'grade';
  readonly files: readonly File[];
  readonly subject: Subject;
  /** The students' copies of the built-in assignments, by id. */
  readonly starters: Readonly<Record<string, string>>;
  /** The most workers that may grade code at a time. */
  readonly workers: number;
  readonly level: number | undefined;
  /** Code that an earlier request has graded. */
  readonly known: KnownGrades;
}

export type ClassResponse =
  | ({ readonly type: 'progress' } & ClassProgress)
  | { readonly type: 'recognised'; readonly isDownload: boolean }
  | {
      readonly type: 'graded';
      readonly graded: GradedClass;
      /** A sentence for each entry of `graded.unreadable`. */
      readonly unreadable: readonly string[];
      readonly known: KnownGrades;
    }
  | { readonly type: 'error'; readonly error: string };
