/**
 * Student submissions: an optional name and the answers, written as a file or a link. The reader is
 * in `read-answers.ts`.
 */
import { ENGINE_FORMAT } from '../base/engine-format.ts';
import type { StudentAnswer } from './answer.ts';
import { packText } from './packed-text.ts';

export const ANSWERS_FORMAT = 'lightcone-answers';
export const ANSWERS_VERSION = 1;

/** Maximum size in characters. */
export const MAX_SUBMISSION_SIZE = 2_000_000;
export const MAX_ANSWERS = 2000;
export const MAX_NAME_LENGTH = 100;
/** Maximum length of a free-text answer. */
export const MAX_ANSWER_LENGTH = 5000;
/** Maximum length of the reply in one cell of a sketch. */
export const MAX_REPLY_LENGTH = 200;

export interface StudentAnswers {
  /** The student's name or number as typed, if any. */
  readonly name?: string;
  /**
   * Time of writing, as `2027-03-01T10:15:00Z`. If a student submits two files, the newer one
   * counts.
   */
  readonly saved?: string;
  /** Id of the pack that was open. */
  readonly pack?: string;
  /** Format of the engine that produced the runs. */
  readonly engine?: number;
  readonly answers: readonly StudentAnswer[];
}

export function writeAnswers(submission: StudentAnswers): string {
  return `${JSON.stringify(asFile(submission), null, 2)}\n`;
}

/** Returns the URL fragment, including the `#`. */
export function writeAnswersLink(submission: StudentAnswers): string {
  return `#/teach?answers=${packText(JSON.stringify(asFile(submission)))}`;
}

function asFile({ answers, ...about }: StudentAnswers) {
  const head = { format: ANSWERS_FORMAT, version: ANSWERS_VERSION };
  return { ...head, ...about, engine: ENGINE_FORMAT, answers: answers.map(withoutPoints) };
}

/** Removes the points. They are only for the player, and the teacher's grader recomputes them. */
function withoutPoints(answer: StudentAnswer): StudentAnswer {
  if (!('challenge' in answer)) return answer;
  const { points: _, ...attempt } = answer;
  return attempt;
}
