/** Form for ordering steps with buttons, the keyboard or drag and drop. */
import { useState, type DragEvent } from 'react';
import type { Option, Play } from '../../sim-core/teaching/challenge.ts';
import { Prose } from '../panels/story/Prose.tsx';
import controls from '../style/controls.module.css';
import { unmarked } from '../words/unmarked.ts';
import styles from './challenges.module.css';

export interface TilesProps {
  readonly play: Extract<Play, { by: 'tiles' }>;
  readonly onTry: (tiles: readonly string[]) => void;
}

export function Tiles({ play: { tiles }, onTry }: TilesProps) {
  const [laid, setLaid] = useState<readonly string[]>([]);
  const left = tiles.filter(({ id }) => !laid.includes(id));
  const moveTo = (id: string, place: number): void => {
    const others = laid.filter((one) => one !== id);
    setLaid([...others.slice(0, place), id, ...others.slice(place)]);
  };
  return (
    <div className={styles['tiles']}>
      <section aria-label="The order of the steps">
        <h2>In this order</h2>
        <ol onDragOver={allow} onDrop={(event) => moveTo(dragged(event), laid.length)}>
          {laid.map((id, place) => {
            const tile = tiles.find((one) => one.id === id);
            return (
              tile && (
                <Laid
                  key={id}
                  tile={tile}
                  place={place}
                  isLast={place === laid.length - 1}
                  onMove={(to) => moveTo(id, to)}
                  onDropped={(other) => moveTo(other, place)}
                  onRemove={() => setLaid(laid.filter((one) => one !== id))}
                />
              )
            );
          })}
          {laid.length === 0 && <li className={styles['none']}>Choose the first step.</li>}
        </ol>
      </section>
      <section aria-label="Steps to choose from">
        <h2>Steps</h2>
        <ul>
          {left.map(({ id, text }) => (
            <li key={id} draggable onDragStart={(event) => drag(event, id)}>
              <button type="button" onClick={() => setLaid([...laid, id])}>
                <Prose text={text} />
              </button>
            </li>
          ))}
          {left.length === 0 && <li className={styles['none']}>All steps are used.</li>}
        </ul>
      </section>
      <button
        type="button"
        className={controls['primary']}
        disabled={laid.length === 0}
        onClick={() => onTry(laid)}
      >
        Run it
      </button>
    </div>
  );
}

interface LaidProps {
  readonly tile: Option;
  readonly place: number;
  readonly isLast: boolean;
  readonly onMove: (to: number) => void;
  /** Called when another tile is dropped on this one. */
  readonly onDropped: (other: string) => void;
  readonly onRemove: () => void;
}

function Laid({ tile, place, isLast, onMove, onDropped, onRemove }: LaidProps) {
  const { id, text } = tile;
  const plain = unmarked(text);
  return (
    <li
      draggable
      onDragStart={(event) => drag(event, id)}
      onDragOver={allow}
      onDrop={(event) => {
        event.stopPropagation();
        onDropped(dragged(event));
      }}
    >
      <span>
        <Prose text={text} />
      </span>
      <button
        type="button"
        aria-label={`Earlier: ${plain}`}
        disabled={place === 0}
        onClick={() => onMove(place - 1)}
      >
        ↑
      </button>
      <button
        type="button"
        aria-label={`Later: ${plain}`}
        disabled={isLast}
        onClick={() => onMove(place + 1)}
      >
        ↓
      </button>
      <button type="button" aria-label={`Remove: ${plain}`} onClick={onRemove}>
        ✕
      </button>
    </li>
  );
}

function drag({ dataTransfer }: DragEvent, id: string): void {
  dataTransfer.setData('text/plain', id);
  dataTransfer.effectAllowed = 'move';
}

function dragged(event: DragEvent): string {
  event.preventDefault();
  return event.dataTransfer.getData('text/plain');
}

function allow(event: DragEvent): void {
  event.preventDefault();
}
