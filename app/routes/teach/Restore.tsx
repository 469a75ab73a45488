/**
 * The button that restores saved answers. Opening a file restores nothing by itself, because
 * teachers open their students' files too.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import { count } from '../../../sim-core/base/text/format.ts';
import type { ChallengeAnswer } from '../../../sim-core/teaching/answer.ts';
import type { StudentAnswers } from '../../../sim-core/teaching/submission.ts';
import { AnswersNotice } from '../../panels/notices/AnswersNotice.tsx';
import { requestGrade } from '../../session/client.ts';
import { reportRunFailure } from '../../session/current.ts';
import { notebook, studentName } from '../../session/answers/notebook.ts';
import { listStarters } from './code/work.ts';
import { findPack, listPacks, packs } from '../../session/courses/packs.ts';
import { hasConflict, restoreAnswers, type Restoration } from './restore-answers.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './parts/teach.module.css';

export interface RestoreProps {
  readonly handed: StudentAnswers;
  onChange(isRestored: boolean): void;
}

export function Restore({ handed, onChange }: RestoreProps) {
  const [restoration, setRestoration] = useState<Restoration | null>(null);
  const [graded, setGraded] = useState<Restoration | null>(null);
  const restore = (): void => {
    const started = restoreAnswers(
      handed,
      gradePoints,
      listStarters(listPacks(packs.getState().opened)),
    );
    setRestoration(started);
    onChange(true);
    started.graded.catch(reportRunFailure).finally(() => setGraded(started));
  };
  const undo = (): void => {
    restoration?.undo();
    setRestoration(null);
    onChange(false);
  };
  return (
    <div className={styles['restore']}>
      <p role="status">
        {restoration ? (
          <Summary handed={handed} added={restoration.added} isGraded={graded === restoration} />
        ) : (
          <Offer handed={handed} />
        )}
      </p>
      <p className={styles['ways']}>
        <button
          type="button"
          className={controls[restoration ? 'button' : 'primary']}
          // The second click of a double click must not undo the first.
          onClick={({ detail }) => detail < 2 && (restoration ? undo() : restore())}
        >
          {restoration ? 'Undo' : 'Restore my answers'}
        </button>
        {restoration && <CourseLink id={handed.pack} />}
      </p>
      <AnswersNotice />
    </div>
  );
}

function Offer({ handed: { name } }: { readonly handed: StudentAnswers }) {
  const ownName = useStore(studentName).trim();
  const isOther = name !== undefined && ownName !== '' && name !== ownName;
  return (
    <>
      If these answers are yours, restore them to continue your work in this browser.{' '}
      {isOther && <strong>{`This browser has the name “${ownName}”, not “${name}”.`}</strong>}
    </>
  );
}

interface SummaryProps {
  readonly handed: StudentAnswers;
  readonly added: number;
  readonly isGraded: boolean;
}

function Summary({ handed, added, isGraded }: SummaryProps) {
  const { answers } = useStore(notebook);
  const conflicts = handed.answers.filter((answer) => hasConflict(answers, answer)).length;
  return (
    <>
      <strong>{`${count(added, 'new answer')} restored.`}</strong>{' '}
      {!isGraded && 'Computing the points for challenges …'}
      {isGraded &&
        conflicts > 0 &&
        `This browser already had another answer to ${count(conflicts, 'question')}. ` +
          'The answer that was here first counts.'}
    </>
  );
}

function CourseLink({ id }: { readonly id: string | undefined }) {
  const { opened } = useStore(packs);
  const pack = id === undefined ? null : findPack(id, opened);
  if (pack) return <a href={`#/teach?course=${pack.id}`}>{`Continue “${pack.title}”`}</a>;
  if (id === undefined) return <a href="#/teach">Continue with a course</a>;
  return <span>To see your progress, open the course’s file or link again.</span>;
}

async function gradePoints(attempt: ChallengeAnswer): Promise<number | null> {
  const grade = await requestGrade(attempt).answer;
  return grade.ok && grade.value.solved ? grade.value.points : null;
}
