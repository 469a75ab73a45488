/** Breadcrumb in a run's header: a link to the gallery, then the run's section. */
import type { ReactNode } from 'react';
import styles from './breadcrumb.module.css';
import { Logo } from './icons.tsx';

export function Breadcrumb({ children }: { readonly children: ReactNode }) {
  return (
    <>
      <a href="#/" className={styles['brand']} aria-label="Lightcone: all lessons">
        <Logo /> <span>Lightcone</span>
      </a>
      <p className={styles['place']}>
        {children}
        <span aria-hidden="true">/</span>
      </p>
    </>
  );
}
