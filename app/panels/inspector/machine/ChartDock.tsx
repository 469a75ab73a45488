/** The selected node's statechart on a screen without an inspector. The page makes room for it. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { player } from '../../../session/player.ts';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { Section } from '../../../ui/failures/Section.tsx';
import styles from './dock.module.css';

const PinnedChart = lazyComponent(
  async () => (await import('./MachineSection.tsx')).PinnedChart,
  null,
);

/** Must be a child of the page's `main`. */
export function ChartDock({ run }: { readonly run: OpenRun }) {
  const lane = useStore(player, (state) => (state.isPinned ? state.lane : null));
  // On a page that scrolls, the dock must not cover the lanes.
  useEffect(() => {
    const lanes = document.querySelector(`ol:has([data-lane="${lane}"])`);
    lanes?.scrollIntoView({ block: 'nearest' });
  }, [lane]);
  if (lane === null) return null;
  return (
    <div className={styles['dock']}>
      <Section name="The state machine" about={run}>
        <PinnedChart run={run} lane={lane} />
      </Section>
    </div>
  );
}
