/**
 * Lane cuts: the cut links that no strip shows. Each belongs to the lane that has the most of them,
 * so that few marks name all the links.
 */
import { greatest, rollup } from 'd3-array';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Drawing } from './drawing.ts';
import type { PartitionPeriod } from './partition-periods.ts';
import { findWalls, joinPeriods, type PeriodExtent } from './partition-strips.ts';

interface CutLinks {
  readonly lane: number;
  /** The lanes at the other ends. Those behind a strip need no mention. */
  readonly peers: readonly number[];
  /** The direction of the blocked messages, as the lane sees it. */
  readonly blocks: 'both' | 'outgoing' | 'incoming';
  /** True if the peers are all the other nodes. */
  readonly isTotal: boolean;
}

export type LaneCut = CutLinks & PeriodExtent;

const cache = new WeakMap<Drawing, readonly LaneCut[]>();

export function getLaneCuts(drawing: Drawing): readonly LaneCut[] {
  return memoize(cache, drawing, () => joinPeriods(drawing, (one) => getCutLinks(drawing, one)));
}

/** Panning changes no row, so a period keeps its links for the latest order of rows. */
const latest = new WeakMap<PartitionPeriod, { key: string; links: readonly CutLinks[] }>();

function getCutLinks(drawing: Drawing, period: PartitionPeriod): readonly CutLinks[] {
  const key = drawing.plot.rows.map(({ members }) => members.join()).join(' ');
  const known = latest.get(period);
  const links = known?.key === key ? known.links : findCutLinks(drawing, period);
  latest.set(period, { key, links });
  return links;
}

function findCutLinks({ plot, traceIndex }: Drawing, { isCut }: PartitionPeriod): CutLinks[] {
  const walls = findWalls(plot.rows, isCut);
  const sides = new Map(
    plot.rows.flatMap(({ members, row }) => {
      return members.map((lane) => [lane, walls.filter((gap) => gap < row).length] as const);
    }),
  );
  const shown = [...sides.keys()];
  // A live run has no row for a spare, which is not a part of the cluster.
  const all = plot.isLive ? shown.toSorted((a, b) => a - b) : [...traceIndex.trace.nodes.keys()];
  const getDirection = (lane: number, peer: number): CutLinks['blocks'] | null => {
    if (isCut(lane, peer)) return isCut(peer, lane) ? 'both' : 'outgoing';
    return isCut(peer, lane) ? 'incoming' : null;
  };
  // The traffic in a live run's window changes, and the mark must stay on its lane.
  const traffic = plot.isLive ? new Map<number, number>() : getTraffic(traceIndex);
  const marked = new Set<number>();
  const listUnmarked = (lane: number): number[] =>
    shown.filter((peer) => {
      return !marked.has(peer) && sides.get(peer) === sides.get(lane) && getDirection(lane, peer);
    });
  const links: CutLinks[] = [];
  for (;;) {
    const candidates = shown.filter((one) => !marked.has(one) && listUnmarked(one).length > 0);
    // Of two ends, the receiver gets the mark, because the lost messages end beside it. Otherwise
    // the quieter lane does, so that few other messages touch the mark.
    const lane = greatest(candidates, (one) => {
      const peers = listUnmarked(one);
      const isReceiver = peers.every((peer) => isCut(peer, one));
      return 2 * peers.length + Number(isReceiver) + 1 / (2 + (traffic.get(one) ?? 0));
    });
    if (lane === undefined) return links;
    for (const blocks of new Set(listUnmarked(lane).map((peer) => getDirection(lane, peer)!))) {
      const every = all.filter((peer) => getDirection(lane, peer) === blocks);
      const isTotal = every.length === all.length - 1;
      const isNear = (peer: number) => (sides.get(peer) ?? sides.get(lane)) === sides.get(lane);
      links.push({ lane, peers: isTotal ? every : every.filter(isNear), blocks, isTotal });
    }
    marked.add(lane);
  }
}

const traffics = new WeakMap<TraceIndex, ReadonlyMap<number, number>>();

/** Counts the messages that each lane sends. */
function getTraffic(traceIndex: TraceIndex): ReadonlyMap<number, number> {
  const { trace, spans } = traceIndex;
  return memoize(traffics, traceIndex, () =>
    rollup(
      spans.messages,
      (sent) => sent.length,
      ({ sent }) => trace.lane(sent),
    ),
  );
}
