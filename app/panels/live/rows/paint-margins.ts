/** The margins of the live timeline: the lanes' names, the line above them, the times and "now". */
import { drawLabel, strokePath, type Brush } from '../../../model/canvas/brush.ts';
import { line } from '../../../model/canvas/geometry.ts';
import { countFitting, FONT_SIZE, textWidth } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { shorten } from '../../../model/text/shorten.ts';
import { paintCross } from '../../../timeline/marks/paint-arrows.ts';
import { MARKS } from '../../../timeline/scene.ts';
import { FONT, NAME_LEFT } from './plot.ts';
import type { LiveScene } from './scene.ts';

const NOW_WIDTH = 44;

/** Returns the longest form of the line above the lanes that fits. */
export function chooseNote({ plot, figure }: LiveScene): string | undefined {
  const room = plot.area.right - NAME_LEFT;
  return figure.notes.find((text) => textWidth(text, 'words', FONT.text) < room);
}

export function paintMargins(brush: Brush, scene: LiveScene, palette: Palette): void {
  const { plot, figure, times, breaks, partitions, crosses } = scene;
  const { left, right, bottom } = plot.area;
  const soft = { face: 'words', color: palette.soft } as const;
  const strong = { face: 'value', color: palette.ink } as const;
  const size = FONT.text;
  // A partition from before the view goes on between the names, and meets the cluster's.
  const dividers = partitions.filter((one) => !one.isHealed && one.left <= left);
  const joints = dividers.map((divider) => ({ ...divider, left: 0, right: left }));
  MARKS.partitions.paint(brush, { partitions: joints }, palette);
  for (const cross of crosses) paintCross(brush, cross, palette);
  const room = ((left - NAME_LEFT) * FONT_SIZE) / FONT.name;
  for (const { name: node, strand, y } of plot.rows) {
    const name = strand ?? node;
    const text = shorten(name, countFitting(name, 'value', room));
    drawLabel(brush, { text, x: NAME_LEFT, y, align: 'left', size: FONT.name }, strong);
  }
  const note = chooseNote(scene);
  if (note) drawLabel(brush, { text: note, x: NAME_LEFT, y: 17, align: 'left', size }, soft);
  strokePath(brush, line(right, 10, right, bottom + 4), { color: palette.soft, width: 1.5 });
  const foot = { y: bottom + 15, align: 'right', size } as const;
  drawLabel(brush, { ...foot, text: 'now', x: right - 1 }, strong);
  const cut = figure.isStopped ? 'later events cut' : 'quiet time cut';
  if (breaks.length > 0) drawLabel(brush, { ...foot, text: cut, x: right - NOW_WIDTH }, soft);
  const end = right - NOW_WIDTH - (breaks.length > 0 ? textWidth(cut, 'words', size) + 12 : 0);
  for (const { x, text } of times) {
    if (x + textWidth(text, 'words', size) / 2 < end)
      drawLabel(brush, { ...foot, text, x, align: 'center' }, soft);
  }
}
