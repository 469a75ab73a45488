/** One answer, with the student's mark. A click explains it on the figure. */
import {
  formatAnswer,
  formatSet,
  type Cell,
} from '../../../sim-core/sketches/notation/answer-key.ts';
import type { Reply } from '../../../sim-core/sketches/mark.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './questions.module.css';
import type { Exercise } from './use-exercise.ts';

export interface CellProps {
  readonly exercise: Exercise;
  readonly cell: Cell;
}

export function AnswerCell({
  exercise: { marks, chosen, choose },
  cell,
  isHidden,
}: CellProps & { readonly isHidden: boolean }) {
  const marked = marks?.cells.find((one) => one.cell.id === cell.id);
  const isChosen = chosen?.id === cell.id;
  return (
    <button
      ref={isChosen ? reveal : undefined}
      type="button"
      className={styles['answer']}
      data-answer={cell.answer.is}
      data-mark={marked && (marked.isRight ? 'right' : 'wrong')}
      aria-pressed={isChosen}
      onClick={() => choose(isChosen ? undefined : cell.id)}
    >
      <span className={controls['hidden']}>{`${cell.name}: `}</span>
      {marked && (
        <span role="img" aria-label={marked.isRight ? 'right,' : 'wrong,'}>
          {marked.isRight ? '✓' : '✕'}
        </span>
      )}
      {marked && !marked.isRight && (
        <span className={styles['reply']}>{`${formatReply(marked.reply)} →`}</span>
      )}
      <span>{isHidden ? '?' : formatAnswer(cell.answer)}</span>
    </button>
  );
}

function reveal(button: HTMLElement | null): void {
  button?.scrollIntoView({ block: 'nearest' });
}

function formatReply(reply: Reply | null): string {
  if (reply === null) return 'blank';
  return typeof reply === 'string' ? reply : formatSet(reply);
}
