/** Busy intervals: a thread processes one input, from dequeuing it until its step. */
import { getArrowLayout } from '../placement/arrow-layout.ts';
import { placeAlongBox } from '../placement/box-labels.ts';
import { listVisibleWaits, MIN_DELAY_WIDTH, selectsDelays } from './inbox.ts';
import { findVisibleIntervals, intervalBox, measureLane } from '../placement/lane-boxes.ts';
import { getExchanges } from '../../../model/figure/fold/exchanges.ts';
import { fillBox, strokePath, drawLabel, type Brush } from '../../../model/canvas/brush.ts';
import {
  getThreadActivity,
  type BusyInterval,
} from '../../../model/trace-index/thread-activity.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { line, type Box, type Label } from '../../../model/canvas/geometry.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getFigure } from '../../../model/figure/figure.ts';

export interface BusyMark extends Box {
  /** The `take` event. */
  readonly event: number;
  readonly label: Label | null;
}

interface BusyLayer {
  readonly works: readonly BusyMark[];
}

export const works = {
  layOut(drawing: Drawing): readonly BusyMark[] {
    const { busy, busyIntervals } = getThreadActivity(drawing.traceIndex);
    const visible = findVisibleIntervals(drawing, busyIntervals).map((number) => busy[number]!);
    const shown = selectsDelays(drawing) ? selectDelaying(drawing, visible) : visible;
    const named = new Set<string>();
    return shown.flatMap((work) => layOutBusyMark(drawing, work, named) ?? []);
  },

  /** Paints a solid bar along the lane's lower edge, clear of the text on the lane. */
  paint(brush: Brush, { works }: BusyLayer, palette: Palette): void {
    const pen = { color: palette.soft, width: 1 };
    for (const work of works) {
      const { left, right, top, bottom } = work;
      fillBox(brush, work, palette.soft, Math.min(2, (right - left) / 2));
      for (const x of [left + 0.5, right - 0.5]) {
        strokePath(brush, line(x, top - 2, x, bottom + 2), pen);
      }
    }
  },

  paintWords(brush: Brush, { works }: BusyLayer, palette: Palette): void {
    const style = { face: 'words', color: palette.soft, halo: palette.paper } as const;
    for (const { label } of works) drawLabel(brush, label, style);
  },

  legend: [
    {
      kind: 'work',
      label: 'busy',
      swatch: [{ path: 'M2 3v8M24 3v8M2 7h22', color: 'soft', width: 3 }],
      isPresent: ({ works }) => works.length > 0,
      isLabelled: ({ works }) => works.some(({ label }) => label !== null),
      findEvents: (traceIndex) => getThreadActivity(traceIndex).busy.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<BusyLayer>[],
};

const HEIGHT = 3;
/** A box that only adjoins the bar does not push it off the lane. */
const INSET = 2;

/** Returns the types of work that handle a drawn message, lead to one, or keep one waiting. */
function selectDelaying(drawing: Drawing, busy: readonly BusyInterval[]): BusyInterval[] {
  const { plot, traceIndex } = drawing;
  const { handlings } = getExchanges(traceIndex);
  const inputs = new Set(
    getArrowLayout(drawing).front.flatMap(({ sent, until }) => [handlings[sent], until]),
  );
  const waits = listVisibleWaits(drawing);
  // In a frame or beside a compared run, a lane without its work would seem idle.
  const keepsAll = Boolean(drawing.shown ?? getFigure(traceIndex.trace)?.frame);
  const delaying = busy.filter(({ event, from, until }) => {
    const isWide = plot.x(until) - plot.x(from) >= MIN_DELAY_WIDTH;
    if (isWide && (keepsAll || inputs.has(handlings[event]))) return true;
    return waits.some(
      ({ wait, row }) => row === plot.rowOf(event) && wait.from < until && from < wait.until,
    );
  });
  // So would a lane that shows only some of its work of one type.
  const types = new Set(delaying.map(({ type }) => type));
  return busy.filter(({ type }) => types.has(type));
}

/** @param named the kinds of work that each row has labelled so far */
function layOutBusyMark(drawing: Drawing, work: BusyInterval, named: Set<string>): BusyMark | null {
  const row = drawing.plot.rowOf(work.event);
  if (!row) return null;
  const { left, right } = intervalBox(drawing, row, work);
  const half = measureLane(drawing, row, left + INSET, right - INSET);
  const box = { left, right, top: row.y + half, bottom: row.y + half + HEIGHT };
  const key = `${row.row} ${work.type}`;
  const texts = row.folded || named.has(key) ? [] : [`busy: ${work.type}`, 'busy'];
  const label = placeAlongBox(drawing, { ...box, top: row.y - half }, { texts, face: 'words' });
  if (label) named.add(key);
  return { ...box, event: work.event, label };
}
