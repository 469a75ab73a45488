/**
 * Row positions for a recording, which may have hundreds of lanes. Each row gets the least height
 * that its name and bars need, and an equal share of what is left. Bars are never squeezed: rows
 * that do not fit overflow the plot area, and scroll behind the axis.
 */
import { getContent } from '../../../sim-core/trace/annotations.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import type { RowSpec } from './rows.ts';

/**
 * Least distance between two lanes: for a name, a collapsed lane's name, and a partition. The first
 * lane needs room for a note's text above it.
 */
const PITCH = { first: 20, name: 24, folded: 18, partition: 32 } as const;
/** Space between a bar and the next lane. */
const CLEARANCE = 7;
/** Height of the line that describes the partitions. */
const CAPTION = 18;
/** Room above the first lane's bars for the callout of a culprit. */
const CALLOUT = 16;

/** The least space that a row needs above and below its centre. */
interface RowExtent {
  /** Distance from the previous row's centre, or from the top of the area. */
  readonly gap: number;
  /** Heights of the row's bars. */
  readonly above: number;
  readonly below: number;
  /** Distance from the row's centre up to the partitions' caption, if that is above this row. */
  readonly caption: number | null;
}

export interface Stack {
  readonly extents: readonly RowExtent[];
  readonly height: number;
}

/** @param level the height of one level of bars */
export function measureStack(
  traceIndex: TraceIndex,
  specs: readonly RowSpec[],
  level: number,
): Stack {
  const hasPartitions = traceIndex.spans.partitions.length > 0;
  const firstServer = specs.findIndex(({ group }) => group !== 'clients');
  const captioned = hasPartitions ? Math.max(0, firstServer) : -1;
  const extents: RowExtent[] = [];
  specs.forEach(({ bars, folded, group }, row) => {
    // The first level lies on the lane. Calls stack upwards, and a span hangs below its parent.
    const above =
      (getContent(traceIndex.trace.data) === 'spans'
        ? Math.min(bars, 0.5)
        : Math.max(0, bars - 0.5)) * level;
    const below = bars * level - above;
    const isServer = hasPartitions && group !== 'clients';
    const pitch = folded ? PITCH.folded : isServer ? PITCH.partition : PITCH.name;
    const needed = (extents.at(-1)?.below ?? (above > 0 ? CALLOUT : 0)) + above + CLEARANCE;
    const caption = row === captioned ? above + CAPTION : null;
    const gap = Math.max(needed, row === 0 ? PITCH.first : pitch) + (caption ? CAPTION : 0);
    extents.push({ gap, above, below, caption });
  });
  const end = Math.max(0, (extents.at(-1)?.below ?? 0) - level / 2) + PITCH.name / 2;
  return { extents, height: extents.reduce((sum, { gap }) => sum + gap, end) };
}
