/** Building blocks of an Explore section: a heading with the result, and a progress bar. */
import { useId, type ReactNode } from 'react';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './explore.module.css';

export interface FindingProps {
  /** Fixed accessible name of the section, such as "Other orders". */
  readonly name: string;
  /** The result as a sentence, or the question while there is no result. */
  readonly title: string;
  /** Explanation of the result. */
  readonly note?: ReactNode;
  readonly children?: ReactNode;
}

export function Finding({ name, title, note, children }: FindingProps) {
  return (
    <section aria-label={name} className={styles['finding']}>
      <h2>{title}</h2>
      {note && <p className={styles['note']}>{note}</p>}
      {children}
    </section>
  );
}

export interface ProgressProps {
  /** Progress as text: "3,200 of 10,000 runs". */
  readonly label: string;
  /** Fraction from 0 to 1, or null if the total is unknown. */
  readonly fraction: number | null;
  /** Omitted if the work is too short to stop. */
  readonly onStop?: () => void;
}

export function Progress({ label, fraction, onStop }: ProgressProps) {
  const id = useId();
  return (
    <div className={styles['progress']}>
      <progress aria-labelledby={id} value={fraction ?? undefined} />
      <span id={id}>{label}</span>
      {onStop && <Button onClick={onStop}>Stop</Button>}
    </div>
  );
}
