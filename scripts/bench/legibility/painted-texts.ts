/** The texts that the painter draws, as rotated boxes. They do not depend on the label placer. */
import type { Brush } from '../../../app/model/canvas/brush.ts';
import { distance, type Label, type Point } from '../../../app/model/canvas/geometry.ts';
import type { Palette } from '../../../app/model/canvas/palette.ts';
import { paint } from '../../../app/timeline/paint.ts';
import type { Scene } from '../../../app/timeline/scene.ts';
import { assert } from '../../../sim-core/base/assert.ts';

/** The point is the centre of the text. */
export interface PaintedText extends Point {
  readonly text: string;
  /** The point that the text is aligned to. */
  readonly anchor: Point;
  /** In radians. */
  readonly turn: number;
  readonly width: number;
  readonly fontSize: number;
}

/** Character widths in ems. */
const ADVANCE = { monospaced: 0.6, proportional: 0.5 } as const;
/** Height of the letters in ems: 10 px in a font of 11 px. */
const LETTER_HEIGHT = 10 / 11;
const NO_TRANSFORM = { x: 0, y: 0, turn: 0 };

export function listPaintedTexts(scene: Scene): readonly PaintedText[] {
  const texts: PaintedText[] = [];
  let transform = NO_TRANSFORM;
  const recorder: Pick<Brush, 'font' | 'textAlign'> & Partial<Brush> = {
    font: '',
    textAlign: 'center',
    translate: (x, y) => void (transform = { ...transform, x, y }),
    rotate: (turn) => void (transform = { ...transform, turn }),
    restore: () => void (transform = NO_TRANSFORM),
    fillText(text, x, y) {
      const { font, textAlign } = recorder;
      const fontSize = Number(/([\d.]+)px/.exec(font)?.[1]);
      assert(fontSize > 0, 'a text must be painted in a font with a size in pixels');
      const advance = font.includes('Mono') ? ADVANCE.monospaced : ADVANCE.proportional;
      const width = text.length * fontSize * advance;
      const shift = textAlign === 'left' ? width / 2 : textAlign === 'right' ? -width / 2 : 0;
      const anchor = { x: transform.x + x, y: transform.y + y };
      texts.push({
        x: anchor.x + shift,
        y: anchor.y,
        anchor,
        text,
        turn: transform.turn,
        width,
        fontSize,
      });
    },
  };
  // The casts are safe because the proxies supply every other method and every colour.
  const brush = new Proxy(recorder, { get: (own, name) => Reflect.get(own, name) ?? (() => {}) });
  paint(brush as Brush, scene, new Proxy({}, { get: () => '#000' }) as Palette);
  return texts;
}

/** Returns the nearest painted text that has the label's words. */
export function findPaintedLabel(texts: readonly PaintedText[], label: Label): PaintedText | null {
  const same = texts.filter(({ text }) => text === label.text);
  return same.toSorted((a, b) => distance(a.anchor, label) - distance(b.anchor, label))[0] ?? null;
}

/** Two rotated boxes overlap unless one of their four axes separates them. */
export function isOverlapping(a: PaintedText, b: PaintedText): boolean {
  // Most pairs are too far apart to overlap at any angle.
  const reach = (a.width + a.fontSize + b.width + b.fontSize) / 2;
  if (Math.abs(a.x - b.x) > reach || Math.abs(a.y - b.y) > reach) return false;
  return [a.turn, a.turn + Math.PI / 2, b.turn, b.turn + Math.PI / 2].every((axis) => {
    const gap = Math.abs((a.x - b.x) * Math.cos(axis) + (a.y - b.y) * Math.sin(axis));
    return gap < (projectOnto(axis, a) + projectOnto(axis, b)) / 2;
  });
}

export function findOverlappingPairs(
  texts: readonly PaintedText[],
): readonly (readonly [PaintedText, PaintedText])[] {
  return texts.flatMap((a, number) =>
    texts
      .slice(number + 1)
      .filter((b) => isOverlapping(a, b))
      .map((b) => [a, b] as const),
  );
}

/** Returns the length of the text's projection onto an axis with this angle. */
function projectOnto(axis: number, { turn, width, fontSize }: PaintedText): number {
  const height = fontSize * LETTER_HEIGHT;
  return Math.abs(Math.cos(turn - axis)) * width + Math.abs(Math.sin(turn - axis)) * height;
}
