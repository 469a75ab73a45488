/** The inspector's statechart. It shows a node at the playhead, and its latest transitions. */
import { useStore } from 'zustand';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { findInputSteps } from '../../../model/trace-index/changes.ts';
import { currentEvent, player } from '../../../session/player.ts';
import { findLatestEvent } from './highlights.ts';
import { useSteps } from './queries.ts';
import { Statechart } from './Statechart.tsx';

export function MachineSection({ run, lane }: { readonly run: OpenRun; readonly lane: number }) {
  const { trace, spec } = run;
  const event = useStore(player, (now) => findLatestEvent(trace, lane, currentEvent(now, trace)));
  const playing = useStore(player, (now) => now.playing);
  const selected = useStore(player, (now) => (now.isPinned ? null : now.selected));
  const taken = useSteps(spec, playing || event < 0 ? [] : findInputSteps(trace, event));
  const step = selected === null ? undefined : findInputSteps(trace, selected).at(-1);
  return <Statechart {...{ spec, trace, lane, event, taken, step }} />;
}
