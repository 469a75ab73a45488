/**
 * Swatch paths as polylines. The page gives a legend entry's path to SVG, but a brush has no such
 * input. This reads the commands that swatches use: M, L, H, V, Z and circular arcs.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import type { Point, Polyline } from '../../../model/canvas/geometry.ts';

const ARGUMENTS: Readonly<Record<string, number>> = { m: 2, l: 2, h: 1, v: 1, a: 7, z: 0 };
const MIN_ARC_SEGMENTS = 10;
/** In pixels. */
const MAX_SEGMENT_LENGTH = 6;

export function parseSwatchPath(path: string): Polyline[] {
  const lines: Point[][] = [];
  let pen: Point = { x: 0, y: 0 };
  for (const [, letter = '', rest = ''] of path.matchAll(/([a-z])([^a-z]*)/gi)) {
    const command = letter.toLowerCase();
    const size = ARGUMENTS[command];
    assert(size !== undefined, 'a swatch must use only lines and circular arcs');
    const numbers = (rest.match(/-?(\d+\.?\d*|\.\d+)/g) ?? []).map(Number);
    if (command === 'm') lines.push([]);
    const line = lines.at(-1) ?? [];
    if (command === 'z') line.push((pen = line[0] ?? pen));
    // A command repeats for as long as it has arguments.
    for (let i = 0; size > 0 && i < numbers.length; i += size) {
      const values = numbers.slice(i, i + size);
      const end = findEnd(letter, values, pen);
      line.push(...(command === 'a' ? sampleArc(pen, end, values) : [end]));
      pen = end;
    }
  }
  return lines;
}

/** A lower-case command is relative to the pen. */
function findEnd(letter: string, values: readonly number[], pen: Point): Point {
  const command = letter.toLowerCase();
  const origin = letter === command ? pen : { x: 0, y: 0 };
  const [x = 0, y = x] = values.slice(-2);
  return { x: command === 'v' ? pen.x : origin.x + x, y: command === 'h' ? pen.y : origin.y + y };
}

/** Finds the centre as in the SVG specification, appendix B.2.4, and returns points up to `to`. */
function sampleArc(from: Point, to: Point, values: readonly number[]): Point[] {
  const [radius = 0, , , isLarge, isClockwise] = values;
  const dx = (to.x - from.x) / 2;
  const dy = (to.y - from.y) / 2;
  const side = isLarge === isClockwise ? -1 : 1;
  const offset = side * Math.sqrt(Math.max(0, radius ** 2 / (dx ** 2 + dy ** 2) - 1));
  const centre = { x: from.x + dx - offset * dy, y: from.y + dy + offset * dx };
  const [start = 0, end = 0] = [from, to].map(({ x, y }) => Math.atan2(y - centre.y, x - centre.x));
  const clockwise = (end - start + 2 * Math.PI) % (2 * Math.PI);
  const sweep = isClockwise ? clockwise : clockwise - 2 * Math.PI;
  const needed = Math.ceil((Math.abs(sweep) * radius) / MAX_SEGMENT_LENGTH);
  const length = Math.max(MIN_ARC_SEGMENTS, needed);
  return Array.from({ length }, (_, i) => {
    const angle = start + (sweep * (i + 1)) / length;
    return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) };
  });
}
