/** Legend of an exported image: a small drawing of each mark, with its label. */
import { fillBox, fillDisc, fillPath, hatch, strokeBox, strokePath } from '../canvas/brush.ts';
import { drawLabel, type Brush } from '../canvas/brush.ts';
import { line, type Polyline } from '../canvas/geometry.ts';
import type { LegendItem } from '../timeline/legend.ts';
import { toneColor, type Palette } from '../canvas/palette.ts';
import { textWidth } from '../canvas/label-placer.ts';

type Item = Pick<LegendItem, 'kind' | 'label' | 'tone'>;

export interface PlacedItem extends Item {
  readonly x: number;
  readonly y: number;
}

const SWATCH = { width: 26, height: 14 } as const;
const LINE = 20;

/** Wraps the items into lines of the given width. */
export function placeLegend(items: readonly Item[], width: number): readonly PlacedItem[] {
  let [x, y] = [0, 0];
  return items.map((item) => {
    const needed = SWATCH.width + 6 + textWidth(item.label, 'words') + 18;
    if (x > 0 && x + needed > width) [x, y] = [0, y + LINE];
    const placed = { ...item, x, y };
    x += needed;
    return placed;
  });
}

export function legendHeight(placed: readonly PlacedItem[]): number {
  const last = placed.at(-1);
  return last ? last.y + LINE : 0;
}

/** Paints relative to the brush's origin. */
export function paintLegend(brush: Brush, placed: readonly PlacedItem[], palette: Palette): void {
  for (const { x, y, kind, label: words, tone } of placed) {
    brush.save();
    brush.translate(x, y);
    const color = tone ? toneColor(tone, palette) : palette[COLORS[kind] ?? 'ink'];
    (SWATCHES[kind] ?? dot)(brush, color, palette);
    const label = { x: SWATCH.width + 6, y: SWATCH.height / 2, align: 'left' } as const;
    drawLabel(brush, { ...label, text: words }, { face: 'words', color: palette.soft });
    brush.restore();
  }
}

const COLORS: Readonly<Partial<Record<string, keyof Palette>>> = {
  request: 'message',
  reply: 'reply',
  lost: 'bad',
  dropped: 'bad',
  copy: 'message',
  delayed: 'message',
  wall: 'wall',
  fault: 'wall',
  crash: 'bad',
  reset: 'bad',
  change: 'wall',
  ok: 'ok',
  fail: 'fail',
  unknown: 'unknown',
  waiting: 'soft',
  profile: 'soft',
  idle: 'soft',
  past: 'past',
  future: 'future',
  order: 'accent',
  stuck: 'bad',
  witness: 'bad',
  violated: 'bad',
  undecided: 'unknown',
  noticed: 'unknown',
  refused: 'fail',
  holds: 'ok',
  observed: 'unknown',
  paused: 'faint',
  blocked: 'soft',
  work: 'soft',
  inbox: 'soft',
  previousRun: 'faint',
  requestPath: 'accent',
  again: 'bad',
  recalled: 'ok',
  causes: 'past',
  byViewer: 'accent',
};

type Draw = (brush: Brush, color: string, palette: Palette) => void;

const BOX = { left: 1, right: 25, top: 2, bottom: 12 };
const TRIANGLE: Polyline = [
  { x: 13, y: 2 },
  { x: 19, y: 12 },
  { x: 7, y: 12 },
];
const DIAMOND: Polyline = [
  { x: 13, y: 1 },
  { x: 19, y: 7 },
  { x: 13, y: 13 },
  { x: 7, y: 7 },
];

const dot: Draw = (brush, color) => {
  brush.fillStyle = color;
  fillDisc(brush, 13, 7, 4);
};

function arrow(dash: readonly number[], width = 1.5): Draw {
  return (brush, color) => {
    strokePath(brush, line(1, 7, 19, 7), { color, width, dash });
    fillPath(brush, [...line(18, 4, 24, 7), { x: 18, y: 10 }], color);
  };
}

function cross(x: number, after: number): Draw {
  return (brush, color, { message }) => {
    if (after > 0) strokePath(brush, line(1, 7, after, 7), { color: message, width: 1.5 });
    for (const down of [1, -1]) {
      const path = line(x - 3.5, 7 - 3.5 * down, x + 3.5, 7 + 3.5 * down);
      strokePath(brush, path, { color, width: 1.8 });
    }
  };
}

function bar(soft: keyof Palette | null, dash: readonly number[] = []): Draw {
  return (brush, color, palette) => {
    if (soft) fillBox(brush, BOX, palette[soft], 3);
    strokeBox(brush, BOX, { color, width: 1.2, dash }, 3);
  };
}

function lines(...paths: readonly Polyline[]): Draw {
  return (brush, color) => {
    for (const path of paths) strokePath(brush, path, { color, width: 1.4 });
  };
}

function filled(path: Polyline): Draw {
  return (brush, color) => fillPath(brush, path, color);
}

const hatched: Draw = (brush, color) => hatch(brush, BOX, { color, width: 1.2 }, 6);

/** Marks that are not listed here are drawn as a dot. */
const SWATCHES: Readonly<Partial<Record<string, Draw>>> = {
  request: arrow([]),
  reply: arrow([5, 3]),
  copy: arrow([], 0.8),
  lost: cross(20, 16),
  dropped: (brush, color, palette) => {
    cross(13, 0)(brush, color, palette);
    strokeBox(brush, { left: 8, right: 18, top: 2, bottom: 12 }, { color, width: 1.4 }, 2);
  },
  idle: (brush, color) => {
    brush.fillStyle = color;
    for (const x of [6, 13, 20]) fillDisc(brush, x, 7, 1.6);
  },
  delayed: lines(line(1, 7, 25, 7), line(11, 2, 11, 12), line(15, 2, 15, 12)),
  wall: hatched,
  waiting: hatched,
  crash: cross(13, 0),
  reset: cross(13, 0),
  paused: lines(line(1, 3, 25, 3), line(1, 11, 25, 11)),
  change: filled([...line(9, 3, 17, 3), ...line(17, 11, 9, 11)]),
  timer: filled([...line(9, 2.5, 17, 2.5), ...line(9, 11.5, 17, 11.5)]),
  noticed: filled(DIAMOND),
  observed: filled(DIAMOND),
  differs: (brush, _color, { accent }) => fillPath(brush, DIAMOND, accent),
  leads: bar('lane'),
  stands: bar(null, [3, 2]),
  follows: bar(null),
  blocked: (brush, color, palette) => {
    hatched(brush, color, palette);
    bar(null)(brush, color, palette);
  },
  work: lines(line(2, 3, 2, 11), line(24, 3, 24, 11), line(2, 7, 24, 7)),
  inbox: lines(line(2, 3, 16, 3), line(6, 7, 20, 7), line(10, 11, 24, 11)),
  byViewer: bar(null),
  requestPath: lines([...line(1, 3, 10, 3), ...line(16, 11, 25, 11)]),
  again: bar(null),
  recalled: bar(null, [2, 2]),
  causes: lines([...line(2, 11, 10, 4), ...line(16, 9, 24, 3)]),
  previousRun: arrow([2, 2], 1),
  fault: lines(line(2, 2, 2, 12), line(2, 2, 25, 2)),
  ok: bar('okSoft'),
  fail: bar('failSoft', [4, 2]),
  unknown: bar('unknownSoft'),
  past: bar('pastSoft'),
  future: bar('futureSoft'),
  profile: lines(line(3, 9, 3, 5), line(9, 11, 9, 3), line(15, 10, 15, 4), line(21, 9, 21, 5)),
  order: lines(line(1, 10, 13, 10), line(13, 10, 13, 3), line(13, 3, 25, 3)),
  stuck: cross(20, 0),
  witness: (brush, color) => {
    brush.beginPath();
    brush.arc(13, 7, 5.2, 0, 2 * Math.PI);
    brush.strokeStyle = color;
    brush.lineWidth = 2;
    brush.setLineDash([]);
    brush.stroke();
  },
  violated: filled(TRIANGLE),
  undecided: lines([...TRIANGLE, ...TRIANGLE.slice(0, 1)]),
  refused: filled([...line(8, 2, 18, 2), ...line(18, 12, 8, 12)]),
  holds: dot,
};
