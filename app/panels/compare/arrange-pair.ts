/**
 * Layout of two compared runs, which are stacked on one time axis. If they are short of height,
 * their titles move beside them, and then their bars shrink and their lanes move closer. If that is
 * not enough, or the screen is narrow, they scroll, with the axis between them.
 */
import type { Axis } from '../../model/axis/axis.ts';
import {
  arrangeAround,
  defaultArrangement,
  type Arrangement,
} from '../../model/run/arrangement.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { HALVES, type HalfName, type RunPair } from '../../session/compare/pair.ts';
import { logsWidth } from '../../timeline/logs/width.ts';
import { computeGutter } from '../../timeline/plot/gutter.ts';
import { measurePairedPlot, TICK_LABELS } from '../../timeline/plot/plot.ts';
import type { Size } from '../../ui/page/use-size.ts';

export interface PairLayout {
  /** True if each run's header is a column beside its diagram, and not a row above it. */
  readonly isBeside: boolean;
  /** Height of a header that is above its diagram. */
  readonly header: number;
  /** Widths of each diagram, of its lane names and of its logs. */
  readonly width: number;
  readonly gutter: number;
  readonly logs: number;
  /** Heights of the diagrams. The comparison scrolls if they do not fit. */
  readonly heights: Readonly<Record<HalfName, number>>;
  /** The runs that have an axis below them. */
  readonly axes: readonly HalfName[];
}

export interface PairView {
  readonly lanes: Arrangement | null;
  readonly axis: Axis;
  /** True if the runs scroll independently. */
  readonly apart: boolean;
  /** True if headers that are beside the runs should stay there, although they fit above. */
  readonly staysBeside?: boolean;
}

/** Size of a run's header: its height as one row and as two, and its width as a column. */
export const HEADER = { height: 30, narrowHeight: 62, width: 132 } as const;
/** The least width of a diagram that is beside its header, and of one that also has its logs. */
const MIN_WIDTH = { beside: 560, withLogs: 900 } as const;

type Runs = Pick<RunPair, HalfName>;
type Heights = PairLayout['heights'];

/** @param room the size of both runs with their headers */
export function arrangePair(pair: Runs, room: Size, view: PairView): PairLayout {
  const [upper, lower] = HALVES.map((half) => {
    const { trace, spans } = pair[half];
    const lanes = view.lanes?.lanes.length === trace.nodes.length ? view.lanes : null;
    return measurePairedPlot(getTraceIndex(trace, spans), lanes);
  });
  const choices = upper!.map((height, index) => ({ upper: height, lower: lower![index]! }));
  const space = Math.floor(room.height) - (sharesAxis(view) ? 1 : 2) * TICK_LABELS;
  const isNarrow = room.width < HEADER.width + MIN_WIDTH.beside;
  const header = room.width < MIN_WIDTH.beside ? HEADER.narrowHeight : HEADER.height;
  const belowHeaders = space - 2 * header;
  const isBeside = !isNarrow && (view.staysBeside === true || add(choices[0]!) > belowHeaders);
  // A narrow diagram needs the height for its labels.
  const fitted = shareHeight(
    isNarrow ? choices.slice(0, 2) : choices,
    isBeside ? space : belowHeaders,
  );
  // An axis between the runs stays in view while they scroll.
  const axes: readonly HalfName[] = sharesAxis(view) ? [fitted ? 'lower' : 'upper'] : HALVES;
  const getHeight = (half: HalfName): number =>
    (fitted ?? choices[isNarrow ? 0 : 1]!)[half] + (axes.includes(half) ? TICK_LABELS : 0);
  return {
    isBeside,
    header,
    ...divideWidth(pair, room.width - (isBeside ? HEADER.width : 0)),
    heights: { upper: getHeight('upper'), lower: getHeight('lower') },
    axes,
  };
}

/** Gives the lower run the order of the upper one. Returns null if a run keeps its own order. */
export function alignLanes({ upper, lower }: Runs, half: HalfName): Arrangement | null {
  if (half === 'upper') return null;
  const names = lower.trace.nodes.map(({ name }) => name);
  const shared = defaultArrangement(upper.trace)
    .lanes.map(({ lane }) => names.indexOf(upper.trace.nodes[lane]!.name))
    .filter((lane) => lane >= 0);
  const own = defaultArrangement(lower.trace).lanes.filter(({ lane }) => shared.includes(lane));
  const isAligned = own.every(({ lane }, place) => lane === shared[place]);
  return isAligned ? null : arrangeAround(lower.trace, shared);
}

/** The logical axis numbers the events of one run, so it cannot serve the other. */
export function sharesAxis({ axis, apart }: Pick<PairView, 'axis' | 'apart'>): boolean {
  return !apart && axis !== 'logical';
}

/**
 * Fills the space, so that both runs are equally crowded. Returns null if no choice fits.
 * @param choices from the roomiest to the closest
 */
function shareHeight(choices: readonly Heights[], space: number): Heights | null {
  const index = choices.findIndex((one) => add(one) <= space);
  const fitting = choices[index];
  const roomier = choices[index - 1];
  if (!fitting) return null;
  const share = roomier ? (roomier.upper - fitting.upper) / (add(roomier) - add(fitting)) : 0.5;
  const upper = fitting.upper + Math.floor(share * (space - add(fitting)));
  return { upper, lower: space - upper };
}

function add({ upper, lower }: Heights): number {
  return upper + lower;
}

/** Divides a diagram's width in the same way for both runs. */
export function divideWidth(pair: Runs, width: number) {
  const traces = HALVES.map((half) => pair[half].trace);
  const gutter = Math.max(...traces.map((trace) => computeGutter(trace, width)));
  const logs = Math.max(...traces.map((trace) => logsWidth(trace, width)));
  return { width, gutter, logs: width < MIN_WIDTH.withLogs ? 0 : logs };
}

/** Returns the width that the Elastic axis of a frame is planned for. */
export function getPlotWidth({ width, gutter, logs }: PairLayout): number {
  return Math.max(100, width - gutter - logs);
}
