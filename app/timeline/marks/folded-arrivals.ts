/**
 * Folded arrivals: the tip of a folded message's arrow, where that message changes what its lane
 * shows. Without it, a value, a term or a call would seem to have no cause.
 */
import { fillPath, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { arrowHead, type Point } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import type { Drawing } from '../plot/drawing.ts';
import { getFocus } from '../plot/focus.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import { getBars } from './bars.ts';
import { getLaneBoxes, measureLane } from './placement/lane-boxes.ts';
import { waits } from './waits.ts';

export interface ArrivalMark {
  /** The folded message's delivery. */
  readonly event: number;
  /** It points from the sender's side to the edge of the lane. */
  readonly points: readonly [tail: Point, tip: Point];
}

interface Arrivals {
  readonly arrivals: readonly ArrivalMark[];
}

const SIZE = { width: 4, height: 11, head: 7 } as const;

/** A tip also stands for the arrivals that follow it this closely on its lane. */
const MIN_DISTANCE = 8;

export const arrivals = {
  layOut(drawing: Drawing): readonly ArrivalMark[] {
    const { plot, furniture } = drawing;
    const { folding, isFigure, isFolded } = getFocus(drawing);
    if (!isFigure || plot.isLive || furniture === 'bare') return [];
    const { values, states, holds, blocks } = getLaneBoxes(drawing);
    const changes = [
      ...[...values, ...states].map(({ interval }) => interval.step),
      ...[...holds, ...blocks].map(({ interval }) => interval.event),
      ...getBars(drawing).flatMap(({ begun, ended }) => [begun, ended]),
    ];
    // A call between two threads' lanes arrives within a handling.
    const findInput = (event: number): number =>
      event < 0 || event === folding.handlings[event] || folding.find(event)?.span.until === event
        ? event
        : findInput(drawing.traceIndex.trace.cause(event));
    const inputs = new Set(
      changes.flatMap((one) => [findInput(one), folding.handlings[one] ?? -1]),
    );
    // A broadcast with tips at only some of its receivers would seem to skip the others.
    for (const event of [...inputs]) {
      const message = folding.find(event);
      if (message?.span.until !== event || !isFolded(message)) continue;
      for (const { span } of message.broadcast)
        if (span.fate === 'delivered') inputs.add(span.until);
    }
    for (const { until } of waits.layOut(drawing)) inputs.delete(until);
    const latest = new Map<number, number>();
    return [...inputs]
      .sort((a, b) => a - b)
      .flatMap((event): ArrivalMark[] => {
        const message = folding.find(event);
        if (message?.span.until !== event || !isFolded(message)) return [];
        const row = plot.rowOf(event);
        const x = plot.xOf(event);
        if (!row || x < plot.area.left - 0.5 || x > plot.area.right + 0.5) return [];
        if (x - (latest.get(row.row) ?? -Infinity) < MIN_DISTANCE) return [];
        latest.set(row.row, x);
        const side = Math.sign((plot.rowOf(message.span.sent)?.y ?? 0) - row.y) || -1;
        const y = row.y + side * measureLane(drawing, row, x);
        return [
          {
            event,
            points: [
              { x: x - SIZE.width, y: y + side * SIZE.height },
              { x, y },
            ],
          },
        ];
      });
  },

  paint(brush: Brush, { arrivals }: Arrivals, { faint }: Palette): void {
    for (const { points } of arrivals) {
      strokePath(brush, points, { color: faint, width: 1 });
      fillPath(brush, arrowHead(...points, SIZE.head), faint);
    }
  },

  legend: [
    {
      kind: 'foldedArrival',
      label: 'folded message arrives',
      swatch: [{ path: 'M11 1l3 8M11 8l4 5v-6z', color: 'faint', fill: 'faint', width: 1 }],
      isPresent: ({ arrivals }) => arrivals.length > 0,
    },
  ] satisfies readonly LegendEntry<Arrivals>[],
};
