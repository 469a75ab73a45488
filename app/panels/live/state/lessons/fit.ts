/** Fitting of a row's cells into its lines. Sizes are in CSS pixels, as in the style sheet. */
import { shorten } from '../../../../../sim-core/conventions/packed.ts';
import type { Box } from '../../../../model/canvas/geometry.ts';
import { textWidth } from '../../../../model/canvas/label-placer.ts';
import type { Size } from '../../../../ui/page/use-size.ts';
import type { StateCell } from '../sheet.ts';
import { MINOR } from './source.ts';

const FONT = 16;
const LINE = 25;
const PADDING = 14;
const GAP = 4;
/** No row has room for a longer text, or for more cells. */
const MAX_LENGTH = 200;
const MAX_CELLS = 24;

export function measureText(text: string): number {
  return textWidth(text, 'value', FONT);
}

/** Keeps the first cells whole and counts the others. Only a row's first cell can be cut off. */
export function fitItems(cells: readonly StateCell[], { width, height }: Size): StateCell[] {
  const lines = Math.max(1, Math.floor(height / LINE));
  const toWrapped = (text: string, cell: StateCell): StateCell => ({
    ...cell,
    description: cell.text,
    text: wrap(text, width - PADDING),
    brief: wrap(text, width - PADDING),
  });
  const first = cells.slice(0, MAX_CELLS);
  const forms = [
    first.map((cell) => toWrapped(cell.text, cell)),
    first.map((cell) => toWrapped(cell.brief ?? cell.text, cell)),
  ];
  for (let kept = first.length; kept > 0; kept--) {
    const rows = forms.map((form) => [...form.slice(0, kept), ...countRest(cells.slice(kept))]);
    const fitting = rows.find((row) => measureHeight(placeItems(row, width)) <= lines * LINE);
    if (fitting) return fitting;
  }
  const description = cells.map(({ text }) => text).join('; ');
  return cells.slice(0, 1).map((cell) => {
    const all = wrap(cell.text, width - PADDING).split('\n');
    const last = cutOff(all.slice(lines - 1).join(' '), width - PADDING);
    const text = [...all.slice(0, lines - 1), last].join('\n');
    return { ...cell, text, brief: text, description };
  });
}

function countRest(rest: readonly StateCell[]): StateCell[] {
  const description = rest.map(({ text }) => text).join('; ');
  return rest.length > 0 ? [{ text: `+${rest.length}`, description, ...MINOR }] : [];
}

/** Follows the browser, which starts a new line for a cell that does not fit beside the others. */
export function placeItems(cells: readonly StateCell[], width: number): Box[] {
  const boxes: Box[] = [];
  for (const { text } of cells) {
    const lines = text.split('\n');
    const own = Math.max(...lines.map(measureText)) + PADDING;
    const last = boxes.at(-1);
    const isBeside = last && last.right + GAP + own <= width;
    const left = isBeside ? last.right + GAP : 0;
    const top = isBeside ? last.top : measureHeight(boxes);
    boxes.push({ left, top, right: left + own, bottom: top + lines.length * LINE });
  }
  return boxes;
}

export function measureHeight(boxes: readonly Box[]): number {
  return Math.max(0, ...boxes.map(({ bottom }) => bottom));
}

function wrap(text: string, width: number): string {
  const lines: string[] = [];
  for (const word of shorten(text, MAX_LENGTH).split(' ')) {
    const joins = lines.length > 0 && measureText(`${lines.at(-1)} ${word}`) <= width;
    lines.push(joins ? `${lines.pop()} ${word}` : cutOff(word, width));
  }
  return lines.join('\n');
}

function cutOff(text: string, width: number): string {
  let { length } = text;
  while (length > 1 && measureText(shorten(text, length)) > width) length--;
  return shorten(text, length);
}
