/** The strips of partitions, between the rows that they separate. A lost message ends at one. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { asPartition, separates } from '../../../sim-core/spec/spec.ts';
import type { PartitionSpan } from '../../../sim-core/trace/spans.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Box } from '../../model/canvas/geometry.ts';
import type { Drawing } from './drawing.ts';
import type { Plot } from './plot.ts';
import type { RowSpec } from './rows.ts';

/** A partition's strip between rows `gap` and `gap + 1`. */
export interface PartitionStrip extends Box {
  readonly partition: PartitionSpan;
  readonly gap: number;
  readonly from: number;
  readonly until: number;
  readonly blocks: 'both' | 'down' | 'up';
}

const THICKNESS = 12;
const cache = new WeakMap<Drawing, readonly PartitionStrip[]>();

/** Cached per drawing, because message paths also need the strips. */
export function getStrips(drawing: Drawing): readonly PartitionStrip[] {
  return memoize(cache, drawing, () => findStrips(drawing));
}

function findStrips({ traceIndex, plot }: Drawing): PartitionStrip[] {
  const { trace, spans } = traceIndex;
  return spans.partitions.flatMap((partition) => {
    const from = trace.at(partition.started);
    const until = partition.healed < 0 ? trace.ends : trace.at(partition.healed);
    if (until < plot.visible.from || from > plot.visible.until) return [];
    const locate = (at: number, event: number): number =>
      trace.data.isStepwise && event >= 0 ? plot.xOf(event) : plot.x(at);
    const left = locate(from, partition.started);
    const extent = { left, right: Math.max(locate(until, partition.healed), left + 2) };
    return findGaps(partition.wall, plot.rows).map(({ gap, blocks }) => ({
      partition,
      gap,
      blocks,
      from,
      until,
      ...clipExtent(plot, extent),
      ...verticalExtent(plot, gap),
    }));
  });
}

/** Returns the first strip that stops a message on its path from the sender's row. */
export function findStripBetween(
  drawing: Drawing,
  at: number,
  row: number,
  peer: number,
): PartitionStrip | null {
  const top = Math.min(row, peer);
  const bottom = Math.max(row, peer);
  const crossed = getStrips(drawing).filter(
    ({ from, until, gap }) => from <= at && at <= until && top <= gap && gap < bottom,
  );
  crossed.sort((a, b) => Math.abs(a.gap + 0.5 - row) - Math.abs(b.gap + 0.5 - row));
  const [from = '', to = ''] = [row, peer].map((one) => drawing.plot.rows[one]?.name);
  const own = crossed.find(({ partition }) => separates(asPartition(partition.wall), from, to));
  return own ?? crossed[0] ?? null;
}

function clipExtent({ area }: Plot, { left, right }: Pick<Box, 'left' | 'right'>) {
  return { left: Math.max(left, area.left - 10), right: Math.min(right, area.right + 10) };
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

interface Gap {
  readonly gap: number;
  readonly blocks: PartitionStrip['blocks'];
}

/**
 * Returns the gaps between adjacent rows that the partition separates, in any lane order. The
 * partition may separate no adjacent rows (two clients of one server, for example). Each separated
 * pair then uses the gap above its lower node, and the label names the nodes. Hidden lanes and the
 * rows within one node have no gaps.
 */
export function findGaps(partition: Json, rows: readonly RowSpec[]): Gap[] {
  const gaps: Gap[] = [];
  for (let gap = 0; gap + 1 < rows.length; gap++) {
    const blocks = blockedBetween(partition, rows[gap]?.name ?? '', rows[gap + 1]?.name ?? '');
    if (blocks) gaps.push({ gap, blocks });
  }
  return gaps.length > 0 ? gaps : findDistantGaps(partition, rows);
}

function findDistantGaps(partition: Json, rows: readonly RowSpec[]): Gap[] {
  const gaps = new Map<number, Gap>();
  rows.forEach((lower, below) => {
    for (const [above, upper] of rows.slice(0, below).entries()) {
      const blocks = lower.first ? blockedBetween(partition, upper.name, lower.name) : null;
      // A second strip between the two would seem to cut off the lanes beside it.
      const hasStrip = [...gaps.values()].some((one) => one.gap >= above && one.blocks === blocks);
      if (blocks && !hasStrip) gaps.set(below - 1, { gap: below - 1, blocks });
    }
  });
  return [...gaps.values()];
}

function blockedBetween(
  partition: Json,
  upper: NodeId,
  lower: NodeId,
): PartitionStrip['blocks'] | null {
  if (upper === lower) return null;
  const down = separates(asPartition(partition), upper, lower);
  const up = separates(asPartition(partition), lower, upper);
  if (down && up) return 'both';
  return down ? 'down' : up ? 'up' : null;
}
