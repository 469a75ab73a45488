/** Progress bar that appears when a run takes longer than a moment. */
import { useStore } from 'zustand';
import { current } from '../../session/current.ts';
import { live } from '../../session/live/live.ts';
import styles from './lab.module.css';

export function Busy() {
  const pending = useStore(current, ({ pending: request, comparedSpec, against }) => {
    return request !== null || (comparedSpec !== null && against === null);
  });
  const isComputing = useStore(live, (state) => state.isComputing);
  if (!pending && !isComputing) return null;
  return <div role="progressbar" aria-label="Running" className={styles['busy']} />;
}
