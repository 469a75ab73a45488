/** Loading indicator. An animated line appears if loading takes longer than a moment. */
import { useLayoutEffect } from 'react';
import { trackPending } from '../page/loads.ts';
import styles from './fetching.module.css';

export function Fetching() {
  // A loaded component renders slightly later. The page is not idle until then.
  useLayoutEffect(trackPending, []);
  return <div role="progressbar" aria-label="Loading" className={styles['busy']} />;
}
