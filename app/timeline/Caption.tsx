/** Caption below the diagram: its controls, a note of what is hidden, and the legend. */
import type { ReactNode } from 'react';
import { count } from '../../sim-core/base/text/format.ts';
import styles from './caption.module.css';
import timeline from './timeline.module.css';

export interface CaptionProps {
  /** Says what the diagram leaves out. It follows the control that shows everything. */
  readonly note?: string | undefined;
  readonly legend: ReactNode;
  readonly children: ReactNode;
}

export function Caption({ note, legend, children }: CaptionProps) {
  return (
    <figcaption className={styles.caption}>
      {children}
      <Note text={note} />
      {legend}
    </figcaption>
  );
}

export function Note({ text }: { readonly text: string | undefined }) {
  if (!text) return null;
  return (
    <p className={styles.note} title={text}>
      {text}
    </p>
  );
}

interface HiddenNoteProps {
  readonly lanes: number;
  readonly onShow: () => void;
}

export function HiddenNote({ lanes, onShow }: HiddenNoteProps) {
  if (lanes === 0) return null;
  return (
    <button type="button" className={timeline.hidden} onClick={onShow}>
      {count(lanes, 'lane')} hidden: show {lanes === 1 ? 'it' : 'them'}
    </button>
  );
}
