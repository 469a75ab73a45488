/** The job ring beside a stage's figure, as it is at the end of the frame or of the overview. */
import { useStore } from 'zustand';
import { JobRingPanel, type JobRingPanelProps } from '../../panels/systems/ring/JobRingPanel.tsx';
import { currentEvent, player } from '../../session/player.ts';

export function StageRing({ run, table }: Pick<JobRingPanelProps, 'run' | 'table'>) {
  const event = useStore(player, (state) => currentEvent(state, run.trace));
  return <JobRingPanel run={run} event={event} table={table} isBrief />;
}
