/** A sketch's figure, with its caption and the reason for the chosen answer. */
import { useMemo } from 'react';
import { stateAnswer } from '../../../sim-core/sketches/notation/answer-key.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import styles from './figure.module.css';
import { layOutSketch } from '../../panels/sketch/figure/lay-out.ts';
import { PicturePane } from './PicturePane.tsx';
import type { Exercise } from './use-exercise.ts';

export interface FigureProps {
  readonly exercise: Exercise;
  /** True if the text has a mistake, so that the figure shows an earlier text. */
  readonly isStale: boolean;
}

export function Figure({ exercise, isStale }: FigureProps) {
  const { sketch, chosen, isAsking, isPresented } = exercise;
  const focus = chosen?.focus ?? null;
  const picture = useMemo(
    () => layOutSketch(sketch, { showsAnswers: !isAsking, focus, isStep: isPresented }),
    [sketch, isAsking, focus, isPresented],
  );
  return (
    <figure className={styles['figure']} data-stale={isStale || undefined}>
      {sketch.caption.length > 0 && (
        <h2>
          <SafeText text={sketch.caption.join(' ')} />
        </h2>
      )}
      <PicturePane exercise={exercise} picture={picture} />
      <p role="status" className={styles['reason']}>
        {chosen && <strong>{`${stateAnswer(chosen)} `}</strong>}
        {chosen && <SafeText text={chosen.reason} />}
        {!chosen && !isAsking && <span className={styles['hint']}>{HINTS[sketch.kind]}</span>}
      </p>
    </figure>
  );
}

const HINTS = {
  diagram: 'Click an answer to see why, or an event to see what is concurrent with it.',
  history: 'Click an answer to see its order on the figure.',
  logs: 'Click an answer to see why.',
} as const;
