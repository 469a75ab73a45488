/** Grading hook. Runs and grades an attempt, and stores solved challenges on this device. */
import { useRef, useState } from 'react';
import type { Attempt, ChallengeCard } from '../../../sim-core/teaching/challenge.ts';
import { requestGrade, type PendingRequest } from '../../session/client.ts';
import { reportRunFailure } from '../../session/current.ts';
import { notebook } from '../../session/answers/notebook.ts';
import type { Grade } from '../../worker/messages.ts';
import { findAnswer, recordAttempt } from './progress.ts';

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

const IDLE = { grade: null, error: null, isRunning: false } as const;

export function useGrade({ id }: Pick<ChallengeCard, 'id'>): Grading {
  const [state, setState] = useState<Pick<Grading, 'grade' | 'error' | 'isRunning'>>(IDLE);
  const [hints, setHints] = useState(() => findAnswer(notebook.getState(), id)?.hints ?? 0);
  const [isFirst, setIsFirst] = useState(true);
  const pending = useRef<PendingRequest<Grade>>(null);
  const clear = (): void => {
    pending.current?.stop();
    setState(IDLE);
  };
  const submit = (attempt: Attempt): void => {
    pending.current?.stop();
    const attemptWithHints = hints > 0 ? { ...attempt, hints } : attempt;
    const request = requestGrade(attemptWithHints);
    pending.current = request;
    setState({ ...IDLE, isRunning: true });
    request.answer
      .then((answer) => {
        if (!answer.ok) return setState({ ...IDLE, error: answer.error });
        setState({ ...IDLE, grade: answer.value });
        const { solved, points } = answer.value;
        setIsFirst(recordAttempt(solved ? { ...attemptWithHints, points } : attemptWithHints));
      })
      .catch(reportRunFailure);
  };
  return { ...state, isFirst, submit, showHint: () => setHints(hints + 1), clear };
}
