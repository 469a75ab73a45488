/**
 * Caption below the diagram. The legend gains and loses lines as the user pans, and the diagram
 * must not jump. The caption therefore keeps its largest height for this run until the figure is
 * resized.
 */
import { useRef, type ReactNode } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { useMaxHeight } from '../page/use-size.ts';
import styles from './timeline.module.css';

export interface CaptionProps {
  readonly trace: Trace;
  /** The height of the whole figure, in CSS pixels. */
  readonly figureHeight: number;
  readonly children: ReactNode;
}

export function Caption({ trace, figureHeight, children }: CaptionProps) {
  const content = useRef<HTMLDivElement>(null);
  const minHeight = useMaxHeight(content, trace, figureHeight);
  return (
    <figcaption style={{ minHeight }}>
      <div ref={content} className={styles.caption}>
        {children}
      </div>
    </figcaption>
  );
}
