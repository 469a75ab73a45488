/** Lane arrangement edits: fold, pin, move and hide. Each returns a new arrangement. */
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { ArrangedLane, Arrangement } from '../run/arrangement.ts';
import { strandsOf } from '../survey/strands.ts';

/** An action in the lane menu. */
export interface LaneEdit {
  readonly id: 'fold' | 'unfold' | 'pin' | 'up' | 'down' | 'hide';
  readonly label: string;
  /** The resulting arrangement, or null if the action is unavailable. */
  readonly next: Arrangement | null;
}

export function laneEdits(arrangement: Arrangement, lane: number, trace: Trace): LaneEdit[] {
  const is = laneOf(arrangement, lane);
  const strands = strandsOf(trace.nodes[lane] ?? { name: '', group: '', parts: [], threads: [] });
  const flip = (flag: Flag): Arrangement => flipped(arrangement, lane, flag);
  const shown = arrangement.lanes.filter(({ hidden }) => !hidden).length;
  const apart = is.unfolded && !is.folded ? 'Show as one lane' : 'Split into parts';
  return [
    { id: 'fold', label: is.folded ? 'Expand' : 'Collapse', next: flip('folded') },
    ...(strands.length > 0
      ? [{ id: 'unfold', label: apart, next: is.folded ? null : flip('unfolded') } as const]
      : []),
    { id: 'pin', label: is.pinned ? 'Unpin' : 'Pin to the top', next: flip('pinned') },
    { id: 'up', label: 'Move up', next: moved(arrangement, lane, -1) },
    { id: 'down', label: 'Move down', next: moved(arrangement, lane, 1) },
    {
      id: 'hide',
      label: is.hidden ? 'Show' : 'Hide',
      next: hideable(is, shown) ? flip('hidden') : null,
    },
  ];
}

type Flag = Exclude<keyof ArrangedLane, 'lane'>;

function flipped({ lanes }: Arrangement, lane: number, flag: Flag): Arrangement {
  return { lanes: lanes.map((one) => (one.lane === lane ? { ...one, [flag]: !one[flag] } : one)) };
}

/**
 * Moves a lane up or down among the visible lanes, or returns null at the end. Pinned lanes stay on
 * top.
 */
export function moved(arrangement: Arrangement, lane: number, by: -1 | 1): Arrangement | null {
  const peers = peersOf(arrangement, lane);
  const place = peers.indexOf(lane);
  const other = peers[place + by];
  if (other === undefined) return null;
  return by === 1 ? movedBefore(arrangement, other, lane) : movedBefore(arrangement, lane, other);
}

/** Moves a lane before another one, or to the end if `before` is null. */
export function movedBefore(
  { lanes }: Arrangement,
  lane: number,
  before: number | null,
): Arrangement {
  const taken = lanes.filter((one) => one.lane === lane);
  const others = lanes.filter((one) => one.lane !== lane);
  const found = others.findIndex((one) => one.lane === before);
  const place = found < 0 ? others.length : found;
  return { lanes: [...others.slice(0, place), ...taken, ...others.slice(place)] };
}

/** Unhides all lanes. */
export function allShown({ lanes }: Arrangement): Arrangement {
  return { lanes: lanes.map((one) => ({ ...one, hidden: false })) };
}

/** Returns the lanes among which this lane can move, in display order. */
function peersOf(arrangement: Arrangement, lane: number): readonly number[] {
  const { pinned } = laneOf(arrangement, lane);
  const peers = arrangement.lanes.filter((one) => !one.hidden && one.pinned === pinned);
  return peers.map((one) => one.lane);
}

/** The last visible lane cannot be hidden. */
function hideable({ hidden }: ArrangedLane, shown: number): boolean {
  return hidden || shown > 1;
}

function laneOf({ lanes }: Arrangement, lane: number): ArrangedLane {
  const none = { lane, hidden: false, pinned: false, folded: false, unfolded: false };
  return lanes.find((one) => one.lane === lane) ?? none;
}
