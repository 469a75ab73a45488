/** The time range of the live timeline. It fits the episode, as far as its arrows stay legible. */
import { min } from 'd3-array';
import type { LiveEpisode } from '../../../../sim-core/run/live/view.ts';
import type { EventKind } from '../../../../sim-core/trace/event.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';
import type { TimeView } from '../../../model/axis/view.ts';
import type { RunWindow } from '../../../model/axis/window.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import { getLaneValues } from '../../../model/trace-index/lane-values.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import type { LiveStep } from './steps.ts';

/** Earlier actions leave the view above the first number, and the latest one above the second. */
const MAX_ARROWS = { usual: 26, ofOneAction: 36 } as const;
/** A script's lanes also carry its values and its story. */
const MAX_SCRIPT_ARROWS = 18;
/** The axis shows at least this many seconds at normal speed. */
const MIN_SECONDS = 1.5;
/** Room before the first event, as a share of the rest. */
const MARGIN = 0.05;

/** Returns the time of the first event to show. */
export function findStart(
  trace: Trace,
  drawn: readonly Message[],
  { view, pace, isLesson }: RunWindow,
): number {
  const { from, actions } = view.episode;
  const most = isLesson && actions.length === 0 ? MAX_SCRIPT_ARROWS : MAX_ARROWS.usual;
  const countAfter = (at: number): number =>
    drawn.filter(({ span: { sent, until } }) => trace.at(until < 0 ? sent : until) >= at).length;
  const fits = (at: number): boolean => countAfter(at) <= most;
  const last = actions.at(-1) ?? from;
  // Actions that were given together count as one.
  const latest = actions.find((at) => last - at < pace / 100) ?? from;
  const start = [from, ...actions].find(fits);
  if (start !== undefined) return includeSends(trace, drawn, start, pace);
  if (actions.length > 0 && countAfter(latest) <= MAX_ARROWS.ofOneAction) return latest;
  const rounds = drawn.filter(({ request }) => !request).map(({ span }) => trace.at(span.sent));
  return Math.max(latest, rounds.find(fits) ?? rounds.at(-1) ?? from);
}

/** An action may decide the fate of a message that left up to a second before it. */
function includeSends(
  trace: Trace,
  drawn: readonly Message[],
  start: number,
  pace: number,
): number {
  const sends = drawn
    .filter(({ span: { until } }) => until < 0 || trace.at(until) >= start)
    .map(({ span }) => trace.at(span.sent));
  return Math.min(start, ...sends.filter((at) => start - at < pace));
}

const TURNS: readonly EventKind[] = ['crash', 'pause', 'heal', 'restart', 'resume'];

/** A fault or a repair needs the state before it, and the current caption needs its disc. */
export function includeSteps(
  trace: Trace,
  steps: readonly LiveStep[],
  from: number,
  { view, pace }: RunWindow,
): number {
  const starts = steps.flatMap(({ event, caption }) => {
    const at = trace.at(event);
    if (at < from && caption.id !== view.narration.current?.id) return [];
    return TURNS.includes(trace.kind(event)) ? at - pace : at;
  });
  return Math.max(view.episode.starts, Math.min(from, ...starts));
}

/** Skips the time in which only folded nodes act. Returns undefined if that is all of it. */
export function skipEmptyStart(
  traceIndex: TraceIndex,
  lanes: readonly number[],
  events: readonly number[],
  from: number,
): number | undefined {
  const { trace, states, spans, outages } = traceIndex;
  const calls = spans.operations.map(({ lane, begun }) => ({ lane, from: trace.at(begun) }));
  const boxes = [...calls, ...states, ...outages, ...getLaneValues(traceIndex, null).stays];
  const starts = boxes.filter(({ lane }) => lanes.includes(lane)).map((box) => box.from);
  return min([...starts, ...events.map((event) => trace.at(event))].filter((at) => at >= from));
}

/** Room after the last event of an episode that is over, as a share of its length. */
const END_MARGIN = 0.15;

/** Returns the time at which the axis ends once the episode is over. */
export function findEnd(
  { changedAt, until }: LiveEpisode,
  times: readonly number[],
  from: number,
  pace: number,
): number {
  const last = Math.max(changedAt, ...times);
  const shortest = from + (MIN_SECONDS * pace) / (1 + MARGIN);
  return Math.min(until, Math.max(shortest, last + END_MARGIN * (last - from)));
}

/** Returns the range from just before `from` to `until`. It never starts before the run. */
export function fitRange({ from, until }: TimeView, pace: number, scale: TimeScale): TimeView {
  const end = scale.toAxis(until);
  const length = Math.max(MIN_SECONDS * pace, (end - scale.toAxis(from)) * (1 + MARGIN));
  return { from: Math.min(until - 1, Math.max(0, scale.at(end - length))), until };
}
