/** The actions of a lane's menu. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { ArrangedLane, Arrangement } from '../../model/run/arrangement.ts';
import { getStrands } from '../../model/trace-index/strands.ts';
import { findLane, moveLane } from './arranging.ts';

/** An action in the lane menu. */
export interface LaneEdit {
  readonly id: 'fold' | 'unfold' | 'pin' | 'up' | 'down' | 'hide';
  readonly label: string;
  /** The resulting arrangement, or null if the action is unavailable. */
  readonly next: Arrangement | null;
}

export function listLaneEdits(arrangement: Arrangement, lane: number, trace: Trace): LaneEdit[] {
  const current = findLane(arrangement, lane);
  const strands = getStrands(trace.nodes[lane] ?? { name: '', group: '', parts: [], threads: [] });
  const flip = (flag: Flag): Arrangement => toggleFlag(arrangement, lane, flag);
  const visibleCount = arrangement.lanes.filter(({ hidden }) => !hidden).length;
  const splitLabel = current.unfolded && !current.folded ? 'Show as one lane' : 'Split into parts';
  return [
    { id: 'fold', label: current.folded ? 'Expand' : 'Collapse', next: flip('folded') },
    ...(strands.length > 0
      ? [
          {
            id: 'unfold',
            label: splitLabel,
            next: current.folded ? null : flip('unfolded'),
          } as const,
        ]
      : []),
    { id: 'pin', label: current.pinned ? 'Unpin' : 'Pin to the top', next: flip('pinned') },
    { id: 'up', label: 'Move up', next: moveLane(arrangement, lane, -1) },
    { id: 'down', label: 'Move down', next: moveLane(arrangement, lane, 1) },
    {
      id: 'hide',
      label: current.hidden ? 'Show' : 'Hide',
      next: canToggleHidden(current, visibleCount) ? flip('hidden') : null,
    },
  ];
}

type Flag = Exclude<keyof ArrangedLane, 'lane'>;

function toggleFlag({ lanes }: Arrangement, lane: number, flag: Flag): Arrangement {
  return { lanes: lanes.map((one) => (one.lane === lane ? { ...one, [flag]: !one[flag] } : one)) };
}

/** The last visible lane cannot be hidden. */
function canToggleHidden({ hidden }: ArrangedLane, visibleCount: number): boolean {
  return hidden || visibleCount > 1;
}
