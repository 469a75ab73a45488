/** Progress of reading files, with a button to cancel. It appears after a moment. */
import { useStore } from 'zustand';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { imports } from '../../session/recording/import-state.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './share.module.css';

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
      <Button onClick={cancel}>Cancel</Button>
    </section>
  );
}
