/** What a sketch's picture draws, read back from the painter's calls. */
import { assert } from 'vitest';
import { readSketch } from '../../../../../sim-core/sketches/read.ts';
import type { Sketch } from '../../../../../sim-core/sketches/notation/sketch.ts';
import { TOKENS, type Palette } from '../../../../model/canvas/palette.ts';
import { createRecordingBrush } from '../../../../timeline/testing/brush.ts';
import { layOutSketch } from '../lay-out.ts';
import type { PictureView } from '../picture.ts';

export const QUESTION: PictureView = { showsAnswers: false, focus: null };
export const ANSWERS: PictureView = { showsAnswers: true, focus: null };

/** Each colour is its own name. The picture copies its palette, so a proxy would not do. */
const NAMES = Object.fromEntries(Object.keys(TOKENS).map((name) => [name, name])) as Palette;

export function read<Kind extends Sketch['kind']>(kind: Kind, text: string) {
  const sketch = readSketch(text);
  assert(sketch.ok, sketch.ok ? '' : `${sketch.error}\n${text}`);
  assert(sketch.value.kind === kind, text);
  // The assertion has checked the kind.
  return sketch.value as Extract<Sketch, { kind: Kind }>;
}

/** Returns a line for each stroke, and the texts among them. */
export function draw(sketch: Sketch, view: PictureView) {
  const { brush, lines } = createRecordingBrush(new Map());
  const picture = layOutSketch(sketch, view);
  picture.draw(brush, NAMES);
  const texts = lines.flatMap((line) => /^write [^"]*"(.*)" /.exec(line)?.[1] ?? []);
  return { picture, lines, texts };
}
