/**
 * Student answers, as plain data. They are stored on the device, submitted as a file or link, and
 * graded again by the teacher's `lightcone grade`.
 */
import type { ReadingStamp } from '../sketches/notation/link.ts';
import type { Replies } from '../sketches/mark.ts';
import type { Settings } from '../spec/spec.ts';
import type { Attempt } from './challenge.ts';
import type { OfferedChoices } from './choices.ts';

export type StudentAnswer =
  | LessonAnswer
  | ProtocolAnswer
  | CodeAnswer
  | ChallengeAnswer
  | SketchAnswer
  | CustomAnswer;

/**
 * `shown`: the student's browser had shown the correct answer before. `repeated`: the student had
 * deleted an earlier answer to the question.
 */
export const ANSWER_FLAGS = ['shown', 'repeated'] as const;
export type AnswerFlag = (typeof ANSWER_FLAGS)[number];

export interface Flagged {
  readonly flag?: AnswerFlag;
}

/**
 * Where a built-in lesson or challenge was answered. An answer from a release up to 0.4.0 has none
 * of these fields, and counts in every course that asks its question.
 */
export interface AnswerOrigin {
  /** The id of the pack. */
  readonly course?: string;
  /** The id of the step in that pack. */
  readonly stepId?: string;
  /** True for an answer that was given outside a course. It counts in none. */
  readonly isPractice?: boolean;
}

/** An answer to a lesson's question. */
export type LessonAnswer = RunAnswer &
  AnswerOrigin & {
    /** `store/put-versus-update` */
    readonly lesson: string;
  };

/** An answer to the question of a course's own lesson. */
export type ProtocolAnswer = RunAnswer & {
  /** The step's full name: `databases/bank`. */
  readonly protocol: string;
  /** The texts of the picked choices, in the order of `listPicked`. */
  readonly texts?: readonly string[];
  readonly offered?: OfferedChoices;
};

export type RunAnswer = AnsweredRun & LessonChoices;

/** The student's code for an assignment. */
export interface CodeAnswer {
  /** The id of a built-in assignment, or a step's full name: `databases/bank-code`. */
  readonly assignment: string;
  readonly source: string;
}

/** Choices are indices into the question's own list, not positions on the screen. */
export type LessonChoices =
  /** A prediction of this run's outcome. */
  | { readonly choice: number }
  /** The outcomes that the student ticked as possible. */
  | { readonly possible: readonly number[] };

interface AnsweredRun extends Flagged {
  readonly variant: string;
  readonly seed: number;
  readonly parameters: Settings;
  /** Earlier releases require a level, so an answer without one has the middle level here. */
  readonly sure: Confidence;
  /** False if the student chose no level. Read both fields with `getConfidence`. */
  readonly isSureChosen?: boolean;
  /** The student's guess for the `RateQuestion`, out of 100 runs. */
  readonly often?: number;
}

export function listPicked(answer: LessonChoices): readonly number[] {
  return 'choice' in answer ? [answer.choice] : answer.possible;
}

export const CONFIDENCE_LEVELS = ['guess', 'think so', 'sure'] as const;
export type Confidence = (typeof CONFIDENCE_LEVELS)[number];

type ConfidenceFields = Pick<AnsweredRun, 'sure' | 'isSureChosen'>;

/** @param level null if the student chose none */
export function toConfidenceFields(level: Confidence | null): ConfidenceFields {
  return level ? { sure: level } : { sure: 'think so', isSureChosen: false };
}

/** Returns null if the student chose no level. */
export function getConfidence({ sure, isSureChosen }: ConfidenceFields): Confidence | null {
  return isSureChosen === false ? null : sure;
}

/** The attempt that solved a challenge, or else the latest attempt. */
export type ChallengeAnswer = Attempt &
  AnswerOrigin &
  Flagged & {
    readonly hints?: number;
    /**
     * Points awarded by the player's own page. Omitted if the attempt did not solve the challenge.
     */
    readonly points?: number;
  };

/** The replies to one sketch of a course's step. */
export type SketchAnswer = ReadingStamp &
  Flagged & {
    /** The step's full name: `databases/cuts`. */
    readonly sketch: string;
    /** The sketch's position in the step, from 1. */
    readonly number: number;
    /** The text that the student saw. The replies are marked against its key. */
    readonly text: string;
    readonly replies: Replies;
  };

/** An answer to a question that a teacher added to a course. */
export interface CustomAnswer extends Flagged {
  /** The question's name in its pack. */
  readonly question: string;
  readonly choice?: number;
  readonly text?: string;
  readonly offered?: OfferedChoices;
}
