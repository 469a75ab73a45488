/** What a front end gives to the class job. */
import type { Result } from '../../sim-core/base/result.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { AttemptResult, ChallengeCard } from '../../sim-core/teaching/challenge.ts';
import type { GradeOptions } from '../../sim-core/teaching/code-grade.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';
import type { ChosenCode } from '../downloads/choose-code.ts';
import type { AssignmentOrigin, GradeAll } from '../task.ts';

/** What the class is graded against. */
export type Subject =
  | { readonly pack: Pack }
  | { readonly assignment: AssignmentOrigin }
  /** A pack among the files, or else the one of these that all the answers name, or else none. */
  | { readonly known: readonly Pack[] };

/** The lessons and challenges that a course can use. A lesson is loaded once it is answered. */
export interface GradingLibrary {
  readonly lessons: readonly Lesson[];
  readonly challenges: readonly ChallengeCard[];
  load(lesson: string): Promise<readonly Scenario[]>;
  /** @param attempt a submitted attempt at a challenge */
  grade(attempt: unknown): Promise<Result<AttemptResult>>;
}

export interface FrontEnd {
  readonly library: GradingLibrary;
  readonly gradeAll: GradeAll;
  readonly options: GradeOptions;
  /** True runs the students' code outside the sandbox. */
  readonly isTrusted: boolean;
  readonly advice: Advice;
  /** The position in a path of the name that stands for a student, from 1. */
  readonly level?: number | undefined;
  /** Ends the job early, with the rows that are finished. `gradeAll` must obey it too. */
  readonly signal?: AbortSignal | undefined;
  /** Returns the students' copy of a built-in assignment. */
  readStarter(id: string): Promise<string>;
  /** Returns a command that grades this code again, or null. */
  reproduce(code: ChosenCode): string | null;
  onProgress(progress: ClassProgress): void;
}

/** Each sentence tells the lecturer how to grade something that does not fit the subject. */
interface Advice {
  readonly forCode: string;
  readonly forAnswers: string;
  readonly forPack: string;
}

export interface ClassProgress {
  /** One line for the user. */
  readonly text: string;
  /** From 0 to 1, if it is known. */
  readonly fraction?: number;
}
