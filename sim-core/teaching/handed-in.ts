/**
 * Student submissions: an optional name and the answers, written as a file or a link. The reader is
 * in `read-answers.ts`.
 */
import { ENGINE_FORMAT } from '../trace/fingerprint.ts';
import type { GivenAnswer } from './answer.ts';
import { packText } from './in-link.ts';

export const ANSWERS_FORMAT = 'lightcone-answers';
export const ANSWERS_VERSION = 1;

/** Maximum size in characters. */
export const LARGEST_ANSWERS = 500_000;
export const MOST_ANSWERS = 2000;
export const LONGEST_NAME = 100;
/** Maximum length of a free-text answer. */
export const LONGEST_ANSWER = 5000;

export interface HandedIn {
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
  readonly answers: readonly GivenAnswer[];
}

export function writeAnswers(handed: HandedIn): string {
  return `${JSON.stringify(asFile(handed), null, 2)}\n`;
}

/** Returns the URL fragment, including the `#`. */
export function linkOfAnswers(handed: HandedIn): string {
  return `#/teach?answers=${packText(JSON.stringify(asFile(handed)))}`;
}

function asFile({ answers, ...about }: HandedIn) {
  const head = { format: ANSWERS_FORMAT, version: ANSWERS_VERSION };
  return { ...head, ...about, engine: ENGINE_FORMAT, answers: answers.map(withoutPoints) };
}

/** Removes the points. They are only for the player, and the teacher's grader recomputes them. */
function withoutPoints(answer: GivenAnswer): GivenAnswer {
  if (!('challenge' in answer)) return answer;
  const { points: _, ...attempt } = answer;
  return attempt;
}
