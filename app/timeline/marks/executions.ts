/**
 * Execution tags beside a server's lane. A tag shows that a request was executed again or got a
 * cached reply. The selected request also has a tag for its first execution.
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { fillBox, fillPath, strokeBox, strokePath } from '../../model/canvas/brush.ts';
import { drawLabel, type Brush } from '../../model/canvas/brush.ts';
import { getEmphasis, type Drawing } from '../plot/drawing.ts';
import { getExecutions, type Execution } from '../../model/trace-index/executions.ts';
import {
  boxAround,
  distance,
  type Box,
  type Label,
  type Point,
} from '../../model/canvas/geometry.ts';
import { OPACITY, type Emphasis } from '../../model/canvas/emphasis.ts';
import { nearest } from '../plot/nearest.ts';
import { boxPath, type LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, type LabelAnchor } from '../../model/canvas/label-placer.ts';
import type { Plot } from '../plot/plot.ts';
import type { Row } from '../plot/row-layout.ts';
import { findMessageBehind } from '../../model/figure/key-messages.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { isMessageHidden } from './placement/arrow-layout.ts';
import { listHandlerSends } from '../../model/figure/frames/frames.ts';
import { hasCommands } from '../../model/trace-index/logs/log-parts.ts';
import { showsDetails } from './placement/lane-boxes.ts';
import { isCrossed } from './placement/clear-spots.ts';

export interface ExecutionMark extends Point {
  readonly event: number;
  readonly kind: Execution['kind'];
  /** The number of this execution of the request, starting at 1. */
  readonly nth: number;
  readonly weight: Emphasis;
  readonly label: Label | null;
}

interface Executions {
  readonly executions: readonly ExecutionMark[];
}

export const executions = {
  layOut(drawing: Drawing): readonly ExecutionMark[] {
    const { plot, traceIndex, placer, request } = drawing;
    const isUntold = traceIndex.trace.data.guide?.steps?.facts?.['executed'] === '';
    if (isUntold && !showsDetails(drawing)) return [];
    const { left, right } = plot.area;
    const evidence = getFigure(traceIndex.trace)?.frame?.evidence ?? [];
    const marks = getExecutions(traceIndex.trace).flatMap((execution) => {
      const { event, kind, nth } = execution;
      const isMinor = kind === 'first' && !evidence.includes(event);
      if (isMinor && (!request.has(event) || isRepeatedOnlyElsewhere(traceIndex.trace, execution)))
        return [];
      if (kind === 'recalled' && !request.has(event) && hasHiddenCause(drawing, event)) return [];
      if (kind === 'recalled' && !showsDetails(drawing) && isSilentSkip(traceIndex.trace, event))
        return [];
      const x = plot.xOf(event);
      const row = x < left || x > right ? null : plot.rowOf(event);
      if (!row || row.folded) return [];
      const offset = getTagSide(row, plot) * (row.half + OFFSET);
      const places = [1, -1, 0, 2, -2, 3, -3].map((down) => {
        return { x, y: Math.max(TAG_SIZE.height / 2, row.y + down * offset) };
      });
      const free = places.find((tag) => placer.isFree(getTagCore(tag)));
      // A repeated execution is drawn even if it covers another mark.
      const y = (free ?? (kind === 'again' ? places[0] : undefined))?.y;
      if (y === undefined) return [];
      return [{ event, kind, nth, x, y, weight: getEmphasis(drawing, event), label: null }];
    });
    // Of tags that would cover each other, the last has the highest count.
    const drawn = marks.slice(0, MAX_MARKS).filter((mark, i, all) => {
      return !all.some(({ x, y }, j) => j > i && y === mark.y && x - mark.x < TAG_SIZE.width);
    });
    for (const mark of drawn) placer.block(boxAround(mark, TAG_SIZE.width, TAG_SIZE.height));
    if (drawing.furniture === 'bare') return drawn;
    return drawn.map((mark) => ({ ...mark, label: placeLabel(drawing, mark) }));
  },

  paint(brush: Brush, { executions }: Executions, palette: Palette): void {
    for (const mark of executions) paintTag(brush, mark, palette);
  },

  eventAt({ executions }: Executions, point: Point): number | null {
    return nearest(executions, (mark) => distance(mark, point), HIT_RADIUS)?.event ?? null;
  },

  legend: [
    {
      kind: 'again',
      label: 'executed again',
      swatch: [{ path: boxPath(5, 1.5, [16, 11], 3), color: 'bad', fill: 'bad' }],
      isPresent: ({ executions }) => executions.some(({ kind }) => kind === 'again'),
      findEvents: ({ trace }) => findExecutions(trace, 'again'),
    },
    {
      kind: 'recalled',
      label: 'cached reply',
      swatch: [
        { path: boxPath(5, 1.5, [16, 11], 3), color: 'ok' },
        { path: 'M17 4v4H9m2-2l-2.4 2 2.4 2', color: 'ok' },
      ],
      isPresent: ({ executions }) => executions.some(({ kind }) => kind === 'recalled'),
      findEvents: ({ trace }) => findExecutions(trace, 'recalled'),
    },
  ] satisfies readonly LegendEntry<Executions>[],
};

/** Hit radius. A finger is wider than a tag. */
const HIT_RADIUS = 9;
/** Maximum number of tags. More would add no information. */
const MAX_MARKS = 120;
/** Distance from the lane's edge to a tag's centre. */
const OFFSET = 10;
const TAG_SIZE = { width: 22, height: 16 } as const;

/**
 * Returns the side of the lane for tags: -1 (above), or 1 (below) for the last lane, because no
 * messages pass below it. Uses the opposite side if operation bars are in the way.
 */
export function getTagSide({ row, bars, y, half }: Row, { rows, axis, height }: Plot): 1 | -1 {
  const hasRoom = axis !== null || y + half + OFFSET + TAG_SIZE.height / 2 <= height;
  const isLast = row > 0 && row === rows.length - 1 && hasRoom;
  return bars > 1 === isLast ? -1 : 1;
}

/** A tag counts on one node, so a bare "1×" would seem to deny that another ran the request too. */
function isRepeatedOnlyElsewhere(trace: Trace, { event, request }: Execution): boolean {
  const others = getExecutions(trace).filter(
    (one) => one.request === request && one.event !== event,
  );
  return others.length > 0 && others.every((one) => trace.lane(one.event) !== trace.lane(event));
}

/** Every server skips a duplicate in a replicated log, but at most one replies to the client. */
function isSilentSkip(trace: Trace, event: number): boolean {
  return (
    hasCommands(trace) &&
    listHandlerSends(trace, event).every((sent) => trace.requestNumber(sent) === 0)
  );
}

/** True on the Elastic axis if the message that led to the event is hidden. */
function hasHiddenCause(drawing: Drawing, event: number): boolean {
  if (drawing.plot.timeScale.axis !== 'story') return false;
  return isMessageHidden(drawing, findMessageBehind(drawing.traceIndex, event));
}

/** Returns the part of a tag that must be free. Its edges may touch a neighbour. */
function getTagCore(tag: Point): Box {
  return boxAround(tag, TAG_SIZE.width, TAG_SIZE.height - 2);
}

function placeLabel(drawing: Drawing, { x, y, event }: ExecutionMark): Label | null {
  const { placer, traceIndex } = drawing;
  const offset = TAG_SIZE.width / 2 + 4;
  const spots: LabelAnchor[] = [
    { x: x + offset, y, align: 'left' },
    { x: x - offset, y, align: 'right' },
  ];
  const texts = listLabels(traceIndex.trace, event);
  return findFirst(texts, (text) => {
    const clear = spots.filter((spot) => !isCrossed(drawing, { ...spot, text }, 'words'));
    return findFirst([...clear, ...spots], (spot) => placer.place(text, 'words', spot));
  });
}

function listLabels(trace: Trace, event: number): readonly string[] {
  const execution = getExecutions(trace).find((one) => one.event === event)!;
  const { kind, nth, request } = execution;
  if (kind === 'recalled') return ['cached reply', 'cached'];
  if (kind === 'first') {
    const place = `on ${trace.event(event).node}`;
    return isRepeatedOnlyElsewhere(trace, execution) ? [`${request} ${place}`, place] : [];
  }
  return nth === 2 ? ['executed twice', 'twice'] : [`executed ${nth} times`];
}

/** Paints a filled tag with the execution count, or a hollow one with ↩ for a cached reply. */
function paintTag(brush: Brush, mark: ExecutionMark, palette: Palette): void {
  const { x, y, kind, nth, weight, label } = mark;
  const color = { first: palette.accent, again: palette.bad, recalled: palette.ok }[kind];
  const box = boxAround(mark, TAG_SIZE.width, TAG_SIZE.height);
  brush.globalAlpha = OPACITY[weight];
  fillBox(brush, box, kind === 'recalled' ? palette.paper : color, 3);
  if (kind !== 'recalled') {
    const times = { x, y: y + 0.5, text: `${nth}×`, align: 'center' } as const;
    drawLabel(brush, times, { face: 'words', color: palette.paper });
  } else {
    strokeBox(brush, box, { color, width: 1.4 }, 3);
    paintReturnArrow(brush, mark, color);
  }
  drawLabel(brush, label, { face: 'words', color, halo: palette.paper });
  brush.globalAlpha = 1;
}

/** Paints ↩ inside a tag. */
function paintReturnArrow(brush: Brush, { x, y }: Point, color: string): void {
  const path = [
    { x: x + 5, y: y - 3 },
    { x: x + 5, y: y + 1.5 },
    { x: x - 2, y: y + 1.5 },
  ];
  strokePath(brush, path, { color, width: 1.4 });
  const head = [
    { x: x - 6, y: y + 1.5 },
    { x: x - 1.5, y: y - 1.5 },
    { x: x - 1.5, y: y + 4.5 },
  ];
  fillPath(brush, head, color);
}

function findExecutions(trace: Trace, kind: ExecutionMark['kind']): readonly number[] {
  return getExecutions(trace).flatMap((one) => (one.kind === kind ? one.event : []));
}
