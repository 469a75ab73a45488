/** The choices of a teacher's own question: their wordings, their order and the correct one. */
import { useRef } from 'react';
import { MAX_CHOICES, MAX_LENGTHS } from '../../../../sim-core/teaching/pack.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import controls from '../../../ui/style/controls.module.css';
import styles from '../parts/teach.module.css';
import { addChoice, moveChoice, removeChoice, rewordChoice } from './choice-rows.ts';
import type { QuestionRow } from './choice-rows.ts';
import { replaceRow, updateDraft } from './draft.ts';

export function ChoiceFields({ row }: { readonly row: QuestionRow }) {
  const { choices = [] } = row.step;
  const fields = useRef<HTMLFieldSetElement>(null);
  const move = (from: number, to: number): void => {
    save(moveChoice(row, from, to));
    // The focus follows the choice. At either end, only the other button is enabled.
    const line = fields.current?.querySelectorAll(':scope > div')[to];
    const isUp = to === choices.length - 1 || (to > 0 && to < from);
    line?.querySelectorAll('button')[isUp ? 0 : 1]?.focus();
  };
  return (
    <fieldset ref={fields} className={styles['question']}>
      <legend>Choices (mark the correct one)</legend>
      {choices.map((text, index) => (
        <ChoiceLine key={index} row={row} text={text} index={index} move={move} />
      ))}
      <Button disabled={choices.length >= MAX_CHOICES} onClick={() => save(addChoice(row))}>
        Add a choice
      </Button>
    </fieldset>
  );
}

interface ChoiceLineProps {
  readonly row: QuestionRow;
  readonly text: string;
  readonly index: number;
  move(from: number, to: number): void;
}

function ChoiceLine({ row, text, index, move }: ChoiceLineProps) {
  const count = row.step.choices?.length ?? 0;
  return (
    <div className={styles['choice']}>
      <input
        type="radio"
        name={`right ${row.key}`}
        aria-label={`Choice ${index + 1} is correct`}
        checked={row.solution?.choice === index}
        onChange={() => save({ ...row, solution: { ...row.solution, choice: index } })}
      />
      <input
        className={controls['field']}
        aria-label={`Choice ${index + 1}`}
        maxLength={MAX_LENGTHS.choice}
        value={text}
        onChange={({ target }) => {
          save(rewordChoice(row, index, target.value), `${row.key} choice ${index}`);
        }}
      />
      <Button
        look="icon"
        aria-label={`Move choice ${index + 1} up`}
        disabled={index === 0}
        onClick={() => move(index, index - 1)}
      >
        ↑
      </Button>
      <Button
        look="icon"
        aria-label={`Move choice ${index + 1} down`}
        disabled={index === count - 1}
        onClick={() => move(index, index + 1)}
      >
        ↓
      </Button>
      <Button
        look="icon"
        aria-label={`Remove choice ${index + 1}`}
        disabled={count <= 2}
        onClick={() => save(removeChoice(row, index))}
      >
        ✕
      </Button>
    </div>
  );
}

function save(row: QuestionRow, field = ''): void {
  updateDraft((draft) => replaceRow(draft, row), field);
}
