/** A comparison's frame as the two diagrams draw it: over one window, on one Elastic axis. */
import type { Instant } from '../../../sim-core/base/time.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import type { TimeScale } from '../../model/axis/axis.ts';
import type { Demand } from '../../model/axis/solve-elastic.ts';
import { getFigure, setFigure } from '../../model/figure/figure.ts';
import { openFrame, type OpenFrame } from '../../model/figure/frames/open-frame.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { getTraceIndex, indexPrefix } from '../../model/trace-index/trace-index.ts';
import type { HalfName, RunPair } from '../../session/compare/pair.ts';
import type { PairedFrame } from '../../session/compare/paired-frames.ts';
import { createHalfScale } from '../../session/compare/shared-time-scale.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { addSharedMessages, findSharedMessages } from './shared-messages.ts';
import { fitsBudget } from '../../model/figure/fold/budget.ts';
import { KEY_BUDGET } from '../../model/figure/frames/select-messages.ts';
import { listSpans } from '../../model/figure/selection-demands.ts';

export interface OpenHalf {
  readonly frame: OpenFrame;
  readonly timeScale: TimeScale;
}

type Halves<Part> = Readonly<Record<HalfName, Part>>;

/** Pixels after the frame's last event, where the lanes show the final values. */
const END_MARGIN = 60;

const cache = new WeakMap<PairedFrame, Halves<OpenFrame>>();

/** @param width the width of each plot area, in pixels */
export function openPairedFrame(
  pair: Pick<RunPair, HalfName>,
  paired: PairedFrame,
  width: number,
): Halves<OpenHalf> {
  const { view, until, parts } = paired;
  const { upper, lower } = memoize(cache, paired, () => {
    const open = (half: HalfName): OpenFrame => {
      const frame = openFrame(pair[half], parts[half], Math.ceil(view.from));
      return extendFrame(pair[half], { ...frame, view }, until);
    };
    const frames = { upper: open('upper'), lower: open('lower') };
    shareMessages(frames.upper, frames.lower);
    shareMessages(frames.lower, frames.upper);
    return frames;
  });
  const margin: Demand = { from: until, until: view.until, width: END_MARGIN, rank: 'key' };
  const demands = [...listDemands(upper), ...listDemands(lower), margin];
  const plan = { demands, window: view, width, spreadTimes: new Map() };
  const addScale = (frame: OpenFrame): OpenHalf => {
    return { frame, timeScale: createHalfScale(frame.trace, view.until, plan) };
  };
  return { upper: addScale(upper), lower: addScale(lower) };
}

function shareMessages(from: OpenFrame, to: OpenFrame): void {
  const source = getFigure(from.trace)!;
  const own = getFigure(to.trace)!;
  const traceIndex = getTraceIndex(to.trace, to.spans);
  const both = new Set([...own.near, ...findSharedMessages(to, from.trace, source.near)]);
  // If the other run's messages would crowd this one, they stay faint.
  const near = fitsBudget(traceIndex, listSpans(traceIndex, both), KEY_BUDGET) ? both : own.near;
  const flying = findSharedMessages(to, from.trace, source.frame!.inFlight);
  const frame = { ...own.frame!, inFlight: new Set([...own.frame!.inFlight, ...flying]) };
  const selection = { ...own, frame, near };
  const { faint } = addSharedMessages({ ...to, selection }, { ...from, selection: source });
  setFigure(to.trace, () => ({ ...selection, faint }));
}

/** Continues a run's bars and states from its last event to the end of the window. */
function extendFrame(run: OpenRun, frame: OpenFrame, until: number): OpenFrame {
  // A sum of whole microseconds.
  const ends = (Math.min(until, run.trace.ends) + 1) as Instant;
  if (ends <= frame.trace.ends) return frame;
  const trace = openTrace({ ...frame.trace.data, ends });
  const spans = computeSpans(trace);
  indexPrefix(trace, spans, getTraceIndex(run.trace, run.spans));
  setFigure(trace, () => getFigure(frame.trace));
  return { ...frame, trace, spans };
}

/** Returns a figure's demands without its end margin, because the two figures share one. */
function listDemands({ trace }: OpenFrame): readonly Demand[] {
  const { demands, window } = getFigure(trace)!;
  return demands.filter(({ from, until }) => until !== window.until || until - from > 1);
}
