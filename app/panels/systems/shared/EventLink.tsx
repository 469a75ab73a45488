/** Link to an event in the diagram. Without an event, it is plain text. */
import type { ReactNode } from 'react';
import { jumpTo } from '../../../session/navigate.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import styles from './stores.module.css';

export interface EventLinkProps {
  readonly run: OpenRecording;
  readonly event: number | null;
  /** Tooltip, such as "Go to the write". */
  readonly title: string;
  readonly children: ReactNode;
}

export function EventLink({ run, event, title, children }: EventLinkProps) {
  if (event === null) return <span>{children}</span>;
  return (
    <button type="button" className={styles['to']} title={title} {...jumpTo(run.trace, event)}>
      {children}
    </button>
  );
}
