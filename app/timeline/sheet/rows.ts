/**
 * Row assignment. A row is a node, or one strand of an unfolded node. A strand is a thread, or a
 * part if all parts share one thread. An event belongs to the row of its node and part.
 *
 *     pinned      A
 *                 S1
 *     unfolded    S2  ── raft
 *                     ── jobs
 *     folded      S3
 *     hidden                       no row: its messages are stubs
 */
import { once } from '../../page/once.ts';
import { firstArrangement, type ArrangedLane, type Arrangement } from '../../run/arrangement.ts';
import { strandsOf } from '../../survey/strands.ts';
import type { Survey, Track } from '../../survey/survey.ts';

/** A row before it is positioned. */
export interface Seat {
  /** Index of the node. */
  readonly lane: number;
  /** A thread or part of the node, or null for the whole node. */
  readonly strand: string | null;
  /** The node's name. */
  readonly name: string;
  readonly group: string;
  /** A folded row is thin and has no labels. */
  readonly folded: boolean;
  readonly pinned: boolean;
  /** True for the node's top row. */
  readonly first: boolean;
  /** Number of stacked operation bars. */
  readonly bars: number;
  /** The tracks of events in this row. */
  readonly tracks: readonly Track[];
}

export interface Seating {
  readonly specs: readonly Seat[];
  /** Row index for each track of the trace index, or -1 if it is hidden. */
  readonly rowByTrack: Int16Array;
  /** Indices of the hidden nodes. */
  readonly hidden: readonly number[];
}

const known = new WeakMap<Survey, WeakMap<Arrangement, Seating>>();
const plain = new WeakMap<Survey, Arrangement>();

/** @param arrangement null for the default arrangement */
export function seatingOf(survey: Survey, arrangement: Arrangement | null): Seating {
  const asked = arrangement ?? once(plain, survey, () => firstArrangement(survey.trace));
  const seatings = once(known, survey, () => new WeakMap<Arrangement, Seating>());
  return once(seatings, asked, () => seated(survey, asked));
}

function seated(survey: Survey, { lanes }: Arrangement): Seating {
  const shown = lanes.filter(({ hidden }) => !hidden);
  const inOrder = [...shown.filter(({ pinned }) => pinned), ...shown.filter((one) => !one.pinned)];
  const seats = inOrder.flatMap((lane) => seatsFor(survey, lane));
  const seatOf = Int16Array.from(survey.tracks, (track) => {
    return seats.findIndex(({ tracks }) => tracks.includes(track));
  });
  return {
    specs: seats,
    rowByTrack: seatOf,
    hidden: lanes.filter(({ hidden }) => hidden).map(({ lane }) => lane),
  };
}

function seatsFor({ trace, tracks }: Survey, { lane, folded, pinned, unfolded }: ArrangedLane) {
  const node = trace.nodes[lane];
  if (!node) return [];
  const { name, group } = node;
  const own = tracks.filter((track) => track.lane === lane);
  const apart = unfolded && !folded && strandsOf(node).length > 0;
  const sharing = apart ? own.map((track) => [track]) : [own];
  return sharing.map((together, number): Seat => {
    const bars = folded ? 0 : Math.max(0, ...together.map((track) => track.bars));
    const strand = apart ? (together[0]?.strand ?? null) : null;
    const said = { lane, strand, name, group, folded, pinned, first: number === 0 };
    return { ...said, bars, tracks: together };
  });
}
