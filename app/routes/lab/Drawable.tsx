/** Canvas check. Renders the diagram if canvas is available, and otherwise points to the tables. */
import type { ReactNode } from 'react';
import styles from './lab.module.css';

let drawable: boolean | null = null;

function hasCanvas(): boolean {
  return (drawable ??= document.createElement('canvas').getContext('2d') !== null);
}

export function Drawable({ children }: { readonly children: ReactNode }) {
  if (hasCanvas()) return children;
  return (
    <div className={styles['undrawn']} role="note">
      <p>The diagram needs canvas, which this browser does not provide.</p>
      <p>The story and the tables, which open below, contain the same information.</p>
    </div>
  );
}
