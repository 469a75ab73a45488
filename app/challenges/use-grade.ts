/** Grading hook. Runs and grades an attempt, and stores solved challenges on this device. */
import { useRef, useState } from 'react';
import type { Attempt, ChallengeCard } from '../../sim-core/teaching/challenge.ts';
import { askGrade, type PendingAnswer } from '../session/client.ts';
import { failToRun } from '../session/current.ts';
import { noteAttempt, notebook } from '../session/notebook.ts';
import type { Grade } from '../worker/messages.ts';
import { answerTo } from './progress.ts';

export interface Grading {
  /** Null before the first attempt and while an attempt is running. */
  readonly grade: Grade | null;
  /** Error message if the attempt cannot be graded. */
  readonly error: string | null;
  readonly isRunning: boolean;
  /** False for a repeated prediction. Only the first counts, because it reveals the outcome. */
  readonly isFirst: boolean;
  readonly submit: (attempt: Attempt) => void;
  readonly showHint: () => void;
  /** Discards the last grade because the answer has changed. */
  readonly clear: () => void;
}

const NOTHING = { grade: null, error: null, isRunning: false } as const;

export function useGrade({ id }: Pick<ChallengeCard, 'id'>): Grading {
  const [state, setState] = useState<Pick<Grading, 'grade' | 'error' | 'isRunning'>>(NOTHING);
  const [hints, setHints] = useState(() => answerTo(notebook.getState(), id)?.hints ?? 0);
  const [isFirst, setIsFirst] = useState(true);
  const asked = useRef<PendingAnswer<Grade>>(null);
  const clear = (): void => {
    asked.current?.stop();
    setState(NOTHING);
  };
  const tryIt = (attempt: Attempt): void => {
    asked.current?.stop();
    const given = hints > 0 ? { ...attempt, hints } : attempt;
    const question = askGrade(given);
    asked.current = question;
    setState({ ...NOTHING, isRunning: true });
    question.answer
      .then((answer) => {
        if (!answer.ok) return setState({ ...NOTHING, error: answer.error });
        setState({ ...NOTHING, grade: answer.value });
        const { solved, points } = answer.value;
        setIsFirst(noteAttempt(solved ? { ...given, points } : given));
      })
      .catch(failToRun);
  };
  return { ...state, isFirst, submit: tryIt, showHint: () => setHints(hints + 1), clear };
}
