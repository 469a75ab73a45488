/** Loading skeleton of the lab, shown until the first run is ready. */
import { Logo } from '../../ui/controls/icons.tsx';
import styles from './skeleton.module.css';

export function Skeleton() {
  return (
    <main className={styles['skeleton']} aria-busy="true">
      <div className={styles['head']}>
        <Logo />
        <p role="status">Running …</p>
      </div>
      <div role="progressbar" aria-label="Running" className={styles['progress']} />
      <div className={styles['room']} aria-hidden="true">
        <div className={styles['side']} />
        <div className={styles['picture']}>
          <i />
          <i />
          <i />
        </div>
        <div className={styles['foot']} />
      </div>
    </main>
  );
}
