/** A warning that the page's address leads nowhere on another machine. */
import type { ReactNode } from 'react';
import { isLoopback } from '../../ui/page/loopback.ts';
import styles from './share.module.css';

/** @param children what a recipient can do */
export function LocalAddress({ children }: { readonly children?: ReactNode }) {
  // A server that listens on all interfaces can also be opened by these two names.
  const isLocal = isLoopback(location.href) || ['0.0.0.0', '[::]'].includes(location.hostname);
  if (!isLocal) return null;
  return (
    <p role="note" className={styles['warning']}>
      <strong>This address works only on this machine.</strong> {children} For links that work
      everywhere,{' '}
      <a href="#/docs/guide/hosting" target="_blank" rel="noopener">
        host Lightcone
      </a>
      .
    </p>
  );
}

export function LocalRunAddress() {
  return (
    <LocalAddress>
      A recipient who has Lightcone can open the run with{' '}
      <code>node lightcone open "&lt;link&gt;"</code>.
    </LocalAddress>
  );
}
