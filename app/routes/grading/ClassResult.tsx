/** A graded class: the table, what needs a person's attention, and the answers worth discussing. */
import { useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { applyTextCredits, listFreeText } from '../../../grading/class/free-text.ts';
import { writeGradebook } from '../../../grading/class/gradebook.ts';
import type { GradedClass } from '../../../grading/class/graded-class.ts';
import { describeMissedCells } from '../../../grading/class/sketch-summary.ts';
import {
  describeColumn,
  describeMisconception,
  describePartial,
  describePasses,
  describeQuestion,
  describeSize,
} from '../../../grading/class/summary.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { ManualLink } from '../../ui/controls/ManualLink.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { fileName, save } from '../../ui/page/save.ts';
import { ClassTable } from './ClassTable.tsx';
import styles from './grading.module.css';
import { NewTabLink } from './StudentDetails.tsx';
import { textCredits } from './text-credits.ts';
import { TextMarks } from './TextMarks.tsx';

interface ResultProps {
  readonly graded: GradedClass;
}

export function ClassResult({
  graded: computed,
  unreadable,
}: ResultProps & { readonly unreadable: readonly string[] }) {
  const credits = useStore(textCredits);
  const graded = useMemo(() => applyTextCredits(computed, credits), [computed, credits]);
  const { title, students, asked, warnings } = graded;
  const saveCsv = (): void => {
    const csv = new Blob([writeGradebook(graded)], { type: 'text/csv' });
    const kind = describePartial(graded) === null ? 'marks' : 'partial marks';
    save(fileName([title ?? 'class', kind], 'csv'), csv);
  };
  const nothing = (
    <p role="alert">
      {graded.needsAssignment
        ? 'To grade code, first choose its assignment under “Grade against”.'
        : 'There is nothing to grade in these files.'}{' '}
      <ManualLink to="guide/grading" />
    </p>
  );
  if (students.length === 0 || (asked.length === 0 && graded.needsAssignment)) {
    return (
      <>
        {nothing}
        <Sentences heading="Unreadable input" sentences={unreadable} />
        <Sentences heading="Warnings" sentences={warnings} />
      </>
    );
  }
  return (
    <>
      {asked.length === 0 && nothing}
      <div className={styles['head']}>
        <h2>
          <SafeText text={title ? `${title}: ${describeSize(graded)}` : describeSize(graded)} />
        </h2>
        <Button look="primary" onClick={saveCsv}>
          Save CSV
        </Button>
      </div>
      {unreadable.length > 0 && (
        <p className={styles['notice']}>Some input was unreadable. Its rows are flagged.</p>
      )}
      <ClassTable graded={graded} />
      <Sentences heading="Unreadable input" sentences={unreadable} />
      <Questions graded={graded} />
      <Misconceptions graded={graded} />
      <MissedCells graded={graded} />
      <FreeText graded={graded} />
      <Sentences heading="Warnings" sentences={warnings} />
    </>
  );
}

function Part({ heading, children }: { readonly heading: string; readonly children: ReactNode }) {
  return (
    <div className={styles['part']}>
      <h2>
        <SafeText text={heading} />
      </h2>
      {children}
    </div>
  );
}

function Sentences(props: { readonly heading: string; readonly sentences: readonly string[] }) {
  if (props.sentences.length === 0) return null;
  return (
    <Part heading={props.heading}>
      <ul>
        {props.sentences.map((sentence, index) => (
          <li key={index}>
            <SafeText text={sentence} />
          </li>
        ))}
      </ul>
    </Part>
  );
}

function Questions({ graded }: ResultProps) {
  if (graded.asked.length === 0) return null;
  return (
    <Part heading="Questions">
      <ol>
        {graded.asked.map((question, column) => (
          <li key={column}>
            <SafeText text={describeQuestion(question)} />{' '}
            <strong>{describeColumn(graded, column)}</strong>
            <p className={styles['soft']}>
              <SafeText text={describePasses(graded, column) ?? ''} />
            </p>
          </li>
        ))}
      </ol>
    </Part>
  );
}

function Misconceptions({ graded: { commonest } }: ResultProps) {
  if (commonest.length === 0) return null;
  return (
    <Part heading="Most common wrong answers">
      <ul>
        {commonest.map((misconception, index) => {
          const { who, words } = describeMisconception(misconception);
          const { link } = misconception.marked;
          return (
            <li key={index}>
              <strong>{who}</strong> <SafeText text={words} />{' '}
              {link !== null && <NewTabLink link={link}>See the run</NewTabLink>}
            </li>
          );
        })}
      </ul>
    </Part>
  );
}

function MissedCells({ graded }: ResultProps) {
  const missed = describeMissedCells(graded);
  if (missed.length === 0) return null;
  return (
    <Part heading="Most missed cells, and their answers">
      <ul>
        {missed.map(({ who, words, link }, index) => (
          <li key={index}>
            <strong>{who}</strong> <SafeText text={words} />{' '}
            <NewTabLink link={link}>See why</NewTabLink>
          </li>
        ))}
      </ul>
    </Part>
  );
}

function FreeText({ graded }: ResultProps) {
  return listFreeText(graded).map((question) => (
    <Part key={question.heading} heading={question.heading}>
      <TextMarks question={question} students={graded.students} />
    </Part>
  ));
}
