/**
 * Leader leases, drawn below the lane. Two leaders that hold a lease at the same time show as
 * overlapping strips:
 *
 *     S1 ──▐ leader · term 1           ▌──
 *          ▭▭▭▭▭▭▭▭▭▭ lease
 *     S2 ────────────▐ leader · term 2 ▌──
 *                    ▭▭▭▭▭▭▭▭▭▭ lease
 */
import { fillBox, strokeBox, type Brush } from '../../../model/canvas/brush.ts';
import type { Point } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getLeases } from '../../../model/trace-index/logs/leases.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { boxPath, type LegendEntry } from '../../plot/legend-entry.ts';
import { findVisibleIntervals } from '../placement/lane-boxes.ts';
import { findStripEvent, layOutStrip, paintStripLabels, type Strip } from './strip.ts';

interface Leases {
  readonly leases: readonly Strip[];
}

export const leases = {
  layOut(drawing: Drawing): readonly Strip[] {
    const { leases: allLeases, intervals } = getLeases(drawing.traceIndex);
    return findVisibleIntervals(drawing, intervals).flatMap((number) => {
      const lease = allLeases[number];
      return lease ? (layOutStrip(drawing, lease, [lease.name]) ?? []) : [];
    });
  },

  paint(brush: Brush, { leases: marks }: Leases, palette: Palette): void {
    for (const box of marks) {
      fillBox(brush, box, palette.accentSoft, 2);
      strokeBox(brush, box, { color: palette.accent, width: 1.4 }, 2);
    }
  },

  paintWords: (brush: Brush, scene: Leases, palette: Palette) =>
    paintStripLabels(brush, scene.leases, palette),

  eventAt: (scene: Leases, point: Point) => findStripEvent(scene.leases, point),

  legend: [
    {
      kind: 'lease',
      label: 'holds a lease',
      swatch: [{ path: boxPath(1, 4, [24, 6], 2), color: 'accent', fill: 'accentSoft' }],
      isPresent: ({ leases: marks }) => marks.length > 0,
      findEvents: (traceIndex) => getLeases(traceIndex).leases.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<Leases>[],
};
