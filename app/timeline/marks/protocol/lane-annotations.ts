/** Layout of the drawings that belong to one lane: values, flags, spans, clocks and traitors. */
import type { Drawing as Drawn } from '../../../../sim-core/trace/drawings.ts';
import { line, type Box, type Label } from '../../../model/canvas/geometry.ts';
import { labelBox, LINE_HEIGHT, textWidth } from '../../../model/canvas/label-placer.ts';
import { getDrawings, type DrawnItem } from '../../../model/trace-index/drawings.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Row } from '../../plot/row-layout.ts';
import { listClearSpots } from '../placement/clear-spots.ts';
import { getLaneBoxes, measureLane } from '../placement/lane-boxes.ts';
import { clampX, getSpanSide, getStem, placeNear, type Annotation } from './annotation.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';

/** The fraction of the gap to the next lane that spans may take. */
const SPAN_FRACTION = 0.48;
/** Served requests have a wider gap, and their overlap is the point of the diagram. */
const REQUESTS = { fraction: 0.62, pitch: 23 } as const;
/** The least distance from a lane's centre to its spans. */
const DOT_ROOM = 5;

/** A value is plain text, and a flag is text in a box. A stem joins each to its event. */
export function layOutTag(
  drawing: Drawing,
  event: number,
  row: Row,
  { shape, text }: Extract<Drawn, { text: string }>,
): Annotation {
  const { plot } = drawing;
  const at = { ...row, x: plot.xOf(event), side: -getSpanSide(plot, row) };
  const label = placeNear(drawing, text, shape === 'value' ? 'value' : 'words', at);
  const boxes = label && shape === 'flag' ? [labelBox(label.text, 'words', label)] : [];
  return { kind: shape, event, paths: label ? [getStem(at, label)] : [], boxes, label };
}

/** Returns a span's bar. Overlapping spans are stacked, and become thinner if room is short. */
export function getSpanBox(drawing: Drawing, item: DrawnItem, row: Row): Box {
  const { plot, traceIndex } = drawing;
  const onLane = getLaneBoxes(drawing).spans.find(({ interval }) => interval === item);
  if (onLane) return { ...onLane.box, ...getExtent(drawing, item) };
  const side = getSpanSide(plot, row);
  const edge = Math.max(DOT_ROOM, measureLane(drawing, row, -Infinity, Infinity));
  const gap = Math.abs((plot.rows[row.row + side]?.y ?? plot.area.bottom) - row.y) - 2 * edge;
  const levels = getDrawings(traceIndex.trace).levels.get(item.lane) ?? 1;
  const most = row.requests ? REQUESTS : { fraction: SPAN_FRACTION, pitch: LINE_HEIGHT + 1 };
  const pitch = Math.max(3, Math.min(most.pitch, (most.fraction * gap) / levels));
  const middle = row.y + side * (edge + 1 + (item.level + 0.5) * pitch);
  const half = (pitch - 1) / 2;
  return { ...getExtent(drawing, item), top: middle - half, bottom: middle + half };
}

/** The name is inside the bar if it fits, and otherwise beside it. */
export function labelSpan(drawing: Drawing, name: string, box: Box, row: Row): Label | null {
  const { plot, placer } = drawing;
  const left = Math.max(box.left, plot.area.left);
  const right = Math.min(box.right, plot.area.right);
  const y = (box.top + box.bottom) / 2;
  const half = (box.bottom - box.top) / 2;
  const room = right - left - textWidth(name, 'words');
  if (room >= 4 && half >= 6) {
    const label = { text: name, x: left + Math.min(12, room / 2), y, align: 'left' } as const;
    const [clear = label] = listClearSpots(drawing, label, 'words', right);
    return clear;
  }
  const after = placer.place(name, 'words', { x: right + 4, y, align: 'left' });
  // Above or below a stack of requests, a name could belong to any of them.
  if (after || (row.requests ?? 0) > 1) return after;
  return placeNear(drawing, name, 'words', { x: left, y, half, side: getSpanSide(plot, row) });
}

/** A line leads from the event to the time that the clock shows, so its slant is the skew. */
export function layOutClock(
  drawing: Drawing,
  event: number,
  row: Row,
  { reading, uncertainty }: Extract<Drawn, { shape: 'clock' }>,
): Annotation {
  const { plot, placer, traceIndex } = drawing;
  const side = -getSpanSide(plot, row);
  const x = plot.xOf(event);
  const y = row.y + side * (row.half + 8);
  const now = traceIndex.trace.at(event);
  // A line to a time that is out of view would point at nothing.
  const isInView =
    plot.visible.from <= reading + uncertainty && reading - uncertainty <= plot.visible.until;
  const getX = (at: number): number => clampX(plot, at === now || !isInView ? x : plot.x(at));
  const left = getX(reading - uncertainty);
  const right = getX(reading + uncertainty);
  placer.block({ left, right, top: y - 3, bottom: y + 3 });
  const bound = uncertainty > 0 ? ` ± ${formatRoundedTime(uncertainty)}` : '';
  const text = `clock ${Number((reading / 1000).toFixed(1))} ms${bound}`;
  const label = placeNear(drawing, text, 'words', { x, y: y - side * 5, half: 0, side });
  const ends = [left, right].map((end) => line(end, y - 3, end, y + 3));
  const foot = row.y + side * measureLane(drawing, row, x);
  const paths = [line(x, foot, getX(reading), y), line(left, y, right, y), ...ends];
  return { kind: 'clock', event, paths, boxes: [], label };
}

export function layOutTraitor(drawing: Drawing, item: DrawnItem, row: Row): Annotation {
  const { plot } = drawing;
  const box = { ...getExtent(drawing, item), top: row.y - row.half, bottom: row.y + row.half };
  const at = { ...row, x: Math.max(box.left, plot.area.left), side: -1 };
  const label = placeNear(drawing, 'traitor', 'words', at);
  return { kind: 'traitor', event: item.event, paths: [], boxes: [box], label };
}

function getExtent({ plot, traceIndex }: Drawing, { event, last }: DrawnItem) {
  const left = clampX(plot, plot.xOf(event));
  const right = clampX(plot, last < 0 ? plot.x(traceIndex.trace.ends) : plot.xOf(last));
  return { left, right: Math.max(right, left + 3) };
}
