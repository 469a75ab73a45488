/**
 * Steps of a course draft. They can be reordered by dragging, with buttons, or with Alt and an
 * arrow key.
 */
import { useLayoutEffect, useRef, useState, type DragEvent, type KeyboardEvent } from 'react';
import { Button } from '../../../ui/controls/Button.tsx';
import { lacksCorrectChoice } from './choice-rows.ts';
import { updateDraft, moveRow, removeRow, type Row } from './draft.ts';
import { RowFields, getStepTitle } from './RowFields.tsx';
import styles from './rows.module.css';

export interface RowsProps {
  readonly rows: readonly Row[];
  /** Announces a message to screen readers. */
  announce(sentence: string): void;
}

type Direction = 'up' | 'down';

/** The key of the dragged row and the index that it is over. */
interface Drag {
  readonly key: number;
  readonly over: number;
}

export function Rows({ rows, announce }: RowsProps) {
  const list = useRef<HTMLOListElement>(null);
  const [drag, setDrag] = useState<Drag | null>(null);
  const pendingFocus = useRef<readonly [key: number, by: Direction] | null>(null);
  // Restores the focus, which a button loses when its row moves.
  useLayoutEffect(() => {
    if (!pendingFocus.current) return;
    focusMoveButton(list.current, ...pendingFocus.current);
    pendingFocus.current = null;
  }, [rows]);
  const move = ({ key, step }: Row, to: number, by: Direction) => {
    if (to < 0 || to >= rows.length) return;
    pendingFocus.current = [key, by];
    updateDraft((draft) => moveRow(draft, key, to));
    announce(`${getStepTitle(step)} is now step ${to + 1} of ${rows.length}.`);
  };
  const drop = () => {
    const row = rows.find(({ key }) => key === drag?.key);
    if (row && drag) move(row, drag.over, 'up');
    setDrag(null);
  };
  return (
    <ol className={styles['rows']} ref={list}>
      {rows.map((row, place) => (
        <StepRow
          key={row.key}
          row={row}
          index={place}
          move={move}
          drag={drag}
          setDrag={setDrag}
          drop={drop}
          isLast={place === rows.length - 1}
        />
      ))}
    </ol>
  );
}

function focusMoveButton(list: HTMLElement | null, key: number, by: Direction): void {
  const buttons = list?.querySelectorAll<HTMLButtonElement>(`[data-row="${key}"] [data-by]`);
  const usable = [...(buttons ?? [])].filter(({ disabled }) => !disabled);
  (usable.find(({ dataset }) => dataset['by'] === by) ?? usable[0])?.focus();
}

interface StepRowProps {
  readonly row: Row;
  readonly index: number;
  readonly isLast: boolean;
  readonly drag: Drag | null;
  setDrag(drag: Drag | null): void;
  drop(): void;
  move(row: Row, to: number, by: Direction): void;
}

function StepRow({ row, index, isLast, drag, setDrag, drop, move }: StepRowProps) {
  const title = getStepTitle(row.step);
  const startDrag = ({ dataTransfer }: DragEvent) => {
    dataTransfer.setData('text/plain', title);
    dataTransfer.effectAllowed = 'move';
    setDrag({ key: row.key, over: index });
  };
  const dragOver = (event: DragEvent) => {
    if (!drag) return;
    event.preventDefault();
    if (drag.over !== index) setDrag({ ...drag, over: index });
  };
  const moveByKey = (event: KeyboardEvent) => {
    const by = event.altKey ? DIRECTION_BY_KEY[event.key] : undefined;
    if (!by) return;
    event.preventDefault();
    move(row, by === 'up' ? index - 1 : index + 1, by);
  };
  return (
    <li
      data-row={row.key}
      data-over={drag?.over === index || undefined}
      data-part={'heading' in row.step || undefined}
      onDragOver={dragOver}
      onDrop={drop}
      onKeyDown={moveByKey}
    >
      <div className={styles['row']}>
        <span
          className={styles['grip']}
          draggable
          title="Drag to reorder"
          aria-hidden="true"
          onDragStart={startDrag}
          onDragEnd={() => setDrag(null)}
        >
          ⠿
        </span>
        <strong>{title}</strong>
        <RowButtons row={row} index={index} isLast={isLast} move={move} />
      </div>
      {lacksCorrectChoice(row) && (
        <p className={styles['mistake']}>
          No choice is marked as correct, so this question cannot be graded.
        </p>
      )}
      <RowFields row={row} />
    </li>
  );
}

type RowButtonsProps = Pick<StepRowProps, 'row' | 'index' | 'isLast' | 'move'>;

function RowButtons({ row, index, isLast, move }: RowButtonsProps) {
  const title = getStepTitle(row.step);
  return (
    <>
      <Button
        look="icon"
        data-by="up"
        aria-label={`Move ${title} up`}
        disabled={index === 0}
        onClick={() => move(row, index - 1, 'up')}
      >
        ↑
      </Button>
      <Button
        look="icon"
        data-by="down"
        aria-label={`Move ${title} down`}
        disabled={isLast}
        onClick={() => move(row, index + 1, 'down')}
      >
        ↓
      </Button>
      <Button
        look="icon"
        aria-label={`Remove ${title}`}
        onClick={() => updateDraft((draft) => removeRow(draft, row.key))}
      >
        ✕
      </Button>
    </>
  );
}

const DIRECTION_BY_KEY: Readonly<Record<string, Direction>> = { ArrowUp: 'up', ArrowDown: 'down' };
