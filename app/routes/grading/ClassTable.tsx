/** The class table. A student's name opens that student's details below the row. */
import { useState } from 'react';
import type { GradedClass, GradedStudent } from '../../../grading/class/graded-class.ts';
import {
  describeQuestion,
  describeScore,
  findOtherName,
  labelMark,
  listReasons,
  SYMBOLS,
} from '../../../grading/class/summary.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './grading.module.css';
import { StudentDetails } from './StudentDetails.tsx';

export function ClassTable({ graded }: { readonly graded: GradedClass }) {
  const { asked, students } = graded;
  const hasRemarks = students.some((one) => one.flags.length + listReasons(one).length > 0);
  return (
    <>
      <div className={styles['table']}>
        <table aria-label="Marks">
          <thead>
            <tr>
              <th scope="col">Student</th>
              <th scope="col">Right</th>
              {asked.map((question, column) => (
                <th key={column} scope="col" title={describeQuestion(question)} data-mark="">
                  {column + 1}
                </th>
              ))}
              {hasRemarks ? <th scope="col">Check</th> : <td />}
            </tr>
          </thead>
          <tbody>
            {students.map((student, row) => (
              <Row key={row} student={student} graded={graded} />
            ))}
          </tbody>
        </table>
      </div>
      <p className={styles['legend']}>
        {Object.entries(SYMBOLS).map(([label, sign]) => (
          <span key={label}>
            <span data-mark={label}>{sign}</span> {label}
          </span>
        ))}
      </p>
    </>
  );
}

function Row({
  student,
  graded,
}: {
  readonly student: GradedStudent;
  readonly graded: GradedClass;
}) {
  const [isOpen, setOpen] = useState(false);
  const { called, marks, flags } = student;
  const typed = findOtherName(student);
  return (
    <>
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
        </th>
        <td className={styles['score']}>{describeScore(student)}</td>
        {marks.map(labelMark).map((label, column) => (
          <td key={column} data-mark={label}>
            <span role="img" aria-label={label}>
              {SYMBOLS[label]}
            </span>
          </td>
        ))}
        <td className={styles['remarks']}>
          {[...flags, ...listReasons(student)].map((remark, index) => (
            <p key={index}>
              <SafeText text={remark} />
            </p>
          ))}
        </td>
      </tr>
      {isOpen && (
        <tr>
          <td colSpan={marks.length + 3}>
            <StudentDetails student={student} asked={graded.asked} />
          </td>
        </tr>
      )}
    </>
  );
}
