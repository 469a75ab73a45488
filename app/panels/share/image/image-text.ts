/** Text of an exported image: its title and its notes, wrapped to the image's width. */
import { drawLabel } from '../../../model/canvas/brush.ts';
import { FONT_SIZE, textWidth, type FontFace } from '../../../model/canvas/label-placer.ts';
import type { ImageExtras } from './image-extras.ts';

/** The image's side margin. */
export const EDGE = 16;

export const TEXT_STYLES = {
  title: { face: 'value', size: 17, color: 'ink' },
  heading: { face: 'value', size: FONT_SIZE, color: 'ink' },
  sentence: { face: 'words', size: 15, color: 'ink' },
  note: { face: 'words', size: FONT_SIZE, color: 'soft' },
} as const;

export type TextStyle = keyof typeof TEXT_STYLES;

/** An empty text takes no room. @param width that of the image */
export function layOutText(text: string, style: TextStyle, width: number): ImageExtras {
  const { face, size, color } = TEXT_STYLES[style];
  const lines = text === '' ? [] : wrapText(text, style, width - 2 * EDGE);
  const lineHeight = size + 6;
  return {
    height: lines.length * lineHeight,
    paint(brush, palette) {
      lines.forEach((line, index) => {
        const spot = { x: EDGE, y: (index + 0.5) * lineHeight, align: 'left' } as const;
        drawLabel(brush, { ...spot, text: line, size }, { face, color: palette[color] });
      });
    },
  };
}

export function wrapText(text: string, style: TextStyle, width: number): string[] {
  const { face, size } = TEXT_STYLES[style];
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    const fits = lines.length > 0 && textWidth(longer, face, size) <= width;
    if (fits) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Shortens a text to a width in pixels. */
export function fitText(text: string, face: FontFace, width: number): string {
  let length = Math.min(text.length, Math.ceil(width));
  while (length > 2 && textWidth(shorten(text, length), face) > width) length--;
  return shorten(text, length);
}

export function shorten(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, Math.max(1, length - 1))}…`;
}
