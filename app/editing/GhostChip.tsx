/** Summary of what the last edit changed, with a button that hides the previous run. */
import { useStore } from 'zustand';
import { player } from '../session/player.ts';
import { current, dismissGhost } from '../session/current.ts';
import type { OpenRun } from '../run/open-run.ts';
import { differWords } from './before.ts';
import styles from './chip.module.css';
import controls from '../style/controls.module.css';

export function GhostChip({ run }: { readonly run: OpenRun }) {
  const left = useStore(current, (state) => state.previousRun);
  const all = useStore(player, (state) => state.all);
  if (!left) return null;
  return (
    <div className={styles['chip']} role="note" aria-label="Before your change">
      {differWords(left, run, all)}
      <span aria-hidden="true"> · </span>
      <button
        type="button"
        className={controls['link']}
        title="Hide the previous run (H)"
        onClick={() => current.setState(dismissGhost)}
      >
        Hide
      </button>
    </div>
  );
}
