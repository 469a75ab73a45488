/**
 * Minimap painter. The background does not change on pan or zoom, so the page keeps it on a
 * separate canvas. The visible range and the verdicts are painted over it.
 */
import {
  fillBox,
  fillPath,
  hatch,
  strokeBox,
  strokePath,
  type Brush,
} from '../../../model/canvas/brush.ts';
import { line } from '../../../model/canvas/geometry.ts';
import { toneColor, type Palette } from '../../../model/canvas/palette.ts';
import {
  COLUMN_WIDTH,
  type MinimapFault,
  type MinimapBackground,
  type MinimapMark,
} from '../../plot/footer.ts';
import { paintTroubles } from './overview.ts';

export function paintMinimapBackground(
  brush: Brush,
  background: MinimapBackground,
  palette: Palette,
): void {
  const { left, top, bottom, rows, partitions, faults, breaks } = background;
  fillBox(brush, background, palette.lane, 4);
  const pen = { color: palette.wall, width: 1 };
  for (const partition of partitions) hatch(brush, { ...background, ...partition }, pen, 5);
  brush.fillStyle = palette.message;
  const pitch = rowHeight(background);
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
  for (const fault of faults) paintFault(brush, background, fault, palette);
  paintTroubles(brush, background, palette);
  for (const x of breaks) fillBox(brush, { left: x - 2, right: x + 2, top, bottom }, palette.paper);
}

/** Returns the height of one lane's row. */
function rowHeight({ top, bottom, rows }: MinimapBackground): number {
  return (bottom - top - 4) / Math.max(1, rows.length);
}

/** Paints a crash as a tick followed by a blank, and a pause as a dotted line. */
function paintFault(
  brush: Brush,
  background: MinimapBackground,
  { row, left, right, kind }: MinimapFault,
  palette: Palette,
): void {
  const pitch = rowHeight(background);
  const y = background.top + 2 + (row + 0.5) * pitch;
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

/** Paints the verdicts and the visible range over the background. */
export function paintMinimapOverlay(
  brush: Brush,
  { background, verdicts, window }: MinimapMark,
  palette: Palette,
): void {
  const { top, bottom } = background;
  for (const { x, tone } of verdicts) {
    fillBox(brush, { left: x - 1, right: x + 1, top, bottom }, toneColor(tone, palette));
    const head = [
      { x: x - 4, y: top - 1 },
      { x: x + 4, y: top - 1 },
      { x, y: top + 5 },
    ];
    fillPath(brush, head, toneColor(tone, palette));
  }
  if (!window) return;
  const beyond = [
    { ...background, right: window.left },
    { ...background, left: window.right },
  ];
  brush.globalAlpha = 0.6;
  for (const box of beyond) fillBox(brush, box, palette.paper);
  brush.globalAlpha = 1;
  strokeBox(brush, { ...window, top, bottom }, { color: palette.accent, width: 1.6 }, 4);
}
