/** Text of insets and exported logs. It has fixed sizes, because their space is reserved. */
import type { Brush } from '../../model/canvas/brush.ts';
import type { LabelAnchor } from '../../model/canvas/label-placer.ts';

/** Each font with its character width in CSS pixels: exact for code, an average for words. */
const FONTS = {
  words: { font: '500 11.5px "Inter Variable", sans-serif', advance: 5.9 },
  name: { font: '600 12px "Inter Variable", sans-serif', advance: 7 },
  title: { font: '600 13px "Inter Variable", sans-serif', advance: 7 },
  code: { font: '600 11px "JetBrains Mono Variable", monospace', advance: 6.6 },
} as const;

export type InsetFont = keyof typeof FONTS;

export const LINE = 14;

export interface TextStyle extends LabelAnchor {
  readonly font: InsetFont;
  readonly color: string;
}

export function measure(text: string, font: InsetFont): number {
  return text.length * FONTS[font].advance;
}

/** Breaks a text into lines at its spaces. */
export function wrap(text: string, font: InsetFont, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && measure(joined, font) <= width) lines[lines.length - 1] = joined;
    else lines.push(word);
  }
  return lines;
}

export function write(brush: Brush, text: string, { x, y, align, font, color }: TextStyle): void {
  brush.font = FONTS[font].font;
  brush.textAlign = align;
  brush.textBaseline = 'middle';
  brush.fillStyle = color;
  brush.fillText(text, x, y);
}

export function writeLines(brush: Brush, lines: readonly string[], style: TextStyle): void {
  lines.forEach((text, line) => write(brush, text, { ...style, y: style.y + line * LINE }));
}
