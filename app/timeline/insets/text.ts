/** Text of insets and exported logs. It has fixed sizes, because their space is reserved. */
import { drawLabel, type Brush } from '../../model/canvas/brush.ts';
import {
  LINE_HEIGHT,
  textWidth,
  type FontFace,
  type LabelAnchor,
} from '../../model/canvas/label-placer.ts';

export const LINE = LINE_HEIGHT;

export interface TextStyle extends LabelAnchor {
  readonly font: FontFace;
  readonly color: string;
}

export function measure(text: string, font: FontFace): number {
  return textWidth(text, font);
}

/** Breaks a text into lines at its spaces. */
export function wrap(text: string, font: FontFace, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && measure(joined, font) <= width) lines[lines.length - 1] = joined;
    else lines.push(word);
  }
  return lines;
}

export function write(brush: Brush, text: string, { x, y, align, font, color }: TextStyle): void {
  drawLabel(brush, { text, x, y, align }, { face: font, color });
}

export function writeLines(brush: Brush, lines: readonly string[], style: TextStyle): void {
  lines.forEach((text, line) => write(brush, text, { ...style, y: style.y + line * LINE }));
}
