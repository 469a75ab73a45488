/** Highlight for a value that the step at the playhead changed. */
import type { ReactNode } from 'react';
import styles from './stores.module.css';
import controls from '../../../ui/style/controls.module.css';

export interface ChangedProps {
  readonly is: boolean;
  readonly children: ReactNode;
}

export function Changed({ is, children }: ChangedProps) {
  if (!is) return <>{children}</>;
  return (
    <mark className={styles['changed']}>
      {children}
      <span className={controls['hidden']}> (changed)</span>
    </mark>
  );
}
