/** Waiting bars. Each stands for folded requests and replies, along the lane that waits. */
import { drawLabel, fillBox, strokeBox, type Brush } from '../../model/canvas/brush.ts';
import { crossesBox, type Box, type Label } from '../../model/canvas/geometry.ts';
import { findFirst, labelBox, LINE_HEIGHT, textWidth } from '../../model/canvas/label-placer.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { listFoldedWaits, type FoldedWait } from '../../model/figure/fold/waits.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Drawing } from '../plot/drawing.ts';
import { getFocus } from '../plot/focus.ts';
import { boxPath, type LegendEntry } from '../plot/legend-entry.ts';
import { getArrowLayout } from './placement/arrow-layout.ts';
import { measureLane } from './placement/lane-boxes.ts';

export interface WaitMark extends Box {
  /** The delivery of the folded reply that ends the wait. */
  readonly until: number;
  readonly label: Label | null;
}

interface Waits {
  readonly waits: readonly WaitMark[];
}

export const waits = {
  /** Cached per drawing, because a folded arrival needs no mark where a bar ends. */
  layOut(drawing: Drawing): readonly WaitMark[] {
    return memoize(cache, drawing, () => layOutWaits(drawing));
  },

  paint(brush: Brush, { waits }: Waits, palette: Palette): void {
    for (const wait of waits) {
      fillBox(brush, wait, palette.lane, 2);
      strokeBox(brush, wait, { color: palette.faint, width: 1, dash: [1, 2] }, 2);
    }
  },

  paintWords(brush: Brush, { waits }: Waits, palette: Palette): void {
    for (const { label } of waits) drawLabel(brush, label, { face: 'words', color: palette.soft });
  },

  legend: [
    {
      kind: 'foldedWait',
      label: 'waits for a folded reply',
      swatch: [
        { path: boxPath(1, 4, [24, 7], 2), fill: 'lane', color: 'faint', dash: '1 2', width: 1 },
      ],
      isPresent: ({ waits }) => waits.some(({ label }) => label === null),
    },
  ] satisfies readonly LegendEntry<Waits>[],
};

const cache = new WeakMap<Drawing, readonly WaitMark[]>();

function layOutWaits(drawing: Drawing): WaitMark[] {
  const { folding, isFolding, isFolded } = getFocus(drawing);
  const { arrows, hasLabels } = getArrowLayout(drawing);
  if (!isFolding || !hasLabels) return [];
  const drawn = arrows.flatMap(({ sent }) => folding.find(sent) ?? []);
  const found = listFoldedWaits(drawing.traceIndex.trace, drawn, isFolded);
  return found.flatMap((wait) => layOutWait(drawing, wait) ?? []);
}

/** The size of a bar that has no room for text. */
const THIN = 7;
/** Every bar's distance from its lane. */
const GAP = 2;

function layOutWait(drawing: Drawing, { from, until, texts }: FoldedWait): WaitMark | null {
  const { plot, placer } = drawing;
  const row = plot.rowOf(until);
  const right = Math.min(plot.xOf(until), plot.area.right);
  if (!row || right < plot.area.left) return null;
  const left = Math.min(Math.max(plot.xOf(from), plot.area.left), right - THIN);
  const text = texts.find((one) => textWidth(one, 'words') + 4 <= right - left);
  const half = measureLane(drawing, row, left, right);
  const below = row.y + half + GAP;
  const labelled = findFirst([below, row.y - half - GAP - LINE_HEIGHT], (top) => {
    if (text === undefined) return null;
    const box = { left, right, top, bottom: top + LINE_HEIGHT };
    const anchor = { x: (left + right) / 2, y: top + LINE_HEIGHT / 2, align: 'center' } as const;
    const letters = labelBox(text, 'words', anchor);
    if (getArrowLayout(drawing).front.some(({ points }) => crossesBox(points, letters)))
      return null;
    const label = placer.isFree(box) ? placer.place(text, 'words', anchor) : null;
    return label && { ...box, until, label };
  });
  if (labelled) placer.block(labelled);
  return labelled ?? { left, right, top: below, bottom: below + THIN, until, label: null };
}
