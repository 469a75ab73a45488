/** The inspector's statechart. It shows a node at the playhead, and its latest transitions. */
import { useStore } from 'zustand';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { findInputSteps } from '../../../model/trace-index/changes.ts';
import { clearSelection, currentEvent, player } from '../../../session/player.ts';
import { ChartPanel } from './ChartPanel.tsx';
import { findLatestEvent } from './highlights.ts';
import { useSteps } from './queries.ts';
import { Statechart } from './Statechart.tsx';

interface MachineSectionProps {
  readonly run: OpenRun;
  readonly lane: number;
}

/** Stands beside a presented diagram, which has no inspector. */
export function PinnedChart({ run, lane }: MachineSectionProps) {
  const node = run.trace.nodes[lane]?.name ?? '';
  return (
    <ChartPanel node={node} onClose={() => player.setState(clearSelection())}>
      <MachineSection run={run} lane={lane} />
    </ChartPanel>
  );
}

export function MachineSection({ run, lane }: MachineSectionProps) {
  const { trace, spec } = run;
  const event = useStore(player, (now) => findLatestEvent(trace, lane, currentEvent(now, trace)));
  const playing = useStore(player, (now) => now.playing);
  const selected = useStore(player, (now) => (now.isPinned ? null : now.selected));
  const taken = useSteps(spec, playing || event < 0 ? [] : findInputSteps(trace, event));
  const step = selected === null ? undefined : findInputSteps(trace, selected).at(-1);
  return <Statechart {...{ spec, trace, lane, event, taken, step }} />;
}
