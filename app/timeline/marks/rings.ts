/** Rings around the selected event and around each witness event of the open verdict. */
import { arrows } from './arrows.ts';
import type { Brush } from '../../model/canvas/brush.ts';
import type { Drawing } from '../plot/drawing.ts';
import type { Point } from '../../model/canvas/geometry.ts';
import { discPath, type LegendEntry } from '../plot/legend-entry.ts';
import { toneColor, type Palette } from '../../model/canvas/palette.ts';
import type { Tone } from '../../model/text/tone.ts';
import { findEventY } from './spans/span-rows.ts';

export interface RingMark extends Point {
  readonly event: number;
  readonly kind: 'selection' | 'witness';
  /** The verdict's tone, for a witness. */
  readonly tone: Tone | null;
}

interface Rings {
  readonly rings: readonly RingMark[];
}

export const rings = {
  layOut(drawing: Drawing): readonly RingMark[] {
    const { selection, witness, tone } = drawing;
    const ring = (event: number, kind: RingMark['kind']): RingMark[] => {
      const spot = locateEvent(drawing, event);
      const lit = kind === 'witness' ? tone : null;
      return spot ? [{ event, kind, tone: lit, x: spot.x, y: spot.y }] : [];
    };
    const hasCycle = drawing.verdicts.some((one) => one.witness === witness && one.cycle);
    const evidence = hasCycle ? [] : witness.flatMap((event) => ring(event, 'witness'));
    return selection === null ? evidence : [...evidence, ...ring(selection, 'selection')];
  },

  paint(brush: Brush, { rings }: Rings, palette: Palette): void {
    for (const { x, y, kind, tone } of rings) {
      brush.beginPath();
      brush.arc(x, y, kind === 'witness' ? 8 : 11, 0, 2 * Math.PI);
      brush.strokeStyle =
        kind === 'witness' ? toneColor(tone ?? 'violated', palette) : palette.accent;
      brush.lineWidth = 2;
      brush.setLineDash([]);
      brush.stroke();
    }
  },

  legend: [
    {
      kind: 'witness',
      label: 'witness',
      swatch: [{ path: discPath(13, 5.2) }],
      isPresent: ({ rings }) => rings.some(({ kind }) => kind === 'witness'),
      getTone: ({ rings }) => rings.find(({ kind }) => kind === 'witness')?.tone ?? null,
      findEvents: (_traceIndex, { witness }) => witness,
    },
    {
      kind: 'selection',
      label: 'selected event',
      swatch: [{ path: discPath(13, 5.6), color: 'accent', width: 2 }],
      isPresent: ({ rings }) => rings.some(({ kind }) => kind === 'selection'),
    },
  ] satisfies readonly LegendEntry<Rings>[],
};

/** Returns an event's position. A loss is at the end of its message's arrow. */
function locateEvent(drawing: Drawing, event: number): Point | null {
  const { plot } = drawing;
  const x = plot.xOf(event);
  if (x < plot.area.left - 1 || x > plot.area.right + 1) return null;
  const lost = arrows.layOut(drawing).find(({ end, until }) => end === 'lost' && until === event);
  const tip = lost?.points.at(-1);
  if (tip) return tip;
  const row = plot.rowOf(event);
  return row ? { x, y: findEventY(drawing, row, event) } : null;
}
