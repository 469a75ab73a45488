/**
 * What stands under the diagram. Its legend has more and fewer lines as one looks around, and the
 * picture must not jump at that: the caption keeps the most room that it needed for this run,
 * until the figure gets another size.
 */
import { useRef, useState, type ReactNode } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { useSize } from '../page/use-size.ts';
import styles from './timeline.module.css';

export interface CaptionProps {
  readonly trace: Trace;
  /** The height of the whole figure, in CSS pixels. */
  readonly room: number;
  readonly children: ReactNode;
}

interface Kept {
  readonly trace: Trace;
  readonly room: number;
  readonly width: number;
  readonly height: number;
}

export function Caption({ trace, room, children }: CaptionProps) {
  const words = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(words) ?? { width: 0, height: 0 };
  const [kept, keep] = useState<Kept>({ trace, room, width, height });
  const isOther = kept.trace !== trace || kept.room !== room || kept.width !== width;
  if (isOther || kept.height < height) keep({ trace, room, width, height });
  return (
    <figcaption style={{ minHeight: kept.height }}>
      <div ref={words} className={styles.caption}>
        {children}
      </div>
    </figcaption>
  );
}
