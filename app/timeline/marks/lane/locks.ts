/**
 * Locks. The lock's lane shows its holders, with the waiters below it.
 *
 *     ──▐ A ▌▐ R1 R2 ▌───▐ B ▌──   the lane of the lock
 *           B waits ▨▨▨▨▨
 */
import { fillBox, hatch, strokeBox, drawLabel, type Brush } from '../../../model/canvas/brush.ts';
import type { Box, Label } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import {
  getResources,
  type HoldInterval,
  type WaitInterval,
} from '../../../model/trace-index/resources.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { BAR, boxPath, type LegendEntry } from '../../plot/legend-entry.ts';
import { placeAlongBox, placeInBox } from '../placement/box-labels.ts';
import {
  findLockRow,
  findVisibleIntervals,
  getLaneBoxes,
  intervalBox,
  type LaneBox,
} from '../placement/lane-boxes.ts';
import { formatValue, getFields } from '../../../model/text/format-data.ts';

export interface LockMarks {
  readonly holdings: readonly LockHoldMark[];
  readonly queue: readonly LockWaitMark[];
}

export interface LockHoldMark extends Box {
  readonly event: number;
  readonly isShared: boolean;
  /** True if calls lie on the same lane. The hold is then an outline around them. */
  readonly enclosesCalls: boolean;
  readonly label: Label | null;
}

export interface LockWaitMark extends Box {
  readonly event: number;
  readonly label: Label | null;
}

interface LockLayer {
  readonly holdings: LockMarks;
}

export const holdings = {
  layOut(drawing: Drawing): LockMarks {
    const { traceIndex } = drawing;
    const resources = getResources(traceIndex);
    const held = getLaneBoxes(drawing).holds.map((hold) => layOutHold(drawing, hold));
    const queue = findVisibleIntervals(drawing, resources.queueingIntervals).flatMap((number) => {
      const queueing = resources.queueings[number];
      return queueing ? (layOutWait(drawing, queueing) ?? []) : [];
    });
    for (const box of queue) drawing.placer.block(box);
    return { holdings: held, queue };
  },

  /** An exclusive hold has an outline, and a shared hold has none. */
  paint(brush: Brush, { holdings: { holdings, queue } }: LockLayer, palette: Palette): void {
    for (const box of holdings) {
      fillBox(brush, box, palette.accentSoft, 2);
      if (!box.isShared) strokeBox(brush, box, { color: palette.ink, width: 1.4 }, 2);
    }
    for (const box of queue) {
      brush.globalAlpha = 0.5;
      hatch(brush, box, { color: palette.soft, width: 1 }, 4);
      brush.globalAlpha = 1;
      strokeBox(brush, box, { color: palette.soft, width: 1 }, 2);
    }
  },

  paintOutlines(brush: Brush, { holdings: { holdings } }: LockLayer, palette: Palette): void {
    for (const box of holdings.filter(({ enclosesCalls }) => enclosesCalls)) {
      strokeBox(brush, box, { color: palette.ink, width: 2, dash: box.isShared ? [2, 3] : [] }, 2);
    }
  },

  paintWords(brush: Brush, { holdings: { holdings, queue } }: LockLayer, palette: Palette): void {
    for (const { label } of holdings)
      drawLabel(brush, label, { face: 'words', color: palette.ink });
    const style = { face: 'words', color: palette.soft, halo: palette.paper } as const;
    for (const { label } of queue) drawLabel(brush, label, style);
  },

  eventAt({ holdings: { holdings, queue } }: LockLayer, { x, y }: { x: number; y: number }) {
    const isAt = ({ left, right, top, bottom }: Box) =>
      left <= x && x <= right && top <= y && y <= bottom;
    return (queue.find(isAt) ?? holdings.find(isAt))?.event ?? null;
  },

  legend: [
    {
      kind: 'alone',
      label: 'exclusive lock',
      swatch: [{ path: BAR, color: 'ink', fill: 'accentSoft' }],
      isPresent: ({ holdings: { holdings } }) => holdings.some(({ isShared }) => !isShared),
      isLabelled: ({ holdings: { holdings } }) =>
        holdings.some(({ isShared, label }) => label !== null && !isShared),
      findEvents: (traceIndex) =>
        toEvents(getResources(traceIndex).holdings.filter((one) => !one.isShared)),
    },
    {
      kind: 'shares',
      label: 'shared lock',
      swatch: [{ path: BAR, fill: 'accentSoft', width: 0 }],
      isPresent: ({ holdings: { holdings } }) => holdings.some(({ isShared }) => isShared),
      isLabelled: ({ holdings: { holdings } }) =>
        holdings.some(({ isShared, label }) => label !== null && isShared),
      findEvents: (traceIndex) =>
        toEvents(getResources(traceIndex).holdings.filter((one) => one.isShared)),
    },
    {
      kind: 'queue',
      label: 'waiting for lock',
      swatch: [
        { path: boxPath(1, 4, [24, 6], 2), color: 'soft' },
        { path: 'M4 10l4-6M9 10l4-6M14 10l4-6M19 10l4-6', color: 'soft', width: 1 },
      ],
      isPresent: ({ holdings: { queue } }) => queue.length > 0,
      findEvents: (traceIndex) => toEvents(getResources(traceIndex).queueings),
    },
  ] satisfies readonly LegendEntry<LockLayer>[],
};

function toEvents(intervals: readonly { readonly event: number }[]): readonly number[] {
  return intervals.map(({ event }) => event);
}

function layOutHold(drawing: Drawing, { row, box, interval }: LaneBox<HoldInterval>): LockHoldMark {
  const { event, isShared, holders } = interval;
  const by = holders.join(', ');
  // The lane's own name, or a value on the lane, already names the holder.
  const isNamed = by === row.name || getLaneBoxes(drawing).values.some((one) => one.row === row);
  const enclosesCalls = row.bars > 0;
  // The node may only believe that it still holds the lock.
  const name = formatValue(getFields(drawing.traceIndex.trace.event(event).data)['resource'] ?? '');
  const own =
    by !== row.name
      ? []
      : enclosesCalls
        ? ['critical section']
        : [`critical section of ${name}`, name];
  const texts = isNamed ? own : [`${isShared ? 'shared' : 'held'} by ${by}`, by];
  const wanted = { texts, face: 'words' } as const;
  const label = placeInBox(drawing, box, wanted) ?? placeAlongBox(drawing, box, wanted);
  return { ...box, event, isShared, enclosesCalls, label };
}

const WAIT_HEIGHT = 6;
const PITCH = 9;
/** Maximum number of stacked waiters. More would overlap the next lane. */
const MAX_SLOTS = 3;

function layOutWait(drawing: Drawing, queueing: WaitInterval): LockWaitMark | null {
  const row = findLockRow(drawing, queueing.event, '');
  if (!row || queueing.slot >= MAX_SLOTS) return null;
  const { event, endEvent } = queueing;
  const { left, right, bottom } = intervalBox(drawing, row, queueing, [event, endEvent]);
  const top = bottom + 3 + queueing.slot * PITCH;
  const box = { left, right, top, bottom: top + WAIT_HEIGHT };
  const spot = { x: left - 4, y: top + WAIT_HEIGHT / 2, align: 'right' } as const;
  const label =
    drawing.furniture === 'whole' ? drawing.placer.place(queueing.by, 'words', spot) : null;
  return { ...box, event, label };
}
