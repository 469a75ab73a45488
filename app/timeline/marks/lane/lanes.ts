/** Lanes. Each row is a thin line that spans the run, with gaps while its node is down. */
import { fillBox, type Brush } from '../../../model/canvas/brush.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Box } from '../../../model/canvas/geometry.ts';
import { LINE_HALF } from '../placement/lane-boxes.ts';
import { findLaneGaps } from './outages.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { Row } from '../../plot/row-layout.ts';

export interface LaneMark extends Row {
  /** Horizontal extent: the run's duration, clipped to the plot area. */
  readonly left: number;
  readonly right: number;
  /** Ranges in which the process is down. */
  readonly gaps: readonly Pick<Box, 'left' | 'right'>[];
}

export const lanes = {
  layOut(drawing: Drawing): readonly LaneMark[] {
    const { traceIndex, plot } = drawing;
    const { area } = plot;
    const left = Math.max(area.left, plot.x(0));
    const right = Math.min(area.right, plot.x(traceIndex.trace.ends));
    return plot.rows.map((row) => {
      const gaps = row.members.length > 1 ? [] : findLaneGaps(drawing, row.lane);
      return { ...row, left, right, gaps };
    });
  },

  paint(brush: Brush, { lanes }: { readonly lanes: readonly LaneMark[] }, palette: Palette): void {
    for (const { left, right, y, gaps } of lanes) {
      let from = left;
      for (const gap of [...gaps, { left: right, right }]) {
        const until = Math.min(gap.left, right);
        const box = { left: from, right: until, top: y - LINE_HALF, bottom: y + LINE_HALF };
        if (until > from) fillBox(brush, box, palette.rule);
        from = Math.max(from, gap.right);
      }
    }
  },
};
