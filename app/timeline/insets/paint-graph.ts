/** Painter of a drawn graph's vertices and edges. */
import { fillBox, fillPath, strokeBox, strokePath, type Brush } from '../../model/canvas/brush.ts';
import type { Box, Point } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import type { VertexStyle } from './drawn-graph.ts';
import { write } from './text.ts';

export interface VertexLook {
  readonly box: Box;
  readonly label: string;
  readonly style: VertexStyle;
}

export interface EdgeLook {
  readonly path: readonly Point[];
  readonly label: string;
  readonly labelAt: Point;
  readonly isOnCycle: boolean;
}

const RADIUS = 4;
const ARROWHEAD = 7;

export function paintVertex(brush: Brush, vertex: VertexLook, palette: Palette): void {
  const { box, label, style } = vertex;
  const { ink, soft, bad, paper } = palette;
  const color = { plain: ink, strong: ink, faint: soft, bad }[style];
  const dash = style === 'faint' ? [3, 2] : [];
  fillBox(brush, box, style === 'strong' ? ink : paper, RADIUS);
  strokeBox(brush, box, { color, width: style === 'bad' ? 2.2 : 1.2, dash }, RADIUS);
  write(brush, label, {
    x: (box.left + box.right) / 2,
    y: (box.top + box.bottom) / 2 + 0.5,
    align: 'center',
    font: 'value',
    color: style === 'strong' ? paper : color,
  });
}

export function paintEdge(brush: Brush, edge: EdgeLook, palette: Palette): void {
  const { path, label, labelAt, isOnCycle } = edge;
  const [before, tip] = path.slice(-2);
  if (!before || !tip) return;
  const color = isOnCycle ? palette.bad : palette.soft;
  strokePath(brush, path, { color, width: isOnCycle ? 2 : 1.2 });
  const dx = tip.x - before.x;
  const dy = tip.y - before.y;
  const scale = ARROWHEAD / Math.sqrt(dx * dx + dy * dy);
  const barbs = [0.5, -0.5].map((side) => ({
    x: tip.x - (dx + side * dy) * scale,
    y: tip.y - (dy - side * dx) * scale,
  }));
  fillPath(brush, [tip, ...barbs], color);
  write(brush, label, { ...labelAt, align: 'center', font: 'words', color: palette.ink });
}
