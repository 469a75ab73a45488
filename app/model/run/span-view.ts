/**
 * The view that spans open with. A trace opens whole if it can be read so. Otherwise it opens at
 * its first failure, or else at its first call, with as many neighbours as stay readable.
 */
import { greatest, least, quantile } from 'd3-array';
import { getTimeScale } from '../axis/time-scale.ts';
import { clamp, type TimeView } from '../axis/view.ts';
import { hasFailed } from '../trace-index/spans/span-tree.ts';
import { getTraceIndex, type TraceIndex } from '../trace-index/trace-index.ts';
import { isPhone } from '../../ui/page/phone.ts';
import type { Arrangement } from './arrangement.ts';
import { fitLanes } from './fit-lanes.ts';
import type { OpenRecording } from './open-run.ts';

interface SpanStart {
  readonly view: TimeView | null;
  readonly selected?: number;
  readonly lanes?: Arrangement;
}

/** Least share of the view that the median span takes: in a whole trace, and in a chosen part. */
const MIN_SHARE = { whole: 1 / 400, part: 1 / 40, onPhone: 1 / 10 } as const;
/** The diagram draws no arrows above 400 messages. A part has fewer, and at most these spans. */
const MAX_MESSAGES = { whole: 400, part: 120 } as const;
const MAX_SPANS = 80;
const FEW_SPANS = 8;
/** More lanes may not fit on the screen, so those with a span in view go first. */
const MAX_LANES_IN_ORDER = 8;
const MARGIN = 0.04;

export function findSpanStart({ trace, spans }: Pick<OpenRecording, 'trace' | 'spans'>): SpanStart {
  const traceIndex = getTraceIndex(trace, spans);
  const { starts, ends } = traceIndex.operations;
  const all = [...spans.operations.keys()];
  const typical = findDuration(traceIndex, all, 0.5);
  const failure = findFailure(traceIndex, all);
  // Without a failure to go to, a quarter of the spans is enough to show the trace's outline.
  const telling = failure === undefined ? findDuration(traceIndex, all, 0.75) : typical;
  const isReadable = telling >= MIN_SHARE.whole * trace.ends;
  if (typical === 0 || (isReadable && spans.messages.length <= MAX_MESSAGES.whole))
    return { view: null };
  const ordinary = all.filter((span) => ends[span]! - starts[span]! <= 10 * typical);
  const focus =
    failure === undefined
      ? findFirstCall(traceIndex, ordinary)
      : narrowFocus(traceIndex, failure, ordinary, typical);
  const { from, until } = growWindow(traceIndex, focus, typical);
  const margin = MARGIN * (until - from);
  const view = clamp({ from: from - margin, until: until + margin }, getTimeScale(trace));
  const selection = failure !== undefined && { selected: spans.operations[failure]!.begun };
  if (trace.nodes.length <= MAX_LANES_IN_ORDER) return { view, ...selection };
  const visible = spans.operations.filter(
    (_, span) => starts[span]! <= until && ends[span]! >= from,
  );
  const active = [...new Set(visible.map(({ lane }) => lane))].sort((a, b) => a - b);
  return { view, ...selection, lanes: fitLanes({ trace, spans }, active) };
}

/** Returns a quantile of the durations of the spans that have one, or 0. */
function findDuration(
  { operations }: TraceIndex,
  spans: readonly number[],
  fraction: number,
): number {
  const durations = spans.map((span) => operations.ends[span]! - operations.starts[span]!);
  return quantile(durations.filter(Boolean), fraction) ?? 0;
}

/** A failure spreads to the callers, so the span that failed first is nearest to its cause. */
function findFailure(traceIndex: TraceIndex, spans: readonly number[]): number | undefined {
  const failed = spans.filter((span) => hasFailed(traceIndex, span));
  // Among spans that end together, the innermost began last.
  return least(failed.reverse(), (span) => traceIndex.operations.ends[span]);
}

/**
 * A failed span with too much inside is shown at the last span that ended in it.
 * @param typical the median duration of all spans
 */
function narrowFocus(
  { operations: { starts, ends }, messages }: TraceIndex,
  failure: number,
  ordinary: readonly number[],
  typical: number,
): number {
  const from = starts[failure]!;
  const until = ends[failure]!;
  const inner = ordinary.filter((span) => from <= starts[span]! && ends[span]! <= until);
  const hasHairlines = inner.length > FEW_SPANS && typical < MIN_SHARE.whole * (until - from);
  if (!hasHairlines && messages.count(from, until) <= MAX_MESSAGES.whole) return failure;
  return greatest(inner, (span) => ends[span]) ?? failure;
}

/** Returns the first of these spans that another lane called, or else the first. */
function findFirstCall(traceIndex: TraceIndex, ordinary: readonly number[]): number {
  const isCalled = (span: number): boolean => {
    const cause = traceIndex.trace.cause(traceIndex.spans.operations[span]!.begun);
    return cause >= 0 && traceIndex.trace.kind(cause) === 'deliver';
  };
  return ordinary.find(isCalled) ?? ordinary[0]!;
}

/** Adds the nearest spans to a window one by one, and returns the widest readable window. */
function growWindow(traceIndex: TraceIndex, focus: number, typical: number): TimeView {
  const { operations, messages } = traceIndex;
  const { starts, ends } = operations;
  const from = starts[focus]!;
  const until = ends[focus]!;
  const extents = starts.map((start, span) => Math.max(until, ends[span]!) - Math.min(from, start));
  const nearest = [...starts.keys()].sort((a, b) => extents[a]! - extents[b]!).slice(0, MAX_SPANS);
  const share = isPhone() ? MIN_SHARE.onPhone : MIN_SHARE.part;
  let window = { from, until };
  let best = from < until ? window : null;
  for (const [last, span] of nearest.entries()) {
    window = {
      from: Math.min(window.from, starts[span]!),
      until: Math.max(window.until, ends[span]!),
    };
    if (best && messages.count(window.from, window.until) > MAX_MESSAGES.part) break;
    const length = window.until - window.from;
    const isReadable =
      findDuration(traceIndex, nearest.slice(0, last + 1), 0.5) >= share * length &&
      (from === until || until - from >= MIN_SHARE.part * length);
    if (window.from < window.until && isReadable) best = window;
  }
  return best ?? { from: from - 5 * typical, until: until + 5 * typical };
}
