/** The sentences of the open verdict's cycle, on a screen that has no room for the inspector. */
import { useStore } from 'zustand';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { player } from '../../session/player.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { NARROW, useMedia } from '../../ui/page/use-media.ts';
import styles from './importing.module.css';

export function CycleSentences({ run }: { readonly run: OpenRecording }) {
  const claim = useStore(player, (state) => state.claim);
  const isNarrow = useMedia(NARROW);
  const cycle = run.verdicts.find((one) => one.claim === claim)?.cycle;
  if (!isNarrow || !cycle) return null;
  return (
    <ol className={styles['cycle']} aria-label="Why each must come before the next" tabIndex={0}>
      {cycle.slice(0, MAX_EDGES).map(({ from, label, sentence }) => (
        <li key={from}>
          <code>
            <SafeText text={label} />
          </code>{' '}
          <SafeText text={sentence} />
        </li>
      ))}
      {cycle.length > MAX_EDGES && <li>The inspector has the rest of the cycle.</li>}
    </ol>
  );
}

const MAX_EDGES = 12;
