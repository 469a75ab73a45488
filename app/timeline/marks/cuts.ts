/**
 * Cut links, drawn for their duration as a dashed bracket on the lane that they concern. A dotted
 * post joins its start to the lanes at the other ends. Other messages pass through openings.
 *
 *     S1 ────●──────────────────
 *            ┊ S2 is cut off from S1
 *            ┌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌┐
 *     S2 ───────────────────────
 */
import { pairs } from 'd3-array';
import { drawLabel, fillDisc, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { between, contains, line } from '../../model/canvas/geometry.ts';
import type { Box, Label, Point } from '../../model/canvas/geometry.ts';
import { findFirst, LINE_HEIGHT } from '../../model/canvas/label-placer.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { getFocus } from '../plot/focus.ts';
import type { Drawing } from '../plot/drawing.ts';
import { getLaneCuts, type LaneCut } from '../plot/lane-cuts.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import { getArrowLayout } from './placement/arrow-layout.ts';
import { listClearSpots, listSpots } from './placement/clear-spots.ts';

export interface CutMark extends Box, Pick<LaneCut, 'lane' | 'peers' | 'blocks'> {
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** False if the cut outlasts the run. */
  readonly isHealed: boolean;
  /** The y of the lane, and of the brackets on those sides of it that face a peer. */
  readonly y: number;
  readonly edges: readonly number[];
  /** The places at which a delivered message passes a bracket, which is open there. */
  readonly openings: readonly Point[];
  /** The x of the post. The posts of cuts that begin together stand side by side. */
  readonly post: number;
  /** The y at which the post meets each peer's lane. */
  readonly ends: readonly number[];
  /** Who cannot reach whom. */
  readonly sentence: string;
  readonly label: Label | null;
}

interface Cuts {
  readonly cuts: readonly CutMark[];
}

export const cuts = {
  layOut(drawing: Drawing): readonly CutMark[] {
    const { furniture, plot } = drawing;
    const all = getLaneCuts(drawing);
    // A recording's lanes have no room for text, so its caption line names the partitions.
    const hasLabels = furniture === 'whole' && plot.partitionCaption === null;
    const isBusy =
      all.length > MAX_LEAN_LABELS &&
      getFigure(drawing.traceIndex.trace)?.isLean &&
      getFocus(drawing).isFigure;
    return all.map((cut, index) => {
      const before = all
        .slice(0, index)
        .filter(({ left, isTotal }) => left === cut.left && !isTotal);
      const mark = layOutCut(drawing, cut, cut.left + before.length * POST_DISTANCE);
      const isNamed = hasLabels && (isBusy ? index === 0 : index >= all.length - MAX_LABELS);
      return isNamed ? { ...mark, label: placeLabel(drawing, mark) } : mark;
    });
  },

  paint(brush: Brush, { cuts }: Cuts, { wall: color }: Palette): void {
    for (const { left, right, y, edges, openings, post, ends, isHealed } of cuts) {
      for (const edge of edges) {
        let from = left;
        const stops = openings.filter((one) => one.y === edge).map(({ x }) => x - OPENING / 2);
        for (const to of [...stops, right]) {
          if (from < to)
            strokePath(brush, line(from, edge, to, edge), { color, width: 2, dash: [6, 4] });
          from = to + OPENING;
        }
        for (const x of isHealed ? [left, right] : [left])
          strokePath(brush, line(x, edge, x, y), { color, width: 2 });
      }
      const path = line(post, Math.min(y, ...ends), post, Math.max(y, ...ends));
      if (ends.length > 0) strokePath(brush, path, { color, width: 1.6, dash: [2, 3] });
      brush.fillStyle = color;
      for (const end of ends) fillDisc(brush, post, end, 4);
    }
  },

  paintWords(brush: Brush, { cuts }: Cuts, palette: Palette): void {
    const style = { face: 'words', color: palette.wall, halo: palette.paper } as const;
    for (const { label } of cuts) drawLabel(brush, label, style);
  },

  eventAt({ cuts }: Cuts, point: Point): number | null {
    const isHit = (cut: CutMark): boolean =>
      cut.edges.some((y) => contains({ ...cut, top: y - MARGIN, bottom: y + MARGIN }, point));
    return cuts.find(isHit)?.event ?? null;
  },

  legend: [
    {
      kind: 'cut',
      label: 'cut links',
      swatch: [{ path: 'M2 12V4h4M10 4h6M20 4h4v8', color: 'wall', width: 2 }],
      isPresent: ({ cuts }) => cuts.length > 0,
      isLabelled: ({ cuts }) => cuts.every(({ label }) => label !== null),
      findEvents: ({ spans }) => spans.partitions.map(({ started }) => started),
    },
  ] satisfies readonly LegendEntry<Cuts>[],
};

/** Distance from the edge of a lane's boxes to its bracket. */
const MARGIN = 4;
/** Further labels would leave no room for those of the messages. The latest cuts have them. */
const MAX_LABELS = 12;
/** A lean figure with more cuts names only the first. The posts show the links of the others. */
const MAX_LEAN_LABELS = 4;
/** How far a label may outrun its bracket. */
const OVERHANG = 220;
const LIVE_INSET = 26;
const OPENING = 32;
const POST_DISTANCE = 14;

function layOutCut(drawing: Drawing, cut: LaneCut, post: number): CutMark {
  const { plot, traceIndex } = drawing;
  const { lane, peers, blocks, first, last, left, right } = cut;
  const own = plot.rows.filter(({ members }) => members.includes(lane));
  const { y, half } = own[0]!;
  const top = y - half - MARGIN;
  const bottom = own.at(-1)!.y + half + MARGIN;
  const ends = plot.rows
    .filter((row) => row.first && row.members.some((one) => peers.includes(one)))
    .map((row) => row.y + Math.sign(y - row.y) * (row.half + MARGIN));
  const edges = [top, bottom].filter(
    (edge) => cut.isTotal || ends.some((end) => end < y === edge < y),
  );
  const names = traceIndex.trace.nodes.map(({ name }) => name);
  return {
    lane,
    peers,
    blocks,
    left,
    right,
    top,
    bottom,
    y,
    edges,
    openings: edges.flatMap((edge) => listOpenings(drawing, cut, edge)),
    post: Math.min(post, right),
    ends: cut.isTotal ? [] : ends,
    event: first.standing.at(-1)!.started,
    from: first.from,
    until: last.until,
    isHealed: last.ended >= 0,
    sentence: describeCut(cut, names),
    label: null,
  };
}

/** Returns the points from left to right. */
function listOpenings(drawing: Drawing, { left, right }: LaneCut, y: number): Point[] {
  const { front, faint } = getArrowLayout(drawing);
  return [...front, ...faint]
    .filter(({ end, delays }) => end !== 'lost' && delays.length === 0)
    .flatMap(({ points }) => pairs(points))
    .filter(([a, b]) => a.y < y !== b.y < y)
    .map(([a, b]) => ({ x: between(a, b, (y - a.y) / (b.y - a.y)).x, y }))
    .filter(({ x }) => left < x && x < right)
    .sort((a, b) => a.x - b.x);
}

function describeCut({ lane, peers, blocks, isTotal }: LaneCut, names: readonly string[]): string {
  const others = isTotal ? 'any node' : peers.map((peer) => names[peer]).join(', ');
  if (blocks === 'outgoing') return `${names[lane]} cannot send to ${others}`;
  if (blocks === 'incoming') return `${names[lane]} cannot hear from ${others}`;
  return isTotal ? `${names[lane]} is isolated` : `${names[lane]} is cut off from ${others}`;
}

/** The label is beside the bracket. It alone names the links, so it may lie over an arrow. */
function placeLabel(drawing: Drawing, mark: CutMark): Label | null {
  const { plot, placer } = drawing;
  const { sentence: text, edges, top, bottom } = mark;
  const x = Math.max(mark.left, plot.area.left) + 2 * MARGIN;
  if (x - 2 * MARGIN > mark.right) return null;
  const right = Math.min(plot.area.right, Math.max(mark.right, x + OVERHANG));
  const beside = (edge: number): Label => {
    const y = edge + Math.sign(edge - mark.y) * (LINE_HEIGHT / 2 + 2);
    return { text, x, y, align: 'left' };
  };
  const labels = [...new Set([...edges, top, bottom])].map(beside);
  const alignRight = (end: number): Label[] =>
    labels.map((label) => ({ ...label, x: end, align: 'right' }));
  const spots = [
    // A live bracket grows to the left, so its label stays at the right end, clear of a disc.
    plot.isLive ? alignRight(Math.min(mark.right, plot.area.right) - LIVE_INSET) : [],
    ...edges.map((edge) => listClearSpots(drawing, beside(edge), 'words', right)),
    ...labels.map((label) => listSpots(label, 'words', right)),
    alignRight(right - MARGIN),
  ];
  return findFirst(spots, (some) => findFirst(some, (spot) => placer.place(text, 'words', spot)));
}
