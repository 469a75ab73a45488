/** The steps of a presented sketch. Page Down reveals each answer, and then the next sketch. */
import { useEffect } from 'react';
import { listCells } from '../../../sim-core/sketches/notation/answer-key.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { keyName } from '../../ui/page/key-name.ts';
import type { ActionsProps } from './Actions.tsx';
import { GoLive } from './GoLive.tsx';
import { linkToAnother, openLink, setPresenting } from './navigation.ts';
import styles from './sketch.module.css';

interface Move {
  readonly label: string;
  go(): void;
}

export function Slides(props: ActionsProps) {
  const back = findBack(props);
  const next = findNext(props);
  const end = (): void => setPresenting(props.exercise.link, false);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const keys: Readonly<Record<string, (() => void) | undefined>> = {
        pageup: back?.go,
        pagedown: next?.go,
        escape: end,
        arrowleft: back?.go,
        arrowright: next?.go,
      };
      const act = keys[keyName(event)];
      if (act) event.preventDefault();
      act?.();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  });
  return (
    <footer className={styles['slides']}>
      <Button onClick={end}>End</Button>
      <GoLive exercise={props.exercise} />
      <Button disabled={!back} onClick={back?.go}>
        Back
      </Button>
      <Button look="primary" disabled={!next} onClick={next?.go}>
        {next?.label ?? 'Next'}
      </Button>
    </footer>
  );
}

function findNext({ exercise, course }: ActionsProps): Move | null {
  const { link, sketch, key, chosen, choose } = exercise;
  const cells = listCells(key);
  const cell = cells[cells.findIndex(({ id }) => id === chosen?.id) + 1];
  if (cell) return { label: chosen ? 'Next answer' : 'First answer', go: () => choose(cell.id) };
  if (course) {
    const { next } = course;
    return next && { label: next.label, go: () => location.assign(next.href) };
  }
  const go = (): void => openLink(linkToAnother(link, sketch.kind, link.level ?? 1));
  return { label: 'Another one', go };
}

function findBack({ exercise, course }: ActionsProps): Pick<Move, 'go'> | null {
  const { key, chosen, choose } = exercise;
  const cells = listCells(key);
  if (chosen) return { go: () => choose(cells[cells.indexOf(chosen) - 1]?.id) };
  const previous = course?.previous;
  return previous ? { go: () => location.assign(previous) } : null;
}
