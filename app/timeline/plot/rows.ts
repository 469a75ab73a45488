/**
 * Row assignment. A row is a node, or one strand of an unfolded node. A strand is a thread, or a
 * part if all parts share one thread. An event belongs to the row of its node and part.
 *
 *     pinned      A
 *                 S1
 *     unfolded    S2  ── raft
 *                     ── jobs
 *     folded      S3
 *     merged      25 clients       one row for the merged lanes of a group
 *     hidden                       no row: its messages are stubs
 */
import { memoize } from '../../ui/page/memoize.ts';
import {
  defaultArrangement,
  type ArrangedLane,
  type Arrangement,
} from '../../model/run/arrangement.ts';
import { getDrawings } from '../../model/trace-index/drawings.ts';
import { getStrands } from '../../model/trace-index/strands.ts';
import type { TraceIndex, Track } from '../../model/trace-index/trace-index.ts';
import { getSpanTree } from '../../model/trace-index/spans/span-tree.ts';

/** A row before it is positioned. */
export interface RowSpec {
  /** Index of the node. */
  readonly lane: number;
  /** The nodes in this row: only `lane`, unless the row is a folded group. */
  readonly members: readonly number[];
  /** A thread or part of the node, or null for the whole node. */
  readonly strand: string | null;
  /** The node's name. */
  readonly name: string;
  readonly group: string;
  /** A folded row is thin and has no labels. */
  readonly folded: boolean;
  /** True if the row is folded because the figure draws nothing on it. */
  readonly isUnused?: boolean;
  readonly pinned: boolean;
  /** True for the node's top row. */
  readonly first: boolean;
  /** Number of stacked operation bars. */
  readonly bars: number;
  /** Number of stacked bars of served requests. */
  readonly requests?: number;
  /** The tracks of events in this row. */
  readonly tracks: readonly Track[];
}

export interface RowAssignment {
  readonly specs: readonly RowSpec[];
  /** Row index for each track of the trace index, or -1 if it is hidden. */
  readonly rowByTrack: Int16Array;
  /** Indices of the hidden nodes. */
  readonly hidden: readonly number[];
  readonly unused?: readonly number[];
}

const cache = new WeakMap<TraceIndex, WeakMap<Arrangement, RowAssignment>>();
const defaultArrangements = new WeakMap<TraceIndex, Arrangement>();

/** @param arrangement null for the default arrangement */
export function getRowAssignment(
  traceIndex: TraceIndex,
  arrangement: Arrangement | null,
): RowAssignment {
  const effective =
    arrangement ??
    memoize(defaultArrangements, traceIndex, () => defaultArrangement(traceIndex.trace));
  const assignments = memoize(cache, traceIndex, () => new WeakMap<Arrangement, RowAssignment>());
  return memoize(assignments, effective, () => assignRows(traceIndex, effective));
}

function assignRows(traceIndex: TraceIndex, { lanes }: Arrangement): RowAssignment {
  const visible = lanes.filter(({ hidden }) => !hidden);
  const inOrder = [
    ...visible.filter(({ pinned }) => pinned),
    ...visible.filter((one) => !one.pinned),
  ];
  const getGroup = ({ lane }: ArrangedLane) => traceIndex.trace.nodes[lane]?.group;
  const merged = inOrder.filter((one) => one.merged && !one.pinned);
  const specs = inOrder.flatMap((lane) => {
    const members = merged.filter((one) => getGroup(one) === getGroup(lane));
    if (members.length < 2 || !members.includes(lane)) return createRowSpecs(traceIndex, lane);
    return lane === members[0] ? mergeRows(traceIndex, members) : [];
  });
  const rowByTrack = Int16Array.from(traceIndex.tracks, (track) => {
    return specs.findIndex(({ tracks }) => tracks.includes(track));
  });
  return {
    specs,
    rowByTrack,
    hidden: lanes.filter(({ hidden }) => hidden).map(({ lane }) => lane),
  };
}

/** Returns the one row of a folded group. Its bars lie on the lane, so they need no levels. */
function mergeRows(traceIndex: TraceIndex, lanes: readonly ArrangedLane[]): RowSpec[] {
  const specs = lanes.flatMap((lane) => createRowSpecs(traceIndex, lane));
  const members = lanes.map(({ lane }) => lane);
  const tracks = specs.flatMap((spec) => spec.tracks);
  const shared = { members, tracks, strand: null, folded: false, bars: 0 };
  return specs.slice(0, 1).map((spec) => ({ ...spec, ...shared }));
}

function createRowSpecs(traceIndex: TraceIndex, { lane, folded, pinned, unfolded }: ArrangedLane) {
  const { trace, tracks } = traceIndex;
  const node = trace.nodes[lane];
  if (!node) return [];
  const { name, group } = node;
  const laneTracks = tracks.filter((track) => track.lane === lane);
  const { levels, servers } = getDrawings(trace);
  const requests = servers.has(lane) && !folded && { requests: levels.get(lane) ?? 0 };
  const isSplit = unfolded && !folded && getStrands(node).length > 0;
  const tracksByRow = isSplit ? laneTracks.map((track) => [track]) : [laneTracks];
  return tracksByRow.map((rowTracks, number): RowSpec => {
    const needed = rowTracks.map((track) => (isSplit ? track.ownBars : track.bars));
    const bars = folded
      ? 0
      : (getSpanTree(traceIndex)?.lanes[lane]?.room ?? Math.max(0, ...needed));
    const strand = isSplit ? (rowTracks[0]?.strand ?? null) : null;
    const fields = { lane, strand, name, group, folded, pinned, first: number === 0 };
    return { ...fields, ...requests, members: [lane], bars, tracks: rowTracks };
  });
}
