/** The start of a run's header: the link to the gallery, then the section that the run is in. */
import type { ReactNode } from 'react';
import styles from './breadcrumb.module.css';
import { Logo } from './icons.tsx';

export function Breadcrumb({ children }: { readonly children: ReactNode }) {
  return (
    <>
      <a href="#/" className={styles['brand']} aria-label="Lightcone: all scenarios">
        <Logo /> <span>Lightcone</span>
      </a>
      <p className={styles['place']}>
        {children}
        <span aria-hidden="true">/</span>
      </p>
    </>
  );
}
