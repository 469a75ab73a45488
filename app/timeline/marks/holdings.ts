/**
 * Locks. The lock's lane shows its holders, with the waiters below it.
 *
 *     ──▐ A ▌▐ R1 R2 ▌───▐ B ▌──   the lane of the lock
 *           B waits ▨▨▨▨▨
 */
import { fillBox, hatch, strokeBox, write, type Brush } from '../../canvas/brush.ts';
import type { Box, Label } from '../../canvas/geometry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { firstOf, widthOf } from '../../canvas/room.ts';
import { resourcesOf, type Holding, type Queueing } from '../../survey/resources.ts';
import type { Drawing } from '../sheet/drawing.ts';
import { BAR, boxPath, type LegendEntry } from '../sheet/legend-entry.ts';
import type { Row } from '../sheet/sheet.ts';
import { boxIn, longestIn } from './bands.ts';

export interface HoldingsMark {
  readonly holdings: readonly HoldingMark[];
  readonly queue: readonly QueueingMark[];
}

export interface HoldingMark extends Box {
  readonly event: number;
  readonly isShared: boolean;
  readonly label: Label | null;
}

export interface QueueingMark extends Box {
  readonly event: number;
  readonly label: Label | null;
}

interface Holdings {
  readonly holdings: HoldingsMark;
}

export const holdings = {
  layOut(drawing: Drawing): HoldingsMark {
    const { traceIndex } = drawing;
    const resources = resourcesOf(traceIndex);
    const held = longestIn(drawing, resources.holdingIntervals).flatMap((number) => {
      const holding = resources.holdings[number];
      return holding ? (holdingOf(drawing, holding) ?? []) : [];
    });
    const queue = longestIn(drawing, resources.queueingIntervals).flatMap((number) => {
      const queueing = resources.queueings[number];
      return queueing ? (queueingOf(drawing, queueing) ?? []) : [];
    });
    return { holdings: held, queue };
  },

  /** An exclusive hold has an outline, and a shared hold has none. */
  paint(brush: Brush, { holdings: { holdings, queue } }: Holdings, palette: Palette): void {
    for (const box of holdings) {
      fillBox(brush, box, palette.accentSoft, 2);
      if (!box.isShared) strokeBox(brush, box, { color: palette.accent, width: 1.4 }, 2);
    }
    for (const box of queue) {
      brush.globalAlpha = 0.5;
      hatch(brush, box, { color: palette.soft, width: 1 }, 4);
      brush.globalAlpha = 1;
      strokeBox(brush, box, { color: palette.soft, width: 1 }, 2);
    }
  },

  paintWords(brush: Brush, { holdings: { holdings, queue } }: Holdings, palette: Palette): void {
    for (const { label } of holdings) write(brush, label, { face: 'words', color: palette.ink });
    const style = { face: 'words', color: palette.soft, halo: palette.paper } as const;
    for (const { label } of queue) write(brush, label, style);
  },

  eventAt({ holdings: { holdings, queue } }: Holdings, { x, y }: { x: number; y: number }) {
    const isAt = ({ left, right, top, bottom }: Box) =>
      left <= x && x <= right && top <= y && y <= bottom;
    return (queue.find(isAt) ?? holdings.find(isAt))?.event ?? null;
  },

  legend: [
    {
      kind: 'alone',
      label: 'exclusive lock',
      swatch: [{ path: BAR, color: 'accent', fill: 'accentSoft' }],
      isPresent: ({ holdings: { holdings } }) => holdings.some(({ isShared }) => !isShared),
      findEvents: (survey) => eventsOf(resourcesOf(survey).holdings.filter((one) => !one.isShared)),
    },
    {
      kind: 'shares',
      label: 'shared lock',
      swatch: [{ path: BAR, fill: 'accentSoft', width: 0 }],
      isPresent: ({ holdings: { holdings } }) => holdings.some(({ isShared }) => isShared),
      findEvents: (survey) => eventsOf(resourcesOf(survey).holdings.filter((one) => one.isShared)),
    },
    {
      kind: 'queue',
      label: 'waiting for lock',
      swatch: [
        { path: boxPath(1, 4, [24, 6], 2), color: 'soft' },
        { path: 'M4 10l4-6M9 10l4-6M14 10l4-6M19 10l4-6', color: 'soft', width: 1 },
      ],
      isPresent: ({ holdings: { queue } }) => queue.length > 0,
      findEvents: (survey) => eventsOf(resourcesOf(survey).queueings),
    },
  ] satisfies readonly LegendEntry<Holdings>[],
};

function eventsOf(stretches: readonly { readonly event: number }[]): readonly number[] {
  return stretches.map(({ event }) => event);
}

/**
 * Returns null if the node's parts share one row, because their locks would overlap. A lock held by
 * the node itself is always drawn.
 */
function rowFor({ plot, traceIndex }: Drawing, event: number, by: string): Row | null {
  const row = plot.rowOf(event);
  if (!row || row.folded) return null;
  const strands = traceIndex.tracks.filter(({ lane }) => lane === row.lane).length;
  return row.strand === null && strands > 1 && by !== row.name ? null : row;
}

function holdingOf(drawing: Drawing, holding: Holding): HoldingMark | null {
  const { event, isShared, holders } = holding;
  const by = holders.join(' ');
  const row = rowFor(drawing, event, by);
  if (!row) return null;
  const box = boxIn(drawing, row, holding);
  // Omit the holder's name on its own lane.
  const label = by === row.name ? null : labelOf(drawing, box, by);
  return { ...box, event, isShared, label };
}

/** Places the label after the dots at the start of the hold, if it fits. */
function labelOf({ placer, furniture }: Drawing, box: Box, text: string): Label | null {
  if (furniture !== 'whole') return null;
  const y = (box.top + box.bottom) / 2;
  return firstOf([7, 15, 23, 31, 43, 55], (away) => {
    const x = box.left + away;
    const ends = x + widthOf(text, 'words') + 4;
    return ends > box.right ? null : placer.place(text, 'words', { x, y, align: 'left' });
  });
}

const TALL = 6;
const PITCH = 9;
/** Maximum number of stacked waiters. More would overlap the next lane. */
const SLOTS = 3;

function queueingOf(drawing: Drawing, queueing: Queueing): QueueingMark | null {
  const row = rowFor(drawing, queueing.event, '');
  if (!row || queueing.slot >= SLOTS) return null;
  const { left, right, bottom } = boxIn(drawing, row, queueing);
  const top = bottom + 3 + queueing.slot * PITCH;
  const box = { left, right, top, bottom: top + TALL };
  const spot = { x: left - 4, y: top + TALL / 2, align: 'right' } as const;
  const label =
    drawing.furniture === 'whole' ? drawing.placer.place(queueing.by, 'words', spot) : null;
  return { ...box, event: queueing.event, label };
}
