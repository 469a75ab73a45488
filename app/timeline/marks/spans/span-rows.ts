/**
 * Span layout. The outermost spans lie on their lane, and children hang below their parents. A lane
 * that lacks room first folds its internal spans, then makes its bars thinner, and finally shows
 * the density of its spans below the widest bars.
 */
import { SPAN_KINDS } from '../../../../sim-core/trace/annotations.ts';
import { findOwningSpan } from '../../../../sim-core/trace/relatives.ts';
import type { Box } from '../../../model/canvas/geometry.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import {
  getSpanTree,
  hasFailed,
  MAX_LEVELS,
  nestSpans,
} from '../../../model/trace-index/spans/span-tree.ts';
import type { SpanLane, SpanTree } from '../../../model/trace-index/spans/span-tree.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { COLUMN_WIDTH } from '../../plot/footer.ts';
import type { Row } from '../../plot/row-layout.ts';

export interface SpanBox extends Box {
  readonly span: number;
  /** The number of internal spans that are folded into this one. */
  readonly folded: number;
}

export interface SpanDensity extends Box {
  /** For each column, the height from 0 to 1, and whether a failed span overlaps it. */
  readonly heights: readonly number[];
  readonly failures: readonly boolean[];
}

export interface SpanRow {
  readonly boxes: readonly SpanBox[];
  readonly density: SpanDensity | null;
  /** The number of spans in view that only the density shows. */
  readonly omitted: number;
  /** Maps a span to its box, or to the box that it is folded into. */
  readonly places: ReadonlyMap<number, Box>;
}

/** Distance between levels: the least that holds a label, and the least of all. */
export const PITCH = { labelled: 16, least: 3 } as const;
/** The most bars on the screen, and the least that one lane may have. */
const MAX_BARS = { shared: 1200, lane: 60 } as const;
/** Beside a density profile, narrower spans get no bar. */
const MIN_DENSE_WIDTH = 24;
/** More levels would push the density off the screen. */
const MAX_DENSE_LEVELS = 10;
const DENSITY_HEIGHT = { least: 18, most: 44 } as const;
/** A column is full at 2 to the power of this many spans. A fixed scale is steady during a pan. */
const DENSITY_DOUBLINGS = 8;
const LANE_GAP = 10;
const INTERNAL = SPAN_KINDS.indexOf('internal') + 1;

const cache = new WeakMap<Drawing, ReadonlyMap<Row, SpanRow>>();

/** Returns the layout of each visible row, or null unless the trace consists of spans. */
export function getSpanRows(drawing: Drawing): ReadonlyMap<Row, SpanRow> | null {
  const tree = getSpanTree(drawing.traceIndex);
  if (!tree) return null;
  return memoize(cache, drawing, () => {
    const rows = drawing.plot.rows.filter(({ isOffscreen }) => !isOffscreen);
    const { from, until } = drawing.plot.visible;
    const isFew = drawing.traceIndex.operations.count(from, until) <= MAX_BARS.shared;
    const limit = Math.max(MAX_BARS.lane, Math.floor(MAX_BARS.shared / (isFew ? 1 : rows.length)));
    return new Map(rows.map((row) => [row, layOutRow(drawing, tree, row, limit)]));
  });
}

/**
 * Returns the y of an event on its row: that of its span's bar, if it has one.
 * @param towards the y of a message's other end. The message starts or ends at the nearer edge.
 */
export function findEventY(drawing: Drawing, row: Row, event: number, towards?: number): number {
  const places = getSpanRows(drawing)?.get(row)?.places;
  const box = event >= 0 && places?.get(findSpan(drawing, event));
  if (!box) return row.y;
  const reach = (box.bottom - box.top) / 2;
  return (box.top + box.bottom) / 2 + Math.sign((towards ?? row.y) - row.y) * reach;
}

function findSpan({ traceIndex }: Drawing, event: number): number {
  return getSpanTree(traceIndex)?.byEvent[findOwningSpan(traceIndex.trace, event)] ?? -1;
}

function layOutRow(drawing: Drawing, tree: SpanTree, row: Row, limit: number): SpanRow {
  const { plot } = drawing;
  const lanes = row.members.flatMap((lane) => tree.lanes[lane] ?? []);
  const total = lanes.reduce(
    (sum, { all }) => sum + all.count(plot.visible.from, plot.visible.until),
    0,
  );
  if (row.floor <= row.y) {
    const density = measureDensity(drawing, lanes, row.y - 6, row.y + 6);
    return { boxes: [], density, omitted: 0, places: new Map() };
  }
  const next = plot.rows[row.row + 1]?.ceiling ?? plot.area.bottom;
  const room = Math.max(row.floor, row.pinned ? 0 : next - LANE_GAP) - row.ceiling;
  const selected = drawing.selection === null ? -1 : findSpan(drawing, drawing.selection);
  const spans = chooseSpans(drawing, lanes[0]?.all.longest(plot.visible, limit) ?? [], total);
  const steady = spans.length === total ? lanes[0]?.getLevels() : undefined;
  const capacity = Math.floor(room / PITCH.labelled);
  const { levels, owners } = nest(drawing, tree, { spans, selected, capacity, steady });
  const depth = countLevels(spans, levels);
  const isDense = spans.length < total || depth * PITCH.least > room || depth > MAX_LEVELS;
  const fullPitch = 2 * (row.y - row.ceiling);
  const pitch = isDense ? fullPitch : Math.min(fullPitch, room / depth);
  const shown = isDense
    ? Math.min(depth, MAX_DENSE_LEVELS, Math.floor((room - DENSITY_HEIGHT.least) / pitch))
    : depth;
  const counts = new Map<number, number>();
  for (const owner of owners.values()) counts.set(owner, (counts.get(owner) ?? 0) + 1);
  const createBox = (span: number, level: number): SpanBox => {
    const top = row.ceiling + level * pitch + pitch / 16;
    const folded = counts.get(span) ?? 0;
    return { span, folded, ...findRange(drawing, span), top, bottom: top + (pitch * 7) / 8 };
  };
  const boxes = spans.flatMap((span) => {
    const level = levels.get(span) ?? Infinity;
    return level < shown ? createBox(span, level) : [];
  });
  const omitted = boxes.reduce((rest, { folded }) => rest - 1 - folded, total);
  const isOwn = drawing.traceIndex.spans.operations[selected]?.lane === row.lane;
  if (isDense && isOwn && !boxes.some(({ span }) => span === selected)) {
    boxes.push(createBox(selected, shown));
  }
  const places = new Map<number, Box>(boxes.map((box) => [box.span, box]));
  for (const [span, owner] of owners) if (places.has(owner)) places.set(span, places.get(owner)!);
  const top = row.ceiling + shown * pitch + 1;
  const bottom = Math.min(row.ceiling + room, top + DENSITY_HEIGHT.most);
  const density = isDense ? measureDensity(drawing, lanes, top, bottom) : null;
  return { boxes, density, omitted, places };
}

/** Returns the spans that may get a bar, in order. If some are missing, only wide ones may. */
function chooseSpans(drawing: Drawing, longest: number[], total: number): number[] {
  const isWide = (span: number): boolean => {
    const { left, right } = findRange(drawing, span);
    return right - left >= MIN_DENSE_WIDTH;
  };
  return (longest.length < total ? longest.filter(isWide) : longest).sort((a, b) => a - b);
}

interface Nesting {
  readonly levels: ReadonlyMap<number, number>;
  /** Maps each folded span to its nearest ancestor that is not folded. */
  readonly owners: ReadonlyMap<number, number>;
}

interface NestingRequest {
  readonly spans: readonly number[];
  readonly selected: number;
  /** The number of levels that have room for labels. */
  readonly capacity: number;
  /** The levels in the whole trace. They are preferred, because a pan does not change them. */
  readonly steady: Nesting['levels'] | undefined;
}

function nest({ traceIndex }: Drawing, tree: SpanTree, request: NestingRequest): Nesting {
  const { spans, selected, capacity, steady } = request;
  const { trace, operations } = traceIndex;
  const owners = new Map<number, number>();
  const fits = (levels: Nesting['levels']): boolean => countLevels(spans, levels) <= capacity;
  if (steady && fits(steady)) return { levels: steady, owners };
  const findOwner = (span: number): number => owners.get(span) ?? span;
  const nestRest = (): Map<number, number> => {
    const kept = spans.filter((span) => !owners.has(span));
    return nestSpans(kept, (span) => findOwner(tree.parents[span]!), operations);
  };
  const unfolded = nestRest();
  let levels = unfolded;
  // The deepest spans fold first.
  for (const first of [capacity, capacity / 2, 0]) {
    if (fits(levels)) break;
    // The map lists parents before their children.
    for (const [span, level] of unfolded) {
      const parent = tree.parents[span]!;
      const kind = trace.data.annotations?.span[traceIndex.spans.operations[span]!.begun];
      const mayFold = kind === INTERNAL && unfolded.has(parent) && !hasFailed(traceIndex, span);
      if (mayFold && level >= first) owners.set(span, findOwner(parent));
    }
    levels = nestRest();
  }
  const opened = findOwner(selected);
  const { size } = owners;
  for (const [span, owner] of owners) if (owner === opened) owners.delete(span);
  return { levels: owners.size < size ? nestRest() : levels, owners };
}

function countLevels(spans: readonly number[], levels: Nesting['levels']): number {
  return spans.reduce((depth, span) => Math.max(depth, (levels.get(span) ?? -1) + 1), 0);
}

function findRange({ traceIndex, plot }: Drawing, span: number): Pick<Box, 'left' | 'right'> {
  const { begun, ended } = traceIndex.spans.operations[span]!;
  const left = plot.xOf(begun);
  const right = Math.max(left + 2, ended < 0 ? plot.x(traceIndex.trace.ends) : plot.xOf(ended));
  return {
    left: Math.max(left, plot.area.left - 10),
    right: Math.min(right, plot.area.right + 10),
  };
}

function measureDensity(
  { plot }: Drawing,
  lanes: readonly SpanLane[],
  top: number,
  bottom: number,
): SpanDensity {
  const { left, right } = plot.area;
  const length = Math.floor((right - left) / COLUMN_WIDTH) + 1;
  const edges = Array.from({ length }, (_, column) => plot.at(left + column * COLUMN_WIDTH));
  const count = (which: 'all' | 'failed'): number[] =>
    edges.slice(1).map((until, column) => {
      return lanes.reduce((sum, lane) => sum + lane[which].count(edges[column]!, until), 0);
    });
  const heights = count('all').map((spans) =>
    Math.min(1, Math.log2(1 + spans) / DENSITY_DOUBLINGS),
  );
  return { left, right, top, bottom, heights, failures: count('failed').map(Boolean) };
}
