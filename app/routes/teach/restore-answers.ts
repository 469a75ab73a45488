/** Restores a student's progress from their saved answers. Answers that are stored already stay. */
import type {
  ChallengeAnswer,
  CodeAnswer,
  StudentAnswer,
} from '../../../sim-core/teaching/answer.ts';
import type { StudentAnswers } from '../../../sim-core/teaching/submission.ts';
import { canonical } from '../../../sim-core/base/json.ts';
import { findAnswer, findDeleted } from '../../session/answers/give-answers.ts';
import {
  isPrediction,
  mergeAnswers,
  notebook,
  studentName,
  updateAnswers,
} from '../../session/answers/notebook.ts';
import { getDraft } from '../assignments/drafts.ts';
import { readOwnCode, type Starters } from './code/work.ts';

export interface Restoration {
  /** The number of answers whose questions had no stored answer. */
  readonly added: number;
  /** Resolves when every challenge attempt has been graded. */
  readonly graded: Promise<void>;
  /** Reverts the restored answers and name, and leaves later changes alone. */
  undo(): void;
}

/** Returns an attempt's points, or null if it does not solve its challenge. */
export type PointsGrader = (attempt: ChallengeAnswer) => Promise<number | null>;

type Answers = readonly StudentAnswer[];

/** Restores the answers in a file. The file has no points, so `grade` recomputes them. */
export function restoreAnswers(
  { name, answers }: StudentAnswers,
  grade: PointsGrader,
  starters: Starters = new Map(),
): Restoration {
  const undoCode = answers.flatMap((one) =>
    'assignment' in one ? restoreCode(one, starters) : [],
  );
  const edits: { readonly before: Answers; readonly after: Answers }[] = [];
  const edit = (change: (stored: Answers) => Answers): void => {
    updateAnswers((before) => {
      const after = change(before);
      edits.unshift({ before, after });
      return after;
    });
  };
  let added = 0;
  edit((stored) => {
    const given = answers.filter((one) => !('assignment' in one));
    const merged = given.map(flagIfChanged).reduce(addAnswer, stored);
    added = merged.length - stored.length;
    return merged;
  });
  let hasSetName = false;
  studentName.update((stored) => {
    hasSetName = stored.trim() === '' && name !== undefined;
    return hasSetName ? (name ?? '') : stored;
  });
  let isUndone = false;
  const gradeAll = async (): Promise<void> => {
    for (const attempt of answers.filter((answer) => 'challenge' in answer)) {
      const points = await grade(attempt);
      if (isUndone) return;
      if (points !== null) edit((stored) => addPoints(stored, attempt, points));
    }
  };
  const undo = (): void => {
    isUndone = true;
    for (const undoOne of undoCode) undoOne();
    updateAnswers((stored) => {
      return edits
        .reduce((now, { before, after }) => mergeAnswers(after, before, now), stored)
        .filter((answer) => findAnswer(stored, answer) !== null);
    });
    if (hasSetName) studentName.update((stored) => (stored === name ? '' : stored));
  };
  return { added: added + undoCode.length, graded: gradeAll(), undo };
}

/** Never replaces a draft that the student has changed. Returns the undo of a change, if any. */
function restoreCode({ assignment, source }: CodeAnswer, starters: Starters): (() => void)[] {
  const draft = getDraft(assignment);
  draft.sync();
  const before = draft.getState();
  if (before === source || readOwnCode(assignment, starters) !== null) return [];
  draft.update(() => source);
  return [() => draft.update((now) => (now === source ? before : now))];
}

/**
 * True if the question has a different stored answer, ignoring points, a flag, the guessed rate
 * (`often`) and `isSureChosen`, which earlier releases drop.
 */
export function hasConflict(stored: Answers, answer: StudentAnswer): boolean {
  if ('assignment' in answer) {
    return (getDraft(answer.assignment).getState() ?? answer.source) !== answer.source;
  }
  const other = findAnswer(stored, answer);
  const content = (one: StudentAnswer) =>
    canonical({
      ...one,
      points: undefined,
      often: undefined,
      texts: undefined,
      isSureChosen: undefined,
      flag: undefined,
    });
  return other !== null && content(other) !== content(answer);
}

/** A file may bring back what was deleted. Another answer in its place is a repeated one. */
function flagIfChanged(answer: StudentAnswer): StudentAnswer {
  const deleted = findDeleted(notebook.getState().deletions, answer);
  const isChanged = deleted && hasConflict([deleted], answer);
  return isChanged ? { ...answer, flag: 'repeated' } : answer;
}

function addAnswer(stored: Answers, answer: StudentAnswer): Answers {
  const other = findAnswer(stored, answer);
  if (!other) return [...stored, answer];
  // The same prediction may have gained a rate guess on another device.
  const isCompleted = 'often' in answer && !('often' in other) && !hasConflict(stored, answer);
  return isCompleted ? stored.with(stored.indexOf(other), answer) : stored;
}

function addPoints(stored: Answers, attempt: ChallengeAnswer, points: number): Answers {
  const other = findAnswer(stored, attempt);
  if (!other || (other.points ?? 0) >= points) return stored;
  if (isPrediction(attempt) && hasConflict(stored, attempt)) return stored;
  return stored.with(stored.indexOf(other), { ...attempt, points });
}
