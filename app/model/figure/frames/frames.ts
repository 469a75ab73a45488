/**
 * Frames of a stepped figure. Each frame tells one step, and ends where that step's effects end.
 * The overview follows the last frame. In a long story, neighbouring steps share a frame.
 */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getTraceIndex, type TraceIndex } from '../../trace-index/trace-index.ts';
import { listEvidence, type FigureSource } from '../figure.ts';
import { findStepMessages, listEnds } from '../plan.ts';
import { getStorySteps, type Step } from '../steps.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import { getExchanges, isTransport } from '../fold/exchanges.ts';

export interface Frame {
  readonly steps: readonly Step[];
  /** The last event that an earlier frame has shown, or -1. */
  readonly past: number;
  /** The last event that the frame shows. */
  readonly last: number;
}

/** With the overview, a figure has at most twelve frames. */
export const MAX_FRAMES = 11;

/** The last frame has at most this many steps, because a link often opens on it. */
const MAX_LAST_STEPS = 8;

const cache = new WeakMap<FigureSource, readonly Frame[]>();

export function getFrames(run: FigureSource): readonly Frame[] {
  return memoize(cache, run, () => planFrames(run, groupSteps(getStorySteps(run))));
}

/** Returns a frame for each step, for printing. */
export function planPages(run: FigureSource): readonly Frame[] {
  return planFrames(
    run,
    getStorySteps(run).map((step) => [step]),
  );
}

function planFrames(run: FigureSource, groups: readonly Step[][]): Frame[] {
  const traceIndex = getTraceIndex(run.trace, run.spans);
  let past = -1;
  let shown = -1;
  return groups.map((steps, index) => {
    const next = groups[index + 1]?.[0];
    const own = findLastEvent(traceIndex, steps, next);
    // A witness may end after the last step.
    const last = Math.max(shown, own, ...(next ? [] : listEvidence(run)));
    // A step that adds no event, such as a verdict, keeps the picture of the step before it.
    if (last > shown) {
      past = shown;
      shown = last;
    }
    return { steps, past, last };
  });
}

/** Returns the frame that tells the step with this number. */
export function findFrame(run: FigureSource, step: number): Frame | undefined {
  return getFrames(run).find(({ steps }) => steps.some(({ number }) => number === step));
}

/**
 * Returns the first step of the next or the previous frame. Null is the overview, which follows the
 * last frame. Nothing precedes the first frame.
 */
export function findNeighbourStep(
  run: FigureSource,
  step: number | null,
  by: -1 | 1,
): number | null {
  const frames = getFrames(run);
  const own = step === null ? undefined : findFrame(run, step);
  const next = own ? frames[Math.max(0, frames.indexOf(own) + by)] : frames.at(by > 0 ? 0 : -1);
  return next?.steps[0]?.number ?? null;
}

function groupSteps(steps: readonly Step[]): Step[][] {
  if (steps.length <= MAX_FRAMES * MAX_LAST_STEPS) return groupEvenly(steps, MAX_FRAMES);
  const earlier = groupEvenly(steps.slice(0, -MAX_LAST_STEPS), MAX_FRAMES - 1);
  return [...earlier, steps.slice(-MAX_LAST_STEPS)];
}

/** Splits a list into at most `most` groups. The last items matter most, so they share least. */
export function groupEvenly<Item>(items: readonly Item[], most: number): Item[][] {
  const groups: Item[][] = [];
  for (let start = 0; start < items.length;) {
    const size = Math.ceil((items.length - start) / (most - groups.length));
    groups.push(items.slice(start, (start += size)));
  }
  return groups;
}

/** A frame follows its steps' messages to their ends, but never as far as the next step. */
function findLastEvent(traceIndex: TraceIndex, steps: readonly Step[], next?: Step): number {
  const { trace, spans } = traceIndex;
  const { event } = steps.at(-1)!;
  const own = findHandlerEnd(trace, event);
  const limit = next ? findHandlerStart(trace, next.event) : trace.length;
  const named = steps.flatMap((step) => findStepMessages(traceIndex, step));
  // A message that a partition holds arrives long after the step.
  const prompt = listSentMessages(traceIndex, event).filter(({ sent, until }) => {
    return !spans.partitions.some(({ healed }) => sent < healed && healed < until);
  });
  const ends = listEnds([...named, ...prompt]).filter((end) => end < limit);
  return Math.max(own, Math.min(limit - 1, findHandlerEnd(trace, Math.max(event, ...ends))));
}

/** Returns what an event's handler sends. Only a counterexample has steps about the transport. */
export function listSentMessages(traceIndex: TraceIndex, event: number): MessageSpan[] {
  const { trace } = traceIndex;
  return listHandlerSends(trace, event)
    .flatMap((send) => getExchanges(traceIndex).find(send) ?? [])
    .filter((message) => trace.data.isStepwise || !isTransport(trace, message))
    .map(({ span }) => span);
}

/** Returns the messages that are sent in the same handler as this event. */
export function listHandlerSends(trace: Trace, event: number): number[] {
  const sends: number[] = [];
  const end = findHandlerEnd(trace, event);
  for (let one = findHandlerStart(trace, event); one <= end; one++) {
    if (trace.kind(one) === 'send') sends.push(one);
  }
  return sends;
}

/** Returns the first event of a handler: a delivery, a timeout or a fault, and its effects. */
export function findHandlerStart(trace: Trace, event: number): number {
  let start = event;
  while (start > 0 && continuesHandler(trace, start)) start--;
  return start;
}

function findHandlerEnd(trace: Trace, event: number): number {
  let end = event;
  while (end + 1 < trace.length && continuesHandler(trace, end + 1)) end++;
  return end;
}

const TRIGGERS = new Set(['deliver', 'timerFired', 'lose', 'restart', 'resume', 'start']);

function continuesHandler(trace: Trace, event: number): boolean {
  return (
    trace.at(event) === trace.at(event - 1) &&
    trace.lane(event) === trace.lane(event - 1) &&
    !TRIGGERS.has(trace.kind(event)) &&
    (trace.kind(event) !== 'crash' || trace.cause(event) >= 0)
  );
}
