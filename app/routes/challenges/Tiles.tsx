/** Form for ordering steps with buttons, the keyboard or drag and drop. */
import { useLayoutEffect, useRef, useState, type DragEvent, type RefObject } from 'react';
import type { Option, PlayMode } from '../../../sim-core/teaching/challenge.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { stripMarkup } from '../../../sim-core/base/text/strip-markup.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './tiles.module.css';

export interface TilesProps {
  readonly play: Extract<PlayMode, { by: 'tiles' }>;
  readonly onTry: (tiles: readonly string[]) => void;
}

export function Tiles({ play: { tiles }, onTry }: TilesProps) {
  const [ordered, setOrdered] = useState<readonly string[]>([]);
  const unused = tiles.filter(({ id }) => !ordered.includes(id));
  const form = useKeptFocus(ordered);
  const moveTo = (id: string, index: number): void => {
    const others = ordered.filter((one) => one !== id);
    setOrdered([...others.slice(0, index), id, ...others.slice(index)]);
  };
  return (
    <div ref={form} className={styles['tiles']}>
      <section aria-label="The order of the steps">
        <h2>In this order</h2>
        <ol onDragOver={allowDrop} onDrop={(event) => moveTo(readDroppedId(event), ordered.length)}>
          {ordered.map((id, index) => {
            const tile = tiles.find((one) => one.id === id);
            return (
              tile && (
                <OrderedTile
                  key={id}
                  tile={tile}
                  place={index}
                  isLast={index === ordered.length - 1}
                  onMove={(to) => moveTo(id, to)}
                  onDropped={(other) => moveTo(other, index)}
                  onRemove={() => setOrdered(ordered.filter((one) => one !== id))}
                />
              )
            );
          })}
          {ordered.length === 0 && <li className={styles['none']}>Choose the first step.</li>}
        </ol>
      </section>
      <section aria-label="Steps to choose from">
        <h2>Steps</h2>
        <ul>
          {unused.map(({ id, text }) => (
            <li key={id} draggable onDragStart={(event) => startDrag(event, id)}>
              <button type="button" onClick={() => setOrdered([...ordered, id])}>
                <Prose text={text} />
              </button>
            </li>
          ))}
          {unused.length === 0 && <li className={styles['none']}>All steps are used.</li>}
        </ul>
      </section>
      <Button look="primary" disabled={ordered.length === 0} onClick={() => onTry(ordered)}>
        Run it
      </Button>
    </div>
  );
}

/**
 * Adding or removing a step removes the button that was pressed. The focus then goes to the first
 * unused step, or to "Run it".
 */
function useKeptFocus(ordered: readonly string[]): RefObject<HTMLDivElement | null> {
  const form = useRef<HTMLDivElement>(null);
  const previous = useRef(ordered);
  useLayoutEffect(() => {
    const isLost = previous.current !== ordered && document.activeElement === document.body;
    previous.current = ordered;
    const next = form.current?.querySelector<HTMLElement>('ul button, :scope > button');
    if (isLost) next?.focus({ preventScroll: true });
  }, [ordered]);
  return form;
}

interface OrderedTileProps {
  readonly tile: Option;
  readonly place: number;
  readonly isLast: boolean;
  readonly onMove: (to: number) => void;
  /** Called when another tile is dropped on this one. */
  readonly onDropped: (other: string) => void;
  readonly onRemove: () => void;
}

function OrderedTile({ tile, place, isLast, onMove, onDropped, onRemove }: OrderedTileProps) {
  const { id, text } = tile;
  const label = stripMarkup(text);
  return (
    <li
      draggable
      onDragStart={(event) => startDrag(event, id)}
      onDragOver={allowDrop}
      onDrop={(event) => {
        event.stopPropagation();
        onDropped(readDroppedId(event));
      }}
    >
      <span>
        <Prose text={text} />
      </span>
      <button
        type="button"
        aria-label={`Earlier: ${label}`}
        aria-disabled={place === 0}
        onClick={() => onMove(Math.max(0, place - 1))}
      >
        ↑
      </button>
      <button
        type="button"
        aria-label={`Later: ${label}`}
        aria-disabled={isLast}
        onClick={() => onMove(place + 1)}
      >
        ↓
      </button>
      <button type="button" aria-label={`Remove: ${label}`} onClick={onRemove}>
        ✕
      </button>
    </li>
  );
}

function startDrag({ dataTransfer }: DragEvent, id: string): void {
  dataTransfer.setData('text/plain', id);
  dataTransfer.effectAllowed = 'move';
}

function readDroppedId(event: DragEvent): string {
  event.preventDefault();
  return event.dataTransfer.getData('text/plain');
}

function allowDrop(event: DragEvent): void {
  event.preventDefault();
}
