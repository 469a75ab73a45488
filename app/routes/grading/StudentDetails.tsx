/** One student's answers, with the steps of each failure and a link to the code. */
import type { GradedCode, GradedQuestion } from '../../../grading/class/graded-class.ts';
import type { GradedStudent, Mark } from '../../../grading/class/graded-class.ts';
import { describeCells, describeWrongCell } from '../../../grading/class/sketch-summary.ts';
import {
  describeQuestion,
  formatSaved,
  labelMark,
  stripMarkup,
} from '../../../grading/class/summary.ts';
import { writeSketchLink } from '../../../sim-core/sketches/notation/link.ts';
import { packCode } from '../../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-link.ts';
import type { SketchMarks } from '../../../sim-core/teaching/mark-sketches.ts';
import { formatCredit } from '../../../sim-core/teaching/sketch-step.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import styles from './grading.module.css';

interface DetailsProps {
  readonly student: GradedStudent;
  readonly asked: readonly GradedQuestion[];
}

export function StudentDetails({ student, asked }: DetailsProps) {
  const { id, email, files, saved, marks } = student;
  const dated = files.map((file, index) => {
    const time = saved[index];
    return time ? `${file}, saved ${formatSaved(time)}` : file;
  });
  return (
    <div className={styles['details']}>
      <p className={styles['soft']}>
        <SafeText
          text={[id && `ID ${id}`, email, ...dated].filter((one) => one !== null).join(' · ')}
        />
      </p>
      {asked.map((question, column) => {
        const marked = marks[column];
        if (!marked) return null;
        return (
          <div key={column}>
            <p>
              <strong>
                <SafeText text={`${column + 1}. ${describeQuestion(question)}`} />
              </strong>{' '}
              <span data-mark={labelMark(marked)}>{labelMark(marked)}</span>
              {marked.credit !== undefined && `, ${formatCredit(marked.credit)}`}
            </p>
            <Answer marked={marked} />
          </div>
        );
      })}
    </div>
  );
}

function Answer({ marked }: { readonly marked: Mark }) {
  const { mark, said, right, reason, link, code, sketches, isByHand } = marked;
  if (code) return <Code code={code} />;
  if (sketches) return <Sketches sketches={sketches} />;
  const instead = mark === 'wrong' && !isByHand && right !== '' ? `, instead of “${right}”` : '';
  const isTyped = mark === 'unread' || isByHand;
  const words = `“${said.replaceAll(/\s+/g, ' ')}”${instead}`;
  return (
    <p>
      <SafeText text={reason ?? (isTyped ? words : stripMarkup(words))} />{' '}
      {link !== null && <NewTabLink link={link}>See the run</NewTabLink>}
    </p>
  );
}

function Sketches({ sketches }: { readonly sketches: SketchMarks }) {
  return sketches.map((sketch, index) => (
    <div key={index}>
      <p>
        {`Sketch ${index + 1}: ${describeCells(sketch)}. `}
        {sketch?.difference && 'The text is not the course’s. '}
        {sketch && (
          <NewTabLink link={writeSketchLink({ text: sketch.text, reading: sketch.reading })}>
            See the sketch
          </NewTabLink>
        )}
      </p>
      {sketch && sketch.wrong.length > 0 && (
        <ul>
          {sketch.wrong.map((cell) => (
            <li key={cell.id}>
              <SafeText text={describeWrongCell(cell)} />
            </li>
          ))}
        </ul>
      )}
    </div>
  ));
}

/** The playground asks before it runs a link's code, and a link changes no draft. */
function Code({ code: { sentence, failure, source, from } }: { readonly code: GradedCode }) {
  const link = `#/${PROTOCOL_ID}?code=${packCode(source)}`;
  return (
    <>
      <p>
        <SafeText text={sentence} />
      </p>
      {failure?.steps && (
        <ol>
          {failure.steps.map((step, index) => (
            <li key={index}>
              <SafeText text={step} />
            </li>
          ))}
        </ol>
      )}
      <p className={styles['soft']}>
        <NewTabLink link={link}>Open the code</NewTabLink> <SafeText text={`from ${from}`} />
      </p>
    </>
  );
}

/** The table stays open in its own tab. */
export function NewTabLink({
  link,
  children,
}: {
  readonly link: string;
  readonly children: string;
}) {
  return (
    <a href={link} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}
