/** Event glyphs: a dot for an ordinary event, and other shapes for faults and lifecycle events. */
import { fillBox, fillDisc, fillPath, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { line, type Polyline, type Point } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';

export type DotShape =
  | 'event'
  | 'timer'
  | 'start'
  | 'crash'
  | 'restart'
  | 'pause'
  | 'resume'
  | 'linkDown'
  | 'linkUp'
  | 'command'
  /** A change to the node's clock or disk. */
  | 'change';

export function paintGlyph(
  brush: Brush,
  glyph: Point & { readonly shape: DotShape },
  radius: number,
  palette: Palette,
): void {
  const { x, y, shape } = glyph;
  const arm = radius * 1.7;
  brush.fillStyle = palette.ink;
  switch (shape) {
    case 'event':
      // The rim shows the dot on a leader's dark box.
      brush.fillStyle = palette.paper;
      fillDisc(brush, x, y, radius + 1);
      brush.fillStyle = palette.ink;
      return fillDisc(brush, x, y, radius);
    case 'timer':
      return paintHourglass(brush, glyph, radius * 1.5, palette);
    case 'start':
      return paintVerticalBar(brush, x, y, { half: 2 * radius, color: palette.ink });
    case 'crash':
      return paintCross(brush, glyph, { size: arm, color: palette.bad, paper: palette.paper });
    case 'restart':
      return paintRestart(brush, glyph, radius * 1.6, palette);
    case 'pause':
      paintVerticalBar(brush, x - radius * 0.7, y, { half: arm, color: palette.ink });
      return paintVerticalBar(brush, x + radius * 0.7, y, { half: arm, color: palette.ink });
    case 'resume':
      return fillPath(brush, triangle(x, y, arm), palette.ink);
    case 'linkDown':
      return paintCross(brush, glyph, {
        size: radius * 1.2,
        color: palette.wall,
        paper: palette.paper,
      });
    case 'linkUp':
      return paintRing(brush, glyph, { size: radius, color: palette.wall, paper: palette.paper });
    case 'command':
      return paintPrompt(brush, glyph, radius * 2.2, palette);
    case 'change':
      return fillPath(brush, square(x, y, radius * 1.25), palette.unknown);
  }
}

/** Paints ⧗ on a backing square, so that it differs from a dot at any size. */
function paintHourglass(brush: Brush, { x, y }: Point, arm: number, { ink, lane }: Palette): void {
  fillPath(brush, square(x, y, arm + 1), lane);
  const top = [
    { x: x - arm, y: y - arm },
    { x: x + arm, y: y - arm },
    { x, y: y + 0.4 },
  ];
  const bottom = [
    { x: x - arm, y: y + arm },
    { x: x + arm, y: y + arm },
    { x, y: y - 0.4 },
  ];
  for (const half of [top, bottom]) fillPath(brush, half, ink);
}

/** Paints a console's prompt: a chevron on a filled square. */
function paintPrompt(brush: Brush, { x, y }: Point, half: number, palette: Palette): void {
  fillPath(brush, square(x, y, half), palette.accent);
  const wide = half * 0.3;
  const high = half * 0.55;
  const chevron = [
    { x: x - wide, y: y - high },
    { x: x + wide, y },
    { x: x - wide, y: y + high },
  ];
  strokePath(brush, chevron, { color: palette.paper, width: 1.6 });
}

function square(x: number, y: number, half: number): Polyline {
  return [
    { x: x - half, y: y - half },
    { x: x + half, y: y - half },
    { x: x + half, y: y + half },
    { x: x - half, y: y + half },
  ];
}

interface Bar {
  readonly half: number;
  readonly color: string;
}

function paintVerticalBar(brush: Brush, x: number, y: number, { half, color }: Bar): void {
  fillBox(brush, { left: x - 1, right: x + 1, top: y - half, bottom: y + half }, color);
}

interface Pen {
  readonly size: number;
  readonly color: string;
  /** Halo colour, which separates the glyph from its background. */
  readonly paper: string;
}

function paintCross(brush: Brush, { x, y }: Point, { size: arm, color, paper }: Pen): void {
  for (const pen of [
    { color: paper, width: 5 },
    { color, width: 2.2 },
  ]) {
    for (const rise of [arm, -arm]) {
      strokePath(brush, line(x - arm, y - rise, x + arm, y + rise), pen);
    }
  }
}

/** Paints ↻: an almost full circle with an arrowhead. */
function paintRestart(brush: Brush, { x, y }: Point, radius: number, { paper, ok }: Palette): void {
  brush.fillStyle = paper;
  fillDisc(brush, x, y, radius + 2.5);
  brush.beginPath();
  brush.arc(x, y, radius, -0.2 * Math.PI, 1.45 * Math.PI);
  brush.strokeStyle = ok;
  brush.lineWidth = 1.8;
  brush.setLineDash([]);
  brush.stroke();
  const tip = { x: x + radius * 0.9, y: y - radius };
  const head = [tip, { x: x - radius * 0.25, y: y - radius * 1.7 }, { x, y: y - radius * 0.3 }];
  fillPath(brush, head, ok);
}

function paintRing(brush: Brush, { x, y }: Point, { size: radius, color, paper }: Pen): void {
  brush.fillStyle = paper;
  fillDisc(brush, x, y, radius + 1);
  brush.beginPath();
  brush.arc(x, y, radius, 0, 2 * Math.PI);
  brush.strokeStyle = color;
  brush.lineWidth = 1.8;
  brush.setLineDash([]);
  brush.stroke();
}

function triangle(x: number, y: number, arm: number): Polyline {
  return [
    { x: x - arm * 0.7, y: y - arm },
    { x: x + arm, y },
    { x: x - arm * 0.7, y: y + arm },
  ];
}
