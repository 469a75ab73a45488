/**
 * Network-wide faults, drawn for their duration in a strip above the lanes:
 *
 *     ▐ clogged S1 → S2 ▌
 *     S1  ────────────────────────────
 */
import { fillBox, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import type { Drawing } from '../plot/drawing.ts';
import type { FaultSpan } from '../../model/trace-index/outages.ts';
import { contains, line, type Box, type Label, type Point } from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, textWidth, type LabelAnchor } from '../../model/canvas/label-placer.ts';
import { FAULT_ROW } from '../plot/row-layout.ts';

export interface FaultMark extends Box {
  readonly event: number;
  readonly label: Label | null;
}

interface Faults {
  readonly faults: readonly FaultMark[];
}

export const faults = {
  /** Reserves all boxes first, so that no label overlaps another fault. */
  layOut(drawing: Drawing): readonly FaultMark[] {
    if (drawing.furniture === 'bare') return [];
    const { visible } = drawing.plot;
    const spans = drawing.traceIndex.faults.filter(
      ({ from, until }) => from <= visible.until && until >= visible.from,
    );
    const boxes = spans.map((span) => faultBox(drawing, span));
    for (const box of boxes) drawing.placer.block(box);
    return spans.flatMap(({ event, words }, index) => {
      const box = boxes[index];
      return box ? [{ ...box, event, label: placeLabel(drawing, box, words) }] : [];
    });
  },

  paint(brush: Brush, { faults }: Faults, palette: Palette): void {
    for (const fault of faults) {
      const { left, top, bottom } = fault;
      brush.globalAlpha = 0.16;
      fillBox(brush, fault, palette.wall, 3);
      brush.globalAlpha = 1;
      strokePath(brush, line(left, top, left, bottom), { color: palette.wall, width: 2 });
    }
  },

  paintWords(brush: Brush, { faults }: Faults, palette: Palette): void {
    for (const { label } of faults) drawLabel(brush, label, { face: 'words', color: palette.wall });
  },

  eventAt({ faults }: Faults, point: Point): number | null {
    return faults.find((fault) => contains(fault, point))?.event ?? null;
  },

  legend: [
    {
      kind: 'fault',
      label: 'network change',
      swatch: [{ path: 'M2 2v10M2 2h23v10H2', color: 'wall' }],
      isPresent: ({ faults }) => faults.length > 0,
      findEvents: ({ faults }) => faults.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<Faults>[],
};

const PADDING = 5;

function faultBox({ plot }: Drawing, { from, until, row }: FaultSpan): Box {
  const { area, strip, x } = plot;
  const left = Math.max(x(from), area.left);
  const top = strip + row * FAULT_ROW;
  const right = Math.min(Math.max(x(until), left + 3), area.right);
  return { left, right, top, bottom: top + FAULT_ROW - 2 };
}

/** Places the longest label that fits inside the mark, or else after or before it. */
function placeLabel({ placer }: Drawing, box: Box, words: readonly string[]): Label | null {
  const { left, right } = box;
  const y = (box.top + box.bottom) / 2;
  const text = words.find(
    (labelText) => textWidth(labelText, 'words') + 2 * PADDING <= right - left,
  );
  if (text !== undefined) return { text, x: left + PADDING, y, align: 'left' };
  const spots: LabelAnchor[] = [
    { x: right + PADDING, y, align: 'left' },
    { x: left - PADDING, y, align: 'right' },
  ];
  return findFirst(words, (labelText) =>
    findFirst(spots, (spot) => placer.place(labelText, 'words', spot)),
  );
}
