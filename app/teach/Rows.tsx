/**
 * Steps of a course draft. They can be reordered by dragging, with buttons, or with Alt and an
 * arrow key.
 */
import { useLayoutEffect, useRef, useState, type DragEvent, type KeyboardEvent } from 'react';
import { change, moved, removed, type Row } from './draft.ts';
import { RowFields, titleOf } from './RowFields.tsx';
import controls from '../style/controls.module.css';
import styles from './teach.module.css';

export interface RowsProps {
  readonly rows: readonly Row[];
  /** Announces a message to screen readers. */
  announce(sentence: string): void;
}

type By = 'up' | 'down';

/** The key of the dragged row and the index that it is over. */
interface Drag {
  readonly key: number;
  readonly over: number;
}

export function Rows({ rows, announce }: RowsProps) {
  const list = useRef<HTMLOListElement>(null);
  const [drag, setDrag] = useState<Drag | null>(null);
  const held = useRef<readonly [key: number, by: By] | null>(null);
  // Restores the focus, which a button loses when its row moves.
  useLayoutEffect(() => {
    if (!held.current) return;
    focusIn(list.current, ...held.current);
    held.current = null;
  }, [rows]);
  const move = ({ key, step }: Row, to: number, by: By) => {
    if (to < 0 || to >= rows.length) return;
    held.current = [key, by];
    change((draft) => moved(draft, key, to));
    announce(`${titleOf(step)} is now step ${to + 1} of ${rows.length}.`);
  };
  const drop = () => {
    const row = rows.find(({ key }) => key === drag?.key);
    if (row && drag) move(row, drag.over, 'up');
    setDrag(null);
  };
  return (
    <ol className={styles['rows']} ref={list}>
      {rows.map((row, place) => (
        <OneRow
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

function focusIn(list: HTMLElement | null, key: number, by: By): void {
  const buttons = list?.querySelectorAll<HTMLButtonElement>(`[data-row="${key}"] [data-by]`);
  const usable = [...(buttons ?? [])].filter(({ disabled }) => !disabled);
  (usable.find(({ dataset }) => dataset['by'] === by) ?? usable[0])?.focus();
}

interface OneRowProps {
  readonly row: Row;
  readonly index: number;
  readonly isLast: boolean;
  readonly drag: Drag | null;
  setDrag(drag: Drag | null): void;
  drop(): void;
  move(row: Row, to: number, by: By): void;
}

function OneRow({ row, index, isLast, drag, setDrag, drop, move }: OneRowProps) {
  const title = titleOf(row.step);
  const take = ({ dataTransfer }: DragEvent) => {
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
    const by = event.altKey ? BY_KEY[event.key] : undefined;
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
          onDragStart={take}
          onDragEnd={() => setDrag(null)}
        >
          ⠿
        </span>
        <strong>{title}</strong>
        <RowButtons row={row} index={index} isLast={isLast} move={move} />
      </div>
      <RowFields row={row} />
    </li>
  );
}

type RowButtonsProps = Pick<OneRowProps, 'row' | 'index' | 'isLast' | 'move'>;

function RowButtons({ row, index, isLast, move }: RowButtonsProps) {
  const title = titleOf(row.step);
  return (
    <>
      <button
        type="button"
        className={controls['icon']}
        data-by="up"
        aria-label={`Move ${title} up`}
        disabled={index === 0}
        onClick={() => move(row, index - 1, 'up')}
      >
        ↑
      </button>
      <button
        type="button"
        className={controls['icon']}
        data-by="down"
        aria-label={`Move ${title} down`}
        disabled={isLast}
        onClick={() => move(row, index + 1, 'down')}
      >
        ↓
      </button>
      <button
        type="button"
        className={controls['icon']}
        aria-label={`Remove ${title}`}
        onClick={() => change((draft) => removed(draft, row.key))}
      >
        ✕
      </button>
    </>
  );
}

const BY_KEY: Readonly<Record<string, By>> = { ArrowUp: 'up', ArrowDown: 'down' };
