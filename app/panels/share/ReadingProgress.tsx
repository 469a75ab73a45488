/** Progress of reading files, with a button to cancel. It appears after a moment. */
import { useStore } from 'zustand';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { imports } from '../../session/recording/import-state.ts';
import styles from './share.module.css';
import controls from '../../ui/style/controls.module.css';

export function ReadingProgress() {
  const reading = useStore(imports, (state) => state.reading);
  if (!reading) return null;
  const { stage, fraction, cancel } = reading;
  return (
    <section className={styles['reading']} aria-label="Opening the file">
      <span>
        <SafeText text={`${stage}…`} />
      </span>
      <progress aria-label="Progress" {...(fraction === undefined ? {} : { value: fraction })} />
      <button type="button" className={controls['button']} onClick={cancel}>
        Cancel
      </button>
    </section>
  );
}
