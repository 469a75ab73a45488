/** Legend of an exported image: a small drawing of each mark, with its label. */
import { drawLabel, fillPath, strokePath, type Brush } from '../../../model/canvas/brush.ts';
import type { LegendItem } from '../../../timeline/legend.ts';
import { toneColor, type Palette } from '../../../model/canvas/palette.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import type { SwatchPath } from '../../../timeline/plot/legend-entry.ts';
import { parseSwatchPath } from './swatch-path.ts';

export type ImageLegendItem = Pick<LegendItem, 'swatch' | 'label' | 'tone'>;

export interface PlacedItem extends ImageLegendItem {
  readonly x: number;
  readonly y: number;
}

const SWATCH = { width: 26, height: 14 } as const;
const LINE = 20;

/** Wraps the items into lines of the given width. */
export function placeLegend(
  items: readonly ImageLegendItem[],
  width: number,
): readonly PlacedItem[] {
  let x = 0;
  let y = 0;
  return items.map((item) => {
    const needed = SWATCH.width + 6 + textWidth(item.label, 'words') + 18;
    if (x > 0 && x + needed > width) {
      x = 0;
      y = y + LINE;
    }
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
  for (const { x, y, swatch, label: words, tone } of placed) {
    brush.save();
    brush.translate(x, y);
    const color = tone ? toneColor(tone, palette) : palette.ink;
    for (const path of swatch) paintSwatchPath(brush, path, color, palette);
    const label = { x: SWATCH.width + 6, y: SWATCH.height / 2, align: 'left' } as const;
    drawLabel(brush, { ...label, text: words }, { face: 'words', color: palette.soft });
    brush.restore();
  }
}

/** @param usual the colour of a path that names none */
function paintSwatchPath(brush: Brush, swatch: SwatchPath, usual: string, palette: Palette): void {
  const { path, color, fill, width = 1.4, dash } = swatch;
  const pen = {
    color: color ? palette[color] : usual,
    width,
    dash: dash?.split(' ').map(Number) ?? [],
  };
  for (const line of parseSwatchPath(path)) {
    if (fill) fillPath(brush, line, palette[fill]);
    if (width > 0) strokePath(brush, line, pen);
  }
}
