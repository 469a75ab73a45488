/** User actions in the topology panel. Selecting an event here does not move the playhead. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { handlePointer } from '../editing/handle-pointer.ts';
import { clearSelection, pause, player, select } from '../../session/player.ts';
import { isShown } from '../../model/axis/steps.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import type { ClientPoint, ToolTarget } from '../../timeline/props.ts';

/** Selects an event and pauses playback, so that the event stays in view. */
function inspect(event: number, trace: Trace): void {
  player.setState((state) => ({ ...pause(state), ...select(event, trace) }));
}

export function inspectNothing(): void {
  player.setState(clearSelection());
}

/** Returns a node's last visible event up to `until`, or 0 if it has no events. */
export function findLastEvent(trace: Trace, lane: number, until: number): number {
  const { all } = player.getState();
  let found = 0;
  for (let event = until; event >= 0; event--) {
    if (trace.lane(event) !== lane) continue;
    if (isShown(trace.kind(event), all)) return event;
    found = Math.max(found, event);
  }
  return found;
}

/** Selects the clicked event, and offers the actions on its message or node. */
export function handleClick(
  run: OpenRecording,
  event: number,
  target: ToolTarget,
  at: ClientPoint,
): void {
  inspect(event, run.trace);
  handlePointer(run, target, { ...at, opener: target.on === 'lane' ? 'node' : 'point' });
}

/** Returns a node at the playhead as the target of an action. */
export function nodeTarget(lane: number): ToolTarget {
  return { on: 'lane', lane, at: Math.floor(player.getState().at) };
}
