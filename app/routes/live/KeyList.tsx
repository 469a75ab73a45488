/** Help for the live screen: what the system is, the gestures and the keys. */
import { useStore } from 'zustand';
import { live } from '../../session/live/live.ts';
import { ManualLink } from '../../ui/controls/ManualLink.tsx';
import { KEYS } from './keys.ts';
import controls from '../../ui/style/controls.module.css';
import styles from '../lab/keys/help.module.css';

export function KeyList() {
  const about = useStore(live, ({ setup }) => setup?.lesson.setting);
  return (
    <>
      <p>{about}</p>
      <p className={styles['words']}>
        Click a node or a message to act on it. Draw a line between the nodes to partition them.
        Commands that you give while the run is paused start together. The manual lists{' '}
        <ManualLink to="reference/live">every action and command</ManualLink>.
      </p>
      <h3 className={controls['heading']}>Keys</h3>
      <dl className={styles['keys']}>
        {KEYS.map(({ label, does }) => (
          <div key={label}>
            <dt>
              <kbd>{label}</kbd>
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
