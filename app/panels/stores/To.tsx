/** Words that lead to an event in the timeline; without one, just words. */
import type { ReactNode } from 'react';
import { jumpTo } from '../../session/navigate.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import styles from './stores.module.css';

export interface ToProps {
  readonly run: OpenRecording;
  readonly event: number | null;
  /** Where it leads, for those who point at it: "Who wrote it". */
  readonly title: string;
  readonly children: ReactNode;
}

export function To({ run, event, title, children }: ToProps) {
  if (event === null) return <span>{children}</span>;
  return (
    <button type="button" className={styles['to']} title={title} {...jumpTo(run.trace, event)}>
      {children}
    </button>
  );
}
