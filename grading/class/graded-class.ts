/** The result of grading a class. It is plain data, from which each front end makes its table. */
import type { CodeGrade } from '../../sim-core/teaching/code-grade.ts';
import type { MarkedAnswer } from '../../sim-core/teaching/mark.ts';
import type { SketchMarks } from '../../sim-core/teaching/mark-sketches.ts';
import type { Level } from '../downloads/owners/levels.ts';
import type { UnreadableEntry } from '../downloads/owners/submissions.ts';

export interface GradedClass {
  readonly title: string | null;
  /** True if the class was graded against one assignment, without a course. */
  readonly isOneAssignment: boolean;
  readonly asked: readonly GradedQuestion[];
  readonly students: readonly GradedStudent[];
  readonly commonest: readonly Misconception[];
  /** The text of each multiple-choice question whose solution the pack lacks. */
  readonly unsolved: readonly string[];
  readonly unreadable: readonly UnreadableEntry[];
  /** True if there is code, but no assignment to grade it against. */
  readonly needsAssignment: boolean;
  /** If the paths do not show who the students are, the levels that may hold them. */
  readonly levels: readonly Level[];
  readonly warnings: readonly string[];
}

/** One question, which is a column of the class table. */
export interface GradedQuestion {
  /** The id of a lesson, a challenge, an assignment, or a pack's own step. */
  readonly id: string;
  /** The lesson's variant. Null accepts any variant and prefers the first. */
  readonly variant: string | null;
  readonly title: string;
  /** Present for a step with sketches: their number. */
  readonly sketches?: number;
  /** Present for a question that only a person can mark. */
  readonly isFreeText?: true;
}

/** `Student` explains the fields that identify a student. */
export interface GradedStudent {
  readonly name: string | null;
  readonly called: string;
  readonly typedName: string | null;
  readonly id: string | null;
  readonly email: string | null;
  readonly files: readonly string[];
  readonly saved: readonly (string | null)[];
  readonly otherEngines: readonly number[];
  /** False if the job was interrupted first. The student then has no marks. */
  readonly isGraded: boolean;
  /** One mark per question; null if the student did not answer. */
  readonly marks: readonly (Mark | null)[];
  /** What the lecturer should check, such as an unclear choice of file. */
  readonly flags: readonly string[];
}

export interface Mark extends MarkedAnswer {
  /** Why Lightcone could not mark the answer. A question that has no solution gives no reason. */
  readonly reason?: string;
  /** Present if the student was sure. */
  readonly isSure?: true;
  /** Present for an assignment. */
  readonly code?: GradedCode;
  /** Present for a step with sketches. The mark is `right` only if every cell is. */
  readonly sketches?: SketchMarks;
  /** Partial credit, from 0 to 1. Only sketches and free text have it. */
  readonly credit?: number;
  /** Present if the lecturer gave the mark. */
  readonly isByHand?: true;
}

export interface GradedCode extends CodeGrade {
  readonly source: string;
  /** The file and the row. */
  readonly from: string;
  /** A command that shows the steps of the failure, if there is one. */
  readonly reproduce: string | null;
}

/** A wrong answer and the number of students who gave it. */
export interface Misconception {
  readonly question: GradedQuestion;
  /** The index of the question. */
  readonly column: number;
  readonly marked: MarkedAnswer;
  readonly students: number;
  /** Number of those students who said that they were sure. */
  readonly sure: number;
}
