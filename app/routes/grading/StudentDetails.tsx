/** One student's answers, with the steps of each failure and a link to the code. */
import type { GradedCode, GradedQuestion } from '../../../grading/class/graded-class.ts';
import type { GradedStudent, Mark } from '../../../grading/class/graded-class.ts';
import { describeQuestion, labelMark, stripMarkup } from '../../../grading/class/summary.ts';
import { packCode, PROTOCOL_ID } from '../../../sim-core/spec/protocol-code.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import styles from './grading.module.css';

interface DetailsProps {
  readonly student: GradedStudent;
  readonly asked: readonly GradedQuestion[];
}

export function StudentDetails({ student: { id, email, files, marks }, asked }: DetailsProps) {
  return (
    <div className={styles['details']}>
      <p className={styles['soft']}>
        <SafeText
          text={[id && `ID ${id}`, email, ...files].filter((one) => one !== null).join(' · ')}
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
            </p>
            {marked.code ? <Code code={marked.code} /> : <Answer marked={marked} />}
          </div>
        );
      })}
    </div>
  );
}

function Answer({ marked: { mark, said, right, reason, link } }: { readonly marked: Mark }) {
  const instead = mark === 'wrong' && right !== '' ? `, instead of “${right}”` : '';
  const words = `“${said.replaceAll(/\s+/g, ' ')}”${instead}`;
  return (
    <p>
      <SafeText text={reason ?? (mark === 'unread' ? words : stripMarkup(words))} />{' '}
      {link !== null && <NewTabLink link={link}>See the run</NewTabLink>}
    </p>
  );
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
