/** Caption below the diagram: its controls, a note of what is hidden, and the legend. */
import type { ReactNode } from 'react';
import styles from './caption.module.css';

export interface CaptionProps {
  /** Says what the diagram leaves out. It follows the control that shows everything. */
  readonly note: string | undefined;
  readonly legend: ReactNode;
  readonly children: ReactNode;
}

export function Caption({ note, legend, children }: CaptionProps) {
  return (
    <figcaption className={styles.caption}>
      {children}
      {note && (
        <p className={styles.note} title={note}>
          {note}
        </p>
      )}
      {legend}
    </figcaption>
  );
}
