/**
 * Route of an order of operations: a linearization point in each bar, joined in order.
 *
 *     A  ────[ 1│ put roadster  ok ]────────[ 3│ get  ok ]────
 *               └────────┐             ┌───────┘
 *     B  ──────────────[ 2│ put sedan  ok ]──
 *
 * If the order is the store's execution order, each point is the event at which the store executed
 * the operation. Otherwise an operation's point is the latest invocation time among that operation
 * and those before it in the order. That time lies within the operation's bar: the operation has
 * begun by then, and because the order respects real time, no earlier operation begins after this
 * one ends. The path therefore never goes back in time.
 *
 * Sequential consistency preserves only each client's program order. Such an order may put X before
 * Y even though Y ended before X began. The points are then clamped to their bars, and the path may
 * run backwards.
 */
import type { EvidenceOrder } from '../../../../sim-core/checkers/claims/evidence.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Box } from '../../../model/canvas/geometry.ts';
import { after, before } from '../../../model/axis/intervals.ts';
import type { Plot } from '../../plot/plot.ts';
import { barBox, getBarLevel } from '../../plot/row-layout.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';

/** The visible steps of an order, plus one beyond each edge. */
export interface Route {
  readonly stops: readonly RouteStop[];
  readonly stuck: RouteStop | null;
  /**
   * True if the operation that this event began is in the order, or is the step that cannot come
   * next.
   */
  has(begun: number): boolean;
}

export interface RouteStop {
  readonly begun: number;
  /** Position in the order, starting at 1. */
  readonly number: number;
  readonly x: number;
  /**
   * The operation's bar, or a mark beside it if the operation took effect after the client gave up.
   */
  readonly bar: Box;
  /** The side of the bar that faces its lane. */
  readonly inner: 'top' | 'bottom';
  /** The x at which the operation's bar ends, if the point lies beyond the bar. Otherwise null. */
  readonly since: number | null;
}

/** Maximum number of visible steps. The last ones are kept, because they matter most. */
const MAX_STEPS = 400;
/** Horizontal distance between points that could be simultaneous. */
const STEP = 9;
/** A point that real time would put after its bar stays clear of the ring at the bar's end. */
const BEFORE_END = 24;
/** Number of later points to leave space for. */
const LOOKAHEAD = 24;
/** Points are clamped to this distance beyond the plot area. */
const OVERSHOOT = 24;
/**
 * Offset and height of the mark for a point beyond its bar. The mark lies between the bars and the
 * lane.
 */
const LATE_MARK = { off: 3, height: 7 } as const;

const routes = new WeakMap<Drawing, Route | null>();

/** Cached per drawing, because the bars also need the route. */
export function getRoute(drawing: Drawing): Route | null {
  return memoize(routes, drawing, () => findRoute(drawing));
}

function findRoute(drawing: Drawing): Route | null {
  const { order, traceIndex, plot } = drawing;
  if (!order) return null;
  const times = getStepBounds(traceIndex, order);
  const { from, until } = plot.visible;
  const end = Math.min(times.size, after(times.earliest, until) + 1);
  const firstVisible = Math.max(0, before(times.earliest, from) - 1);
  const start = Math.max(firstVisible, end - MAX_STEPS);
  const lead = Math.max(0, start - LOOKAHEAD);
  const xs = spreadSteps(plot, times, { from: lead, until: end });
  const stops = xs
    .slice(start - lead)
    .flatMap((x, i) => layOutStop(drawing, times, start + i, x) ?? []);
  const last = order.stuck && stops.at(-1)?.number === times.size ? stops.at(-1)! : null;
  drawing.omissions.note({ number: start - firstVisible, noun: 'step', which: 'of the order' });
  return {
    stops: last ? stops.slice(0, -1) : stops,
    stuck: last,
    has: (begun) => times.begun.has(begun),
  };
}

/** Time bounds of each step, in microseconds. Cached per order. */
interface StepBounds {
  /** Number of steps, including the one that cannot come next. */
  readonly size: number;
  /** Operation index by step, or -1 if the operation is not in this run. */
  readonly operations: Int32Array;
  /** Latest invocation or execution time among the steps up to this one. Never decreases. */
  readonly earliest: Float64Array;
  /** Earliest response or execution time among the steps from this one on. Never decreases. */
  readonly latest: Float64Array;
  readonly begun: ReadonlySet<number>;
}

const boundsCache = new WeakMap<TraceIndex, WeakMap<EvidenceOrder, StepBounds>>();

function getStepBounds(traceIndex: TraceIndex, order: EvidenceOrder): StepBounds {
  const byOrder = memoize(boundsCache, traceIndex, () => new WeakMap<EvidenceOrder, StepBounds>());
  return memoize(byOrder, order, () => computeStepBounds(traceIndex, order));
}

function computeStepBounds(
  { trace, spans }: TraceIndex,
  { steps, stuck }: EvidenceOrder,
): StepBounds {
  const begun = [...steps, ...(stuck ? [stuck] : [])].map((step) => step.begun);
  const size = begun.length;
  const numbers = new Map(spans.operations.map((one, number) => [one.begun, number]));
  const operations = Int32Array.from(begun, (event) => numbers.get(event) ?? -1);
  const earliest = new Float64Array(size);
  const latest = new Float64Array(size);
  for (let i = 0; i < size; i++) {
    earliest[i] = Math.max(earliest[i - 1] ?? 0, trace.at(steps[i]?.point ?? begun[i] ?? 0));
  }
  for (let i = size - 1; i >= 0; i--) {
    const { outcome = 'info', ended = -1 } = spans.operations[operations[i] ?? -1] ?? {};
    const end = outcome === 'info' || ended < 0 ? trace.ends : trace.at(ended);
    const isKnown = steps[i]?.point !== undefined;
    latest[i] = Math.min(latest[i + 1] ?? trace.ends, isKnown ? (earliest[i] ?? end) : end);
  }
  return { size, operations, earliest, latest, begun: new Set(begun) };
}

/**
 * Returns the x of each step. A step goes at its earliest time, but `STEP` after the previous one,
 * or closer if later steps need the space. A step with a known time goes exactly there.
 */
function spreadSteps(
  plot: Plot,
  times: StepBounds,
  { from, until }: Pick<Plot['view'], 'from' | 'until'>,
) {
  const xs: number[] = [];
  for (let i = from; i < until; i++) {
    const minX = plot.x(times.earliest[i] ?? 0);
    const base = Math.max(xs.at(-1) ?? minX, minX);
    let step = STEP;
    for (let k = i; k < Math.min(until, i + LOOKAHEAD); k++) {
      step = Math.min(step, (plot.x(times.latest[k] ?? 0) - base) / (k - i + 2));
    }
    xs.push(base + Math.max(0, step));
  }
  return xs;
}

function layOutStop(
  { traceIndex, plot }: Drawing,
  times: StepBounds,
  index: number,
  x: number,
): RouteStop | null {
  const number = times.operations[index] ?? -1;
  const operation = traceIndex.spans.operations[number];
  if (!operation) return null;
  const { begun, ended, outcome } = operation;
  const row = plot.rowOf(begun);
  if (!row) return null;
  const left = plot.xOf(begun);
  const right = ended < 0 ? plot.x(traceIndex.trace.ends) : plot.xOf(ended);
  const bar = { left, right, ...barBox(plot, row, getBarLevel(traceIndex, row, number)) };
  const inner = bar.top < row.y ? 'bottom' : 'top';
  const stop = { begun, number: index + 1, inner } as const;
  if (outcome !== 'info' || x <= right) {
    const within = Math.max(left, x > right ? right - BEFORE_END : x);
    return { ...stop, x: clampNearPlot(plot, within), bar, since: null };
  }
  const near = clampNearPlot(plot, x);
  return { ...stop, x: near, bar: besideBar(bar, inner, near), since: clampNearPlot(plot, right) };
}

function clampNearPlot({ area }: Plot, x: number): number {
  return Math.max(area.left - OVERSHOOT, Math.min(x, area.right + OVERSHOOT));
}

/** Moves the mark out of the bar's row, which may already hold the next bar. */
function besideBar(bar: Box, inner: RouteStop['inner'], x: number): Box {
  const { off, height } = LATE_MARK;
  const top = inner === 'bottom' ? bar.bottom + off : bar.top - off - height;
  return { left: x, right: x, top, bottom: top + height };
}
