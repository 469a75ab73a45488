/**
 * Layout of two compared runs. They are stacked on one time axis if that leaves a fair distance
 * between lanes. Otherwise they are side by side on the same scale. A narrow screen stacks them
 * and scrolls.
 */
import type { Axis } from '../../model/axis/axis.ts';
import type { Arrangement } from '../../model/run/arrangement.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { HALVES, type HalfName, type RunPair } from '../../session/pair.ts';
import { logsWidth } from '../../timeline/logs/width.ts';
import { computeGutter } from '../../timeline/plot/gutter.ts';
import { measurePairedPlot } from '../../timeline/plot/plot.ts';
import type { Size } from '../../ui/page/use-size.ts';

export interface PairLayout {
  readonly isStacked: boolean;
  /** Widths of each diagram, of its lane names and of its logs. */
  readonly width: number;
  readonly gutter: number;
  readonly logs: number;
  /** Heights of the diagrams. The comparison scrolls if they do not fit. */
  readonly heights: Readonly<Record<HalfName, number>>;
  /** True if the upper run uses the lower run's axis. */
  readonly sharesAxis: boolean;
}

export interface PairView {
  readonly lanes: Arrangement | null;
  readonly axis: Axis;
  /** True if the runs scroll independently. */
  readonly apart: boolean;
  /** True if runs that are side by side should stay so, although they could be stacked. */
  readonly staysBeside?: boolean;
}

/** Height of a run's header. */
export const HEADER = 30;
/** The least width of a diagram that is beside another, and of one that also has its logs. */
const MIN_WIDTH = { beside: 380, withLogs: 900 } as const;

/** @param room the size of both runs with their headers */
export function arrangePair(pair: Pick<RunPair, HalfName>, room: Size, view: PairView): PairLayout {
  const getLanes = (half: HalfName): Arrangement | null =>
    view.lanes?.lanes.length === pair[half].trace.nodes.length ? view.lanes : null;
  const measure = (half: HalfName, hasAxis: boolean) =>
    measurePairedPlot(getTraceIndex(pair[half].trace, pair[half].spans), getLanes(half), hasAxis);
  const divide = (width: number) => {
    const traces = HALVES.map((half) => pair[half].trace);
    const gutter = Math.max(...traces.map((trace) => computeGutter(trace, width)));
    const logs = Math.max(...traces.map((trace) => logsWidth(trace, width)));
    return { width, gutter, logs: width < MIN_WIDTH.withLogs ? 0 : logs };
  };
  // The logical axis numbers the events of one run.
  const sharesAxis = !view.apart && view.axis !== 'logical';
  const [upper, lower] = [measure('upper', !sharesAxis).fair, measure('lower', true).fair];
  const spare = Math.floor(room.height) - 2 * HEADER - upper - lower;
  const isNarrow = room.width < 2 * MIN_WIDTH.beside;
  if (spare >= 0 && (isNarrow || !view.staysBeside)) {
    const heights = { upper: upper + Math.floor(spare / 2), lower: lower + Math.floor(spare / 2) };
    return { isStacked: true, ...divide(room.width), heights, sharesAxis };
  }
  if (isNarrow) {
    // The lower run's axis may be scrolled out of view.
    const heights = { upper: measure('upper', true).fair, lower };
    return { isStacked: true, ...divide(room.width), heights, sharesAxis: false };
  }
  const least = HALVES.map((half) => measure(half, true).least);
  const height = Math.max(Math.floor(room.height) - HEADER, ...least);
  const heights = { upper: height, lower: height };
  return { isStacked: false, ...divide(Math.floor(room.width / 2)), heights, sharesAxis: false };
}

/** Returns the width that the Story axis of a frame is planned for. */
export function getPlotWidth({ width, gutter, logs }: PairLayout): number {
  return Math.max(100, width - gutter - logs);
}
