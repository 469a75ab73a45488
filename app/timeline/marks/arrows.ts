/**
 * Messages and calls between threads, drawn as arrows. The shape shows the delivery outcome. A
 * delivered message has a head, a lost one ends in a cross, and a delayed one has a kink. A message
 * may also still be in flight when the run ends.
 */
import type { Brush } from '../../model/canvas/brush.ts';
import { boxAround, distance, distanceTo, type Point } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import type { Drawing } from '../plot/drawing.ts';
import { boxPath, type LegendEntry } from '../plot/legend-entry.ts';
import { nearest } from '../plot/nearest.ts';
import { labelArrows } from './arrow-labels.ts';
import { getArrowLayout, type ArrowMark } from './placement/arrow-layout.ts';
import { paintArrow, paintArrowLabel, paintReason } from './paint-arrows.ts';

export interface Arrows {
  readonly arrows: readonly ArrowMark[];
}

export const arrows = {
  /** Cached per drawing, because the ring around a loss also needs the arrow's end point. */
  layOut(drawing: Drawing): readonly ArrowMark[] {
    return memoize(cache, drawing, () => {
      const layout = getArrowLayout(drawing);
      return drawing.furniture === 'whole' ? labelArrows(drawing, layout) : layout.arrows;
    });
  },

  paint(brush: Brush, { arrows }: Arrows, palette: Palette): void {
    // No other arrow may cover the cross of a loss.
    for (const arrow of arrows) if (arrow.end !== 'lost') paintArrow(brush, arrow, palette);
    for (const arrow of arrows) if (arrow.end === 'lost') paintArrow(brush, arrow, palette);
  },

  paintReasons(brush: Brush, { arrows }: Arrows, palette: Palette): void {
    for (const arrow of arrows) if (arrow.reason) paintReason(brush, arrow, arrow.reason, palette);
  },

  paintWords(brush: Brush, { arrows }: Arrows, palette: Palette): void {
    // The arrows on one line share their label.
    const byLabel = new Map(arrows.map((arrow) => [arrow.label, arrow]));
    for (const arrow of byLabel.values()) paintArrowLabel(brush, arrow, palette);
  },

  /** Returns the event at the nearer end of the arrow. */
  eventAt({ arrows }: Arrows, point: Point): number | null {
    const arrow = nearest(arrows, ({ points }) => distanceTo(points, point), HIT_RADIUS.line);
    const first = arrow?.points[0];
    const last = arrow?.points.at(-1);
    if (!arrow || !first || !last) return null;
    const early = distance(first, point) < distance(last, point);
    return early || arrow.until < 0 ? arrow.sent : arrow.until;
  },

  /** A click on the ✕ selects the loss, not the send. */
  lossAt({ arrows }: Arrows, point: Point): number | null {
    const lost = arrows.filter(({ end }) => end === 'lost');
    const away = ({ points }: ArrowMark): number => distance(points.at(-1) ?? point, point);
    return nearest(lost, away, HIT_RADIUS.loss)?.until ?? null;
  },

  legend: [
    {
      kind: 'byViewer',
      label: 'your edit',
      swatch: [
        { path: boxPath(1, 2, [24, 10], 4), color: 'accent', fill: 'accent' },
        { path: 'M5 7h9M17 7h4', color: 'paper' },
      ],
      isPresent: ({ arrows }) => arrows.some(({ isEdited }) => isEdited),
      isLabelled: () => true,
      findEvents: ({ spans, trace }) =>
        spans.messages
          .flatMap(({ from, until, delays }) => [from, until, ...delays])
          .filter((event) => event >= 0 && trace.why(event) === 'you'),
    },
    {
      kind: 'request',
      label: 'message',
      swatch: [{ path: 'M1 7h18M18 4l6 3-6 3z', color: 'message', fill: 'message' }],
      isPresent: ({ arrows }) => arrows.some(({ shape }) => shape === 'request'),
      isLabelled: ({ arrows }) =>
        arrows.some(({ shape, label }) => label !== null && shape === 'request'),
      findEvents: (traceIndex) =>
        findSends(traceIndex, (number) => traceIndex.replies[number] !== 1),
    },
    {
      kind: 'reply',
      label: 'reply',
      swatch: [
        { path: 'M1 7h18', color: 'reply', dash: '5 3' },
        { path: 'M18 4l6 3-6 3z', color: 'reply', fill: 'reply' },
      ],
      isPresent: ({ arrows }) => arrows.some(({ shape }) => shape === 'reply'),
      isLabelled: ({ arrows }) =>
        arrows.some(({ shape, label }) => label !== null && shape === 'reply'),
      findEvents: (traceIndex) =>
        findSends(traceIndex, (number) => traceIndex.replies[number] === 1),
    },
    {
      kind: 'lost',
      label: 'lost',
      swatch: [
        { path: 'M1 7h18', color: 'message' },
        { path: 'M17 3.5l7 7m0-7l-7 7', color: 'bad', width: 2 },
      ],
      isPresent: ({ arrows }) => arrows.some(({ end }) => end === 'lost'),
      isLabelled: ({ arrows }) =>
        arrows.some(({ end, reason }) => end === 'lost' && reason !== null),
      findEvents: ({ spans }) =>
        spans.messages.filter(({ fate: outcome }) => outcome === 'lost').map(({ until }) => until),
    },
    {
      kind: 'copy',
      label: 'duplicate',
      swatch: [{ path: 'M1 7h18M19 5l5 2-5 2z', color: 'message', fill: 'message', width: 0.8 }],
      isPresent: ({ arrows }) => arrows.some(({ copy }) => copy),
      findEvents: ({ spans }) =>
        spans.messages.filter(({ copy }) => copy > 0).map(({ from }) => from),
    },
    {
      kind: 'aside',
      label: 'other message',
      swatch: [{ path: 'M1 7h18M18 4l6 3-6 3z', color: 'faint', width: 0.6 }],
      isPresent: ({ arrows }) => arrows.some(({ isBackground }) => isBackground),
    },
    {
      kind: 'delayed',
      label: 'delayed',
      swatch: [{ path: 'M1 7h24M11 2v10M15 2v10', color: 'unknown' }],
      isPresent: ({ arrows }) => arrows.some(({ delays }) => delays.length > 0),
      findEvents: ({ spans }) => spans.messages.flatMap(({ delays }) => delays),
    },
  ] satisfies readonly LegendEntry<Arrows>[],
};

/** Keeps all text off the crosses of lost messages. */
export const lossRoom = {
  layOut(drawing: Drawing): null {
    for (const { end, points } of getArrowLayout(drawing).front) {
      if (end === 'lost') drawing.placer.block(boxAround(points.at(-1)!, 12, 10));
    }
    return null;
  },
};

/** Hit radii. A finger is wider than a line, and so is a ✕. */
const HIT_RADIUS = { line: 6, loss: 9 } as const;

const cache = new WeakMap<Drawing, readonly ArrowMark[]>();

/** Returns the send events of the messages whose indices match the predicate. */
function findSends(
  { spans }: TraceIndex,
  isOfKind: (number: number) => boolean,
): readonly number[] {
  return spans.messages.filter((_one, number) => isOfKind(number)).map(({ sent }) => sent);
}
