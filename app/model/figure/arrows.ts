/** The arrows that a figure makes room for: the lesson's messages, and calls between threads. */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { TimeView } from '../axis/view.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { MAX_ARROWS, overlaps } from './fold/overview.ts';
import { getFolding } from './fold/rule.ts';

/** A message or call, with the times at which the Elastic axis draws its ends. */
export interface TimedArrow extends TimeView {
  readonly span: MessageSpan;
  /** The tracks of the sender and the receiver. */
  readonly tracks: readonly [from: number, to: number];
  /** True if no other arrow is in flight when this one leaves. */
  readonly startsExchange: boolean;
}

/** Returns the arrows that are not routine: all of them, or in a long run those in `range`. */
export function listArrowSpans(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  range: TimeView,
): MessageSpan[] {
  const { messages, isListed, isRoutine } = getFolding(traceIndex, options);
  const all = messages.filter((one) => isListed(one) && !isRoutine(one));
  return all
    .filter((one) => all.length <= MAX_ARROWS || overlaps(traceIndex.trace, one, range))
    .slice(-MAX_ARROWS)
    .map(({ span }) => span);
}

/** The calls of one instant are spread over this many microseconds. */
const SPREAD = 0.5;

/**
 * Returns drawing times for the events of each instant in which an arrow both leaves and arrives,
 * or in which a run of steps takes several. The order of events does not change. An instant is
 * spread backwards, except at time 0.
 */
export function spreadInstants(trace: Trace, spans: readonly MessageSpan[]): Map<number, number> {
  const instant = spans.filter(({ sent, until, fate }) => {
    return fate === 'delivered' && trace.at(sent) === trace.at(until);
  });
  const sentByArrival = new Map(instant.map(({ sent, until }) => [until, sent]));
  const times = new Map<number, number>();
  const stepStarts = findSimultaneousSteps(trace);
  const starts = [...instant.map(({ sent }) => sent), ...stepStarts];
  for (const at of new Set(starts.map((event) => trace.at(event)))) {
    const levels = new Map<number, number>();
    let level = 0;
    for (let event = trace.lastBefore(at - 1) + 1; event <= trace.lastBefore(at); event++) {
      if (stepStarts.has(event) || levels.get(sentByArrival.get(event) ?? -1) === level) level++;
      levels.set(event, level);
    }
    // Nothing is drawn before the run starts, so its first instant is spread forwards.
    const start = at === 0 ? 0 : at - SPREAD;
    for (const [event, own] of levels) times.set(event, start + (SPREAD * own) / level);
  }
  return times;
}

/** The events that start a step although they have a cause. A fault and a start have none. */
const INPUTS = new Set(['deliver', 'timerFired', 'synced', 'restart', 'linkUp', 'lose', 'delay']);

/** Returns the first event of each step that is at the same instant as the event before it. */
function findSimultaneousSteps(trace: Trace): Set<number> {
  const found = new Set<number>();
  for (let event = 1; trace.data.isStepwise && event < trace.length; event++) {
    if (trace.at(event) !== trace.at(event - 1)) continue;
    const kind = trace.kind(event);
    if (INPUTS.has(kind) || (trace.cause(event) < 0 && kind !== 'step')) found.add(event);
  }
  return found;
}

/** Returns the arrows in the order in which they leave. */
export function timeArrows(
  { trace, trackByPlace }: TraceIndex,
  spans: readonly MessageSpan[],
  getTime: (event: number) => number,
): TimedArrow[] {
  const { place, peer } = trace.data;
  let lastArrival = -Infinity;
  return spans
    .toSorted((a, b) => a.sent - b.sent)
    .map((span) => {
      const from = getTime(span.sent);
      const until = span.until < 0 ? trace.ends : getTime(span.until);
      const startsExchange = from > lastArrival;
      lastArrival = Math.max(lastArrival, until);
      const [sender = 0, receiver = 0] = [place, peer].map((places) => {
        return trackByPlace[places[span.sent] ?? 0];
      });
      return { span, from, until, startsExchange, tracks: [sender, receiver] };
    });
}
