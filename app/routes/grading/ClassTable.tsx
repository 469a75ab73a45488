/** The class table. A student's name opens that student's details below the row. */
import { useState } from 'react';
import type { GradedClass, GradedStudent } from '../../../grading/class/graded-class.ts';
import {
  describeQuestion,
  describeScore,
  findOtherName,
  formatSaved,
  hasPartialCredit,
  labelMark,
  listLabels,
  listReasons,
  SYMBOLS,
} from '../../../grading/class/summary.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './grading.module.css';
import { StudentDetails } from './StudentDetails.tsx';

export function ClassTable({ graded }: { readonly graded: GradedClass }) {
  const { asked, students } = graded;
  return (
    <>
      <div className={styles['table']}>
        <table aria-label="Marks">
          <thead>
            <tr>
              <th scope="col">Student</th>
              <th scope="col">{hasPartialCredit(graded) ? 'Points' : 'Right'}</th>
              {asked.map((question, column) => (
                <th key={column} scope="col" title={describeQuestion(question)} data-mark="">
                  {column + 1}
                </th>
              ))}
              <th scope="col" className={styles['rest']}>
                Saved
              </th>
            </tr>
          </thead>
          {students.map((student, row) => (
            <Row key={row} student={student} graded={graded} />
          ))}
        </table>
      </div>
      <p className={styles['legend']}>
        {listLabels(graded).map((label) => (
          <span key={label}>
            <span data-mark={label}>{SYMBOLS[label]}</span> {label}
          </span>
        ))}
      </p>
    </>
  );
}

interface RowProps {
  readonly student: GradedStudent;
  readonly graded: GradedClass;
}

/** The remarks have a line of their own, which stays in view while a wide table scrolls. */
function Row({ student, graded }: RowProps) {
  const [isOpen, setOpen] = useState(false);
  const { called, marks, flags, saved, isGraded } = student;
  const remarks = [...flags.map((flag) => `! ${flag}`), ...listReasons(student)];
  const typed = findOtherName(student);
  return (
    <tbody>
      <tr>
        <th scope="row">
          <button
            type="button"
            className={controls['link']}
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            <bdi>{typed === null ? called : `${called} [${typed}]`}</bdi>
          </button>
          {flags.length > 0 && (
            <span role="img" aria-label="flagged" className={styles['flag']}>
              !
            </span>
          )}
        </th>
        <td className={styles['score']}>{describeScore(student)}</td>
        {marks.map(labelMark).map((label, column) => (
          <td key={column} data-mark={label}>
            {isGraded && (
              <span role="img" aria-label={label}>
                {SYMBOLS[label]}
              </span>
            )}
          </td>
        ))}
        <td className={styles['saved']}>
          {saved.map((time, index) => time && <div key={index}>{formatSaved(time)}</div>)}
        </td>
      </tr>
      {remarks.length > 0 && (
        <tr>
          <td colSpan={marks.length + 3}>
            <div className={styles['remarks']}>
              {remarks.map((remark, index) => (
                <p key={index}>
                  <SafeText text={remark} />
                </p>
              ))}
            </div>
          </td>
        </tr>
      )}
      {isOpen && (
        <tr>
          <td colSpan={marks.length + 3}>
            <StudentDetails student={student} asked={graded.asked} />
          </td>
        </tr>
      )}
    </tbody>
  );
}
