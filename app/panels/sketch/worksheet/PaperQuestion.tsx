/** A question on paper: a table with room to write, or with the answers and the listed reasons. */
import { formatAnswer } from '../../../../sim-core/sketches/notation/answer-key.ts';
import type {
  Answer,
  Question,
  QuestionRow,
} from '../../../../sim-core/sketches/notation/answer-key.ts';
import styles from './worksheet.module.css';

interface QuestionProps {
  readonly question: Question;
  readonly showsAnswers: boolean;
}

export function PaperQuestion({ question, showsAnswers }: QuestionProps) {
  return (
    <div className={styles['question']}>
      <h3>{question.ask}</h3>
      <div className={styles['tables']}>
        {splitTable(question).map((rows, index) => (
          <Table key={index} question={{ ...question, rows }} showsAnswers={showsAnswers} />
        ))}
      </div>
    </div>
  );
}

function Table({ question: { columns, rows, listsReasons }, showsAnswers }: QuestionProps) {
  const hasLabels = rows.some(({ label }) => label !== '');
  const hasReasons = showsAnswers && listsReasons;
  return (
    <table>
      {columns.length > 0 && (
        <thead>
          <tr>
            {[...(hasLabels ? [''] : []), ...columns, ...(hasReasons ? ['Reason'] : [])].map(
              (heading, index) => (
                <th key={index}>{heading}</th>
              ),
            )}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map(({ label, cells }, index) => (
          <tr key={index}>
            {hasLabels && <th>{label}</th>}
            {cells.map(({ id, answer }) => (
              <td key={id} data-is={answer.is} data-blank={!showsAnswers || undefined}>
                {showsAnswers ? formatAnswer(answer) : <Blank answer={answer} />}
              </td>
            ))}
            {hasReasons && <td className={styles['reason']}>{cells[0]?.reason}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Of a longer list, the student writes the members. */
const MAX_BOXES = 16;

function Blank({ answer }: { readonly answer: Answer }) {
  if (answer.is === 'unknown') return 'not asked';
  const isListed = answer.is === 'set' && answer.options.length <= MAX_BOXES;
  const options = isListed
    ? [...answer.options, 'none']
    : answer.is === 'yes-no'
      ? ['yes', 'no']
      : [];
  return options.map((option, index) => (
    <span key={index} className={styles['box']}>
      {option}
    </span>
  ));
}

const MIN_ROWS = 3;
const MAX_ROWS = 12;

/** Cuts a narrow table into pieces that stand side by side, so that it uses the paper's width. */
function splitTable({ rows, columns, listsReasons }: Question): (readonly QuestionRow[])[] {
  const hasSets = rows.some(({ cells }) => cells.some(({ answer }) => answer.is === 'set'));
  if (listsReasons || hasSets || columns.length > 2) return [rows];
  const across = columns.length > 1 ? 3 : 4;
  const size = Math.min(MAX_ROWS, Math.max(MIN_ROWS, Math.ceil(rows.length / across)));
  return Array.from({ length: Math.ceil(rows.length / size) }, (_, piece) => {
    return rows.slice(piece * size, (piece + 1) * size);
  });
}
