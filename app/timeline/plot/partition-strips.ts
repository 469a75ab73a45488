/**
 * The strips of partitions. A strip is a wall between two rows, so it stands only while every link
 * across it is cut in both directions. `marks/cuts.ts` draws the other cut links.
 */
import { range } from 'd3-array';
import { memoize } from '../../ui/page/memoize.ts';
import type { Box } from '../../model/canvas/geometry.ts';
import type { Drawing } from './drawing.ts';
import { getPartitionPeriods, type PartitionPeriod } from './partition-periods.ts';
import type { Plot } from './plot.ts';
import type { RowSpec } from './rows.ts';

/** The time and the width of a mark that lasts for one or more consecutive periods. */
export interface PeriodExtent extends Pick<Box, 'left' | 'right'> {
  readonly first: PartitionPeriod;
  readonly last: PartitionPeriod;
}

/** A strip between rows `gap` and `gap + 1`. */
export interface PartitionStrip extends Box, PeriodExtent {
  readonly gap: number;
}

const THICKNESS = 12;
const cache = new WeakMap<Drawing, readonly PartitionStrip[]>();

/** Cached per drawing, because message paths also need the strips. */
export function getStrips(drawing: Drawing): readonly PartitionStrip[] {
  const { plot } = drawing;
  return memoize(cache, drawing, () =>
    joinPeriods(drawing, ({ isCut }) => findWalls(plot.rows, isCut).map((gap) => ({ gap }))).map(
      (strip) => ({ ...strip, ...verticalExtent(plot, strip.gap) }),
    ),
  );
}

/** Lists each visible period's marks. Equal marks of consecutive periods become one. */
export function joinPeriods<Mark extends object>(
  { traceIndex, plot }: Drawing,
  listMarks: (period: PartitionPeriod) => readonly Mark[],
): (Mark & PeriodExtent)[] {
  const { area, visible } = plot;
  const joined: { mark: Mark; first: PartitionPeriod; last: PartitionPeriod }[] = [];
  const latest = new Map<string, (typeof joined)[number]>();
  for (const period of getPartitionPeriods(traceIndex)) {
    if (period.until < visible.from || period.from > visible.until) continue;
    for (const mark of listMarks(period)) {
      const key = JSON.stringify(mark);
      const before = latest.get(key);
      const goesOn = before?.last.standing.some((one) => period.standing.includes(one));
      if (before && goesOn && before.last.until === period.from) before.last = period;
      else {
        joined.push({ mark, first: period, last: period });
        latest.set(key, joined.at(-1)!);
      }
    }
  }
  return joined.map(({ mark, first, last }) => {
    const left = plot.xOf(first.started);
    const end = last.ended < 0 ? plot.x(last.until) : plot.xOf(last.ended);
    const right = Math.min(Math.max(end, left + 2), area.right + OVERHANG);
    return { ...mark, first, last, left: Math.max(left, area.left - OVERHANG), right };
  });
}

/** A mark ends this far beyond the plot's edge, as the arrows do. */
const OVERHANG = 30;

/** Returns the gaps across which every link is cut. The rows of one node have no such gap. */
export function findWalls(rows: readonly RowSpec[], isCut: PartitionPeriod['isCut']): number[] {
  const isApart = (upper: RowSpec, lower: RowSpec): boolean =>
    upper.members.every((a) => lower.members.every((b) => isCut(a, b) && isCut(b, a)));
  return range(rows.length - 1).filter((gap) => {
    const below = rows.slice(gap + 1);
    return rows.slice(0, gap + 1).every((upper) => below.every((lower) => isApart(upper, lower)));
  });
}

/** Lists the strips between two rows, from the first row on and then by time. */
export function listStripsBetween(drawing: Drawing, row: number, peer: number): PartitionStrip[] {
  return getStrips(drawing)
    .filter(({ gap }) => peer >= 0 && row <= gap !== peer <= gap)
    .sort((a, b) => (a.gap - b.gap) * (peer - row));
}

/** Returns the first strip that stops a message on its path from the sender's row. */
export function findStripBetween(
  drawing: Drawing,
  at: number,
  row: number,
  peer: number,
): PartitionStrip | undefined {
  const strips = listStripsBetween(drawing, row, peer);
  return strips.find(({ first, last }) => first.from <= at && at <= last.until);
}

/** Centres the strip in the space between the upper lane and the lower lane's bars. */
function verticalExtent(plot: Plot, gap: number): Pick<Box, 'top' | 'bottom'> {
  const upper = plot.rows[gap];
  const above = (upper?.y ?? 0) + (upper?.half ?? 0);
  const below = plot.rows[gap + 1]?.ceiling ?? plot.area.bottom;
  const half = Math.max(1.5, Math.min(THICKNESS, (below - above) * 0.3) / 2);
  const middle = (above + below) / 2;
  return { top: middle - half, bottom: middle + half };
}
