/** Minimap painter. The scrubber puts the visible range, the verdicts and the playhead on top. */
import { fillBox, hatch, strokePath, type Brush } from '../../../model/canvas/brush.ts';
import { line } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { COLUMN_WIDTH } from '../../plot/footer.ts';
import type { Minimap, MinimapFault } from './minimap.ts';
import { paintTroubles } from './overview.ts';

export function paintMinimap(brush: Brush, minimap: Minimap, palette: Palette): void {
  const { left, top, bottom, rows, partitions, faults, breaks } = minimap;
  fillBox(brush, minimap, palette.lane, 4);
  const pen = { color: palette.wall, width: 1 };
  brush.globalAlpha = 0.4;
  for (const partition of partitions) hatch(brush, { ...minimap, ...partition }, pen, 5);
  brush.globalAlpha = 1;
  brush.fillStyle = palette.message;
  const pitch = rowHeight(minimap);
  rows.forEach((row, lane) => {
    brush.beginPath();
    row.forEach((height, column) => {
      if (height === 0) return;
      const barHeight = Math.max(1.5, height * (pitch - 1));
      brush.rect(
        left + column * COLUMN_WIDTH,
        top + 2 + (lane + 0.5) * pitch - barHeight / 2,
        1.6,
        barHeight,
      );
    });
    brush.fill();
  });
  for (const fault of faults) paintFault(brush, minimap, fault, palette);
  paintTroubles(brush, minimap, palette);
  for (const x of breaks) fillBox(brush, { left: x - 2, right: x + 2, top, bottom }, palette.paper);
}

/** Returns the height of one lane's row. */
function rowHeight({ top, bottom, rows }: Minimap): number {
  return (bottom - top - 4) / Math.max(1, rows.length);
}

/** Paints a crash as a tick followed by a blank, and a pause as a dotted line. */
function paintFault(
  brush: Brush,
  minimap: Minimap,
  { row, left, right, kind }: MinimapFault,
  palette: Palette,
): void {
  const pitch = rowHeight(minimap);
  const y = minimap.top + 2 + (row + 0.5) * pitch;
  const half = Math.max(1, pitch / 2 - 0.5);
  const box = { left, right, top: y - half, bottom: y + half };
  if (kind === 'down') {
    fillBox(brush, box, palette.paper);
    fillBox(brush, { ...box, right: left + 3 }, palette.bad);
    return;
  }
  const pen = { color: palette.ink, width: Math.min(2, half), dash: [2, 2] };
  strokePath(brush, line(left, y, right, y), pen);
}
