/** Summary of what the last edit changed, with a button that hides the previous run. */
import { useStore } from 'zustand';
import { player } from '../../session/player.ts';
import { current, dismissPreviousRun } from '../../session/current.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { describeDifferences } from './previous-run.ts';
import styles from './chip.module.css';

export function PreviousRunChip({ run }: { readonly run: OpenRun }) {
  const previous = useStore(current, (state) => state.previousRun);
  const showAll = useStore(player, (state) => state.all);
  if (!previous) return null;
  return (
    <div className={styles['chip']} role="note" aria-label="Before your change">
      {describeDifferences(previous, run, showAll)}
      <span aria-hidden="true"> · </span>
      <Button
        look="link"
        title="Hide the previous run (H)"
        onClick={() => current.setState(dismissPreviousRun)}
      >
        Hide
      </Button>
    </div>
  );
}
