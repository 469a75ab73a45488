/** Axis painter: the axis line, tick labels and verdict marks. */
import {
  fillDisc,
  fillPath,
  strokePath,
  drawLabel,
  type Brush,
} from '../../../model/canvas/brush.ts';
import { line } from '../../../model/canvas/geometry.ts';
import type { Tone } from '../../../model/text/tone.ts';
import { toneColor, type Palette } from '../../../model/canvas/palette.ts';
import type { AxisScene as Scene, VerdictMark } from '../../plot/footer.ts';
import { compressions } from './compressions.ts';

export function paintAxis(brush: Brush, scene: Scene, palette: Palette): void {
  const { axis, hasAxis } = scene.plot;
  if (axis === null) return;
  if (hasAxis) paintScale(brush, scene, axis, palette);
  for (const verdict of scene.verdicts) paintVerdict(brush, verdict, palette);
}

function paintScale(brush: Brush, scene: Scene, axis: number, palette: Palette): void {
  const { area } = scene.plot;
  strokePath(brush, line(area.left, axis, area.right, axis), { color: palette.faint, width: 1 });
  compressions.drawOnAxis(brush, scene, palette);
  for (const { x, text } of scene.ticks) {
    strokePath(brush, line(x, axis, x, axis + 4), { color: palette.faint, width: 1 });
    const label = { x, y: axis + 13, text, align: 'center' } as const;
    drawLabel(brush, label, { face: 'words', color: palette.soft });
  }
  for (const { label } of scene.breaks)
    drawLabel(brush, label, { face: 'words', color: palette.soft });
}

/** Each tone has its own shape as well as a colour. */
function paintVerdict(brush: Brush, { x, y, tone, label }: VerdictMark, palette: Palette): void {
  const color = toneColor(tone, palette);
  const outline = SHAPES[tone].map(([dx, dy]) => ({ x: x + dx, y: y + dy }));
  if (tone === 'holds') {
    brush.fillStyle = color;
    fillDisc(brush, x, y, 4.5);
  } else if (tone !== 'unknown') fillPath(brush, outline, color);
  else strokePath(brush, [...outline, ...outline.slice(0, 2)], { color, width: 1.6 });
  drawLabel(brush, label, { face: 'words', color, halo: palette.paper });
}

const TRIANGLE = [
  [0, -7],
  [7, 6],
  [-7, 6],
] as const;

const DIAMOND = [
  [0, -6],
  [6, 0],
  [0, 6],
  [-6, 0],
] as const;

const SQUARE = [
  [-5, -5],
  [5, -5],
  [5, 5],
  [-5, 5],
] as const;

const SHAPES: Readonly<Record<Tone, readonly (readonly [number, number])[]>> = {
  violated: TRIANGLE,
  unknown: TRIANGLE,
  noticed: DIAMOND,
  observed: DIAMOND,
  refused: SQUARE,
  holds: [],
  absent: [],
  untested: [],
};
