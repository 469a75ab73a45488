/**
 * The painted arrows and texts of a diagram. A brush records what the painter draws, so a mark
 * counts only if it is painted, and with the opacity that it is painted in.
 */
import type { Brush } from '../../../app/model/canvas/brush.ts';
import { boxAround, contains, distance, distanceTo } from '../../../app/model/canvas/geometry.ts';
import { clipX, crossesBox } from '../../../app/model/canvas/geometry.ts';
import type { Box, Label, Point, Polyline } from '../../../app/model/canvas/geometry.ts';
import { measureEms } from '../../../app/model/canvas/label-placer.ts';
import type { Scene } from '../../../app/timeline/scene.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';

/** One diagram on the screen, in one frame. */
export interface Diagram {
  readonly scene: Scene;
  /** In a frame, the beginning of the run. Its events have the same indices as in the whole run. */
  readonly trace: Trace;
  /** The part of the scene that is visible without scrolling. */
  readonly visible: Box;
  readonly paint: (brush: Brush) => void;
}

export interface Painting extends Diagram {
  /** Without those that are outside the plot, or too faint to see. */
  readonly arrows: readonly PaintedArrow[];
  readonly texts: readonly PaintedText[];
  /** The waiting bars that are painted. */
  readonly waits: readonly Box[];
}

export interface PaintedArrow {
  /** The send or call event. */
  readonly sent: number;
  /** The delivery or loss event, or -1. */
  readonly until: number;
  /** The part of the path that is in the plot. */
  readonly points: Polyline;
  readonly isForeground: boolean;
  readonly label: PaintedText | null;
  /** The reason for a loss or delay. */
  readonly reason: PaintedText | null;
}

/** The point is the centre of the text, and the box is that of its letters. */
export interface PaintedText extends Point, Box {
  readonly text: string;
  /** The point that the text is aligned to. */
  readonly anchor: Point;
  readonly isForeground: boolean;
}

/** A mark is drawn if its opacity exceeds the first value, and in the foreground the second. */
const OPACITY = { drawn: 0.15, foreground: 0.5 } as const;

/** Width of a monospaced character, and height of the letters, in ems. */
const LETTER = { width: 0.6, height: 10 / 11 } as const;

export function recordPainting(diagram: Diagram): Painting {
  const { strokes, texts, boxes } = recordCalls(diagram.paint);
  const { area, height } = diagram.scene.plot;
  const arrows = diagram.scene.arrows.flatMap(({ sent, until, points, label, reason }) => {
    const opacity = findOpacity(strokes, points);
    const isInPlot = crossesBox(points, { ...area, top: 0, bottom: height });
    if (opacity <= OPACITY.drawn || !isInPlot) return [];
    return {
      sent,
      until,
      points: clipX(points, area.left, area.right),
      isForeground: opacity > OPACITY.foreground,
      label: findText(texts, label),
      reason: findText(texts, reason),
    };
  });
  const waits = diagram.scene.waits.filter(({ left, top }) =>
    boxes.has(toKey({ x: left, y: top })),
  );
  return { ...diagram, arrows, texts, waits };
}

/** Returns the text that was painted for a label, or null if none was. */
export function findText(texts: readonly PaintedText[], label: Label | null): PaintedText | null {
  if (!label) return null;
  return (
    texts.find(({ text, anchor }) => text === label.text && distance(anchor, label) < 1) ?? null
  );
}

/** True if the text is in the foreground, and in the visible part of the plot. */
export function isReadable({ scene, visible }: Diagram, text: PaintedText | null): boolean {
  const { left, right } = scene.plot.area;
  if (!text?.isForeground || text.text.trim() === '') return false;
  return contains(visible, text) && left <= text.x && text.x <= right;
}

interface Stroke {
  readonly path: Polyline;
  readonly opacity: number;
}

/** By the point at which they start. */
type Strokes = ReadonlyMap<string, readonly Stroke[]>;

/** Returns the highest opacity of the strokes that start at a corner of a path and follow it. */
function findOpacity(strokes: Strokes, points: Polyline): number {
  const own = points
    .flatMap((point) => strokes.get(toKey(point)) ?? [])
    .filter(({ path }) => path.length > 1 && path.every((one) => distanceTo(points, one) < 0.5));
  return Math.max(0, ...own.map(({ opacity }) => opacity));
}

function toKey({ x, y }: Point): string {
  return `${x} ${y}`;
}

type BrushState = Pick<Brush, 'font' | 'textAlign' | 'globalAlpha'>;

interface Calls {
  readonly strokes: Strokes;
  readonly texts: PaintedText[];
  /** The top left corners of the rounded boxes. */
  readonly boxes: ReadonlySet<string>;
}

function recordCalls(paint: Diagram['paint']): Calls {
  const boxes = new Set<string>();
  const strokes = new Map<string, Stroke[]>();
  const texts: PaintedText[] = [];
  const saved: BrushState[] = [];
  let path: Point[] = [];
  const recorder: BrushState & Partial<Brush> = {
    font: '',
    textAlign: 'center',
    globalAlpha: 1,
    save: () => void saved.push({ ...recorder }),
    restore: () => void Object.assign(recorder, saved.pop()),
    beginPath: () => void (path = []),
    moveTo: (x, y) => void path.push({ x, y }),
    lineTo: (x, y) => void path.push({ x, y }),
    roundRect(x, y) {
      if (recorder.globalAlpha > OPACITY.drawn) boxes.add(toKey({ x, y }));
    },
    stroke() {
      const key = path[0] ? toKey(path[0]) : '';
      strokes.set(key, [...(strokes.get(key) ?? []), { path, opacity: recorder.globalAlpha }]);
    },
    fillText(text, x, y) {
      if (recorder.globalAlpha > OPACITY.drawn) texts.push(measureText(recorder, text, { x, y }));
    },
  };
  // The cast is safe because the proxy supplies every other method.
  paint(new Proxy(recorder, { get: (own, name) => Reflect.get(own, name) ?? (() => {}) }) as Brush);
  return { strokes, texts, boxes };
}

function measureText(brush: BrushState, text: string, anchor: Point): PaintedText {
  const { font, textAlign, globalAlpha } = brush;
  const size = Number(/([\d.]+)px/.exec(font)?.[1]);
  assert(size > 0, 'a text must be painted in a font with a size in pixels');
  const width = size * (font.includes('Mono') ? text.length * LETTER.width : measureEms(text));
  const shift = textAlign === 'left' ? width / 2 : textAlign === 'right' ? -width / 2 : 0;
  const centre = { x: anchor.x + shift, y: anchor.y };
  const box = boxAround(centre, width, size * LETTER.height);
  return { ...centre, ...box, text, anchor, isForeground: globalAlpha > OPACITY.foreground };
}
