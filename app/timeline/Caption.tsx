/**
 * What stands under the diagram. Its legend has more and fewer lines as one looks around, and the
 * picture must not jump at that: the caption keeps the most room that it needed for this run,
 * until the figure gets another size.
 */
import { useRef, type ReactNode } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { useMostHeight } from '../page/use-size.ts';
import styles from './timeline.module.css';

export interface CaptionProps {
  readonly trace: Trace;
  /** The height of the whole figure, in CSS pixels. */
  readonly room: number;
  readonly children: ReactNode;
}

export function Caption({ trace, room, children }: CaptionProps) {
  const words = useRef<HTMLDivElement>(null);
  const minHeight = useMostHeight(words, trace, room);
  return (
    <figcaption style={{ minHeight }}>
      <div ref={words} className={styles.caption}>
        {children}
      </div>
    </figcaption>
  );
}
