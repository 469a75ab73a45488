/** A sketch's questions, as tables of answers or of fields to fill in. */
import { useId, type ReactNode } from 'react';
import { listCells, stateAnswer } from '../../../sim-core/sketches/notation/answer-key.ts';
import type { AnswerKey, Cell, Question } from '../../../sim-core/sketches/notation/answer-key.ts';
import { FORMERLY_MISREAD } from '../../../sim-core/sketches/former-reading.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { AnswerCell } from './AnswerCell.tsx';
import styles from './questions.module.css';
import { ReplyField } from './ReplyField.tsx';
import type { Exercise } from './use-exercise.ts';

export interface QuestionsProps {
  readonly exercise: Exercise;
  /** Warnings are for the author, and may hint at an answer. */
  readonly showsWarnings: boolean;
  /** The buttons below the questions. */
  readonly children: ReactNode;
}

export function Questions({ exercise, showsWarnings, children }: QuestionsProps) {
  const { sketch, key, formerKey, isAsking, isPresented } = exercise;
  const hidden = new Set(listHidden(exercise));
  return (
    <section className={styles['questions']} aria-label={isAsking ? 'Questions' : 'Answers'}>
      <div className={styles['tables']}>
        {formerKey && (
          <Remarks
            className={styles['warning']}
            texts={[describeCorrection(exercise, formerKey)]}
          />
        )}
        {showsWarnings && <Remarks className={styles['warning']} texts={sketch.warnings} />}
        {key.givens.length > 0 && (isAsking || !isPresented) && (
          <p className={styles['given']}>{key.givens.join(' ')}</p>
        )}
        {key.questions.map((question) => (
          <QuestionTable
            key={question.ask}
            exercise={exercise}
            question={question}
            hidden={hidden}
          />
        ))}
        {!isAsking && hidden.size === 0 && <Remarks className={styles['note']} texts={key.notes} />}
      </div>
      {children}
    </section>
  );
}

/** Gives the first answer of 0.4.0 that has changed, unless the answers are hidden. */
function describeCorrection(
  { key, isAsking, isPresented }: Exercise,
  formerKey: AnswerKey,
): string {
  const answers = listCells(key).map(stateAnswer);
  const changed = listCells(formerKey)
    .map(stateAnswer)
    .find((one) => !answers.includes(one));
  return isAsking || isPresented || !changed
    ? FORMERLY_MISREAD
    : `${FORMERLY_MISREAD} It said “${changed}”`;
}

/** The cells that a presentation has not reached. The figure shows all stamps at once. */
function listHidden({ key, chosen, isPresented }: Exercise): Cell[] {
  if (!isPresented || chosen?.focus?.on === 'stamp') return [];
  const cells = listCells(key);
  return cells.slice(cells.findIndex((cell) => cell === chosen) + 1);
}

interface RemarksProps {
  readonly className: string | undefined;
  readonly texts: readonly string[];
}

function Remarks({ className, texts }: RemarksProps) {
  return texts.map((text) => (
    <p key={text} role="note" className={className}>
      <SafeText text={text} />
    </p>
  ));
}

interface QuestionTableProps {
  readonly exercise: Exercise;
  readonly question: Question;
  readonly hidden: ReadonlySet<Cell>;
}

function QuestionTable({ exercise, question, hidden }: QuestionTableProps) {
  const id = useId();
  const { ask, columns, rows } = question;
  const hasLabels = rows.some(({ label }) => label !== '');
  const listsReasons = question.listsReasons && !exercise.link.ask && !exercise.isPresented;
  const hasFields = exercise.isAsking && !exercise.isPresented;
  return (
    <div className={styles['question']} data-reasons={listsReasons || undefined}>
      <h2 id={id}>{ask}</h2>
      <table aria-labelledby={id}>
        {columns.length > 0 && (
          <thead>
            <tr>
              {hasLabels && <td />}
              {columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
              {listsReasons && <td />}
            </tr>
          </thead>
        )}
        <tbody>
          {rows.map(({ label, cells }) => (
            <tr key={label}>
              {hasLabels && <th scope="row">{label}</th>}
              {cells.map((cell) => (
                <td key={cell.id}>
                  {hasFields ? (
                    <ReplyField exercise={exercise} cell={cell} />
                  ) : (
                    <AnswerCell exercise={exercise} cell={cell} isHidden={hidden.has(cell)} />
                  )}
                </td>
              ))}
              {listsReasons && (
                <td className={styles['because']}>
                  <SafeText text={cells[0]?.reason ?? ''} />
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
