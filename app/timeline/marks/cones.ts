/**
 * The light cone, drawn as two tinted regions: the causal past and the causal future of the
 * selected event. Each region's edge connects its frontier events from lane to lane.
 */
import { fillPath, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import type { Drawing } from '../plot/drawing.ts';
import type { Point, Label } from '../../model/canvas/geometry.ts';
import { BAR, type LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst } from '../../model/canvas/label-placer.ts';

export interface ConeMark {
  readonly side: 'past' | 'future';
  readonly outline: readonly Point[];
  readonly label: Label | null;
}

export interface Cones {
  readonly cones: readonly ConeMark[];
}

export const cones = {
  layOut(drawing: Drawing): readonly ConeMark[] {
    const { cone, traceIndex } = drawing;
    if (!cone) return [];
    const { trace } = traceIndex;
    const past = cone.past.map((event) => (event < 0 ? null : event));
    const future = affectsNothing(drawing)
      ? []
      : cone.future.map((event) => (event >= trace.length ? null : event));
    return [layOutRegion(drawing, 'past', past), layOutRegion(drawing, 'future', future)].filter(
      (mark) => mark !== null,
    );
  },

  paint(brush: Brush, { cones }: Cones, palette: Palette): void {
    for (const { side, outline } of cones) {
      fillPath(brush, outline, side === 'past' ? palette.pastSoft : palette.futureSoft);
      brush.globalAlpha = 0.5;
      // Stroke only the frontier, not the sides along the plot's border.
      strokePath(brush, outline.slice(1, -1), { color: palette[side], width: 1, dash: [1, 3] });
      brush.globalAlpha = 1;
    }
  },

  paintWords(brush: Brush, { cones }: Cones, palette: Palette): void {
    for (const { label, side } of cones) {
      drawLabel(brush, label, { face: 'words', color: palette[side], halo: palette.paper });
    }
  },

  legend: [
    {
      kind: 'past',
      label: 'past: possible causes',
      swatch: [{ path: BAR, color: 'past', fill: 'pastSoft' }],
      isPresent: ({ cones }) => cones.some(({ side }) => side === 'past'),
    },
    {
      kind: 'future',
      label: 'future: possible effects',
      swatch: [{ path: BAR, color: 'future', fill: 'futureSoft' }],
      isPresent: ({ cones }) => cones.some(({ side }) => side === 'future'),
    },
  ] satisfies readonly LegendEntry<Cones>[],
};

/** Minimum width of a labelled region. */
const MIN_LABELLED_WIDTH = 48;
/** Distances from the bottom and top of the plot area to the centre of a region's label. */
const BOTTOM_OFFSET = 9;
const TOP_OFFSET = 10;

const LABELS = {
  past: ['past: possible causes', 'past'],
  future: ['future: possible effects', 'future'],
} as const;

/**
 * True for a crash with no restart and no effects. Its future is an empty lane and is not drawn.
 */
function affectsNothing({ cone, selection, traceIndex }: Drawing): boolean {
  const { trace, tracks } = traceIndex;
  if (!cone || selection === null || trace.kind(selection) !== 'crash') return false;
  const crashedLane = trace.lane(selection);
  if (cone.future.some((event, lane) => lane !== crashedLane && event < trace.length)) return false;
  return tracks.every(
    ({ lane, events }) => lane !== crashedLane || (events.at(-1) ?? -1) <= selection,
  );
}

/** Indexed by lane: the last event of the causal past, or the first event of the causal future. */
type Frontier = readonly (number | null)[];

/**
 * Lays out the past or future region. A lane without a frontier event is outside the cone, so on
 * that lane the edge returns to the region's far side.
 */
function layOutRegion(
  drawing: Drawing,
  side: ConeMark['side'],
  frontier: Frontier,
): ConeMark | null {
  if (frontier.every((event) => event === null)) return null;
  const { plot, traceIndex } = drawing;
  const { area } = plot;
  const clampX = (x: number): number => Math.max(area.left, Math.min(area.right, x));
  const far = clampX(plot.x(side === 'past' ? 0 : traceIndex.trace.ends));
  const edge = plot.rows.map(({ lane, y }) => {
    const event = frontier[lane] ?? null;
    return { x: event === null ? far : clampX(plot.xOf(event)), y };
  });
  const first = edge[0];
  const last = edge.at(-1);
  if (!first || !last || edge.every(({ x }) => Math.abs(x - far) < 1)) return null;
  const outline = [
    { x: far, y: area.top },
    { x: first.x, y: area.top },
    ...edge,
    { x: last.x, y: area.bottom },
    { x: far, y: area.bottom },
  ];
  return { side, outline, label: placeLabel(drawing, side, edge) };
}

/**
 * Places the label inside the edge, at the bottom or else at the top. Null if the region is too
 * narrow.
 */
function placeLabel(
  { placer, plot, furniture }: Drawing,
  side: ConeMark['side'],
  edge: readonly Point[],
): Label | null {
  const { area } = plot;
  if (furniture === 'bare') return null;
  const offset = side === 'past' ? -8 : 8;
  const align = side === 'past' ? 'right' : 'left';
  const spots = [
    { x: edge.at(-1)?.x ?? area.left, y: area.bottom - BOTTOM_OFFSET },
    { x: edge[0]?.x ?? area.left, y: area.top + TOP_OFFSET },
  ].filter(({ x }) => (side === 'past' ? x - area.left : area.right - x) >= MIN_LABELLED_WIDTH);
  return findFirst(LABELS[side], (text) =>
    findFirst(spots, ({ x, y }) => placer.place(text, 'words', { x: x + offset, y, align })),
  );
}
