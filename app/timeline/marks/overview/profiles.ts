/** Density profiles, which replace dots when too many events are visible. */
import type { Brush } from '../../../model/canvas/brush.ts';
import { countIfTooDense } from '../dots.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { countEvents, divideView, toHeights } from '../../plot/profile.ts';
import { COLUMN_WIDTH } from '../../plot/footer.ts';

export interface ProfileMark {
  readonly row: number;
  readonly y: number;
  /** Half the height of a column with value 1. */
  readonly half: number;
  readonly left: number;
  /** Height of each column, from 0 to 1. */
  readonly heights: readonly number[];
}

interface Profiles {
  readonly profiles: readonly ProfileMark[];
}

export const profiles = {
  layOut(drawing: Drawing): readonly ProfileMark[] {
    const eventCount = countIfTooDense(drawing);
    if (eventCount === 0) return [];
    drawing.omissions.noteProfiled(eventCount);
    const { rows, timeScale, view, area } = drawing.plot;
    const edges = divideView(timeScale, view, area);
    const lists = rows.map(({ tracks }) => tracks.map(({ events }) => events));
    const heights = toHeights(lists.map((events) => countEvents(events, edges)));
    return rows.map(({ row, y, half }, number) => {
      return { row, left: area.left, y, half, heights: heights[number] ?? [] };
    });
  },

  /** Uses one-pixel lines, which a canvas draws much faster than rectangles. */
  paint(brush: Brush, { profiles }: Profiles, palette: Palette): void {
    for (const { left, y, half, heights } of profiles) {
      brush.beginPath();
      heights.forEach((height, column) => {
        if (height === 0) return;
        const x = Math.floor(left) + column * COLUMN_WIDTH + 0.5;
        brush.moveTo(x, y - half * height);
        brush.lineTo(x, y + half * height);
      });
      brush.strokeStyle = palette.soft;
      brush.lineWidth = 1;
      brush.setLineDash([]);
      brush.stroke();
    }
  },

  legend: [
    {
      kind: 'profile',
      label: 'many events',
      swatch: [{ path: 'M3 9V5M6 10V4M9 8V6M12 12V2M15 10V4M18 8V6M21 9V5' }],
      isPresent: ({ profiles }) => profiles.length > 0,
    },
  ] satisfies readonly LegendEntry<Profiles>[],
};
