/** The time range of the live timeline. It fits the episode, as far as its arrows stay legible. */
import { sort } from 'd3-array';
import type { LiveEpisode } from '../../../../sim-core/run/live/view.ts';
import type { EventKind } from '../../../../sim-core/trace/event.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';
import type { TimeView } from '../../../model/axis/view.ts';
import type { RunWindow } from '../../../model/axis/window.ts';
import { addRequests, type Message } from '../../../model/figure/fold/exchanges.ts';
import { getLaneValues } from '../../../model/trace-index/lane-values.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import type { Evidence } from './evidence.ts';
import type { LiveStep } from './steps.ts';

/**
 * Earlier actions leave the view above the usual number. The latest action and the caption's
 * evidence may have more. A lesson's lanes also carry its values and its story.
 */
const MAX_ARROWS = { system: { usual: 26, most: 36 }, lesson: { usual: 18, most: 22 } } as const;
/** Even a large witness leaves room for this many other arrows. */
const MIN_OTHER_ARROWS = 4;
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
  const { starts, from, actions } = view.episode;
  const limits = MAX_ARROWS[isLesson ? 'lesson' : 'system'];
  const countAfter = (at: number): number => listAfter(trace, drawn, at).length;
  const fits = (at: number): boolean => countAfter(at) <= limits.usual;
  const last = actions.at(-1) ?? from;
  // Actions that were given together count as one.
  const latest = actions.find((at) => last - at < pace / 100) ?? from;
  const rounds = drawn.filter(({ request }) => !request).map(({ span }) => trace.at(span.sent));
  // An action interrupts a script, whose last messages say what was going on.
  const earlier = isLesson ? rounds.filter((at) => starts <= at && at < from) : [];
  const start = [...earlier, from, ...actions].find(fits);
  if (start !== undefined) return includeSends(trace, drawn, start, pace);
  if (actions.length > 0 && countAfter(latest) <= limits.most) return latest;
  return Math.max(latest, rounds.find(fits) ?? rounds.at(-1) ?? from);
}

function listAfter(trace: Trace, messages: readonly Message[], at: number): Message[] {
  return messages.filter(({ span: { sent, until } }) => trace.at(until < 0 ? sent : until) >= at);
}

interface RangeDemands {
  readonly evidence: Evidence;
  /** The messages behind the steps and the values. They are folded last. */
  readonly causes: readonly Message[];
  /** The start of the range without the evidence. */
  readonly start: number;
}

interface EvidenceRange {
  readonly from: number;
  /** The time at which the view stops although the run goes on, or Infinity. */
  readonly until: number;
  /** The messages that make room for the evidence. */
  readonly omitted: readonly Message[];
}

/**
 * Extends a range to the caption's evidence. If that brings too many arrows, the view stops after a
 * witness, and whole rounds are folded: first those that change nothing, and then the earlier ones.
 */
export function includeEvidence(
  trace: Trace,
  drawn: readonly Message[],
  { evidence, causes, start }: RangeDemands,
  { view, pace, isLesson }: RunWindow,
): EvidenceRange {
  const times = evidence.events.map((event) => trace.at(event));
  const from = Math.min(start, ...times);
  const most = MAX_ARROWS[isLesson ? 'lesson' : 'system'].most;
  const inRange = listAfter(trace, drawn, from);
  if (from === start || inRange.length <= most) return { from, until: Infinity, omitted: [] };
  const last = Math.max(...times);
  // What the user has done since must not be cut.
  const stops = evidence.isWitness && view.episode.actions.every((at) => at <= last);
  const until = stops ? Math.ceil(last + Math.min(pace, MARGIN * (last - from))) : Infinity;
  const needed = addRequests(evidence.messages);
  const others = inRange.filter((one) => !needed.includes(one) && trace.at(one.span.sent) <= until);
  const getRound = (one: Message): readonly Message[] => (one.request ?? one).broadcast;
  const begun = needed.map(getRound);
  const preferred = addRequests(causes).map(getRound);
  const rounds = [...new Set(others.map(getRound))].toReversed();
  let room = Math.max(MIN_OTHER_ARROWS, most - needed.length);
  const omitted: Message[] = [];
  const rank = (round: readonly Message[]): number =>
    begun.includes(round) ? 0 : preferred.includes(round) ? 1 : 2;
  for (const round of sort(rounds, rank)) {
    const members = others.filter((one) => getRound(one) === round);
    if (members.length <= room) room -= members.length;
    else omitted.push(...members);
  }
  return { from, until, omitted: sort(omitted, ({ span }) => span.sent) };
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

/** Lists the events at which a value, a state or a call begins or ends on these lanes. */
export function listChanges(traceIndex: TraceIndex, lanes: readonly number[]): number[] {
  const { trace, states, spans, outages } = traceIndex;
  const bands = [...states, ...getLaneValues(traceIndex, null).stays];
  return [
    ...bands.flatMap(({ step, endStep }) => [step, endStep]),
    ...spans.operations.flatMap(({ begun, ended }) => [begun, ended]),
    ...outages.flatMap(({ events }) => events),
  ].filter((event) => event > 0 && lanes.includes(trace.lane(event)));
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

/** Returns the range from just before `from` to `until`. It never starts before the window. */
export function fitRange(
  { from, until }: TimeView,
  { axisPace, timeScale, episode }: Axis,
): TimeView {
  const end = timeScale.toAxis(until);
  const length = Math.max(MIN_SECONDS * axisPace, (end - timeScale.toAxis(from)) * (1 + MARGIN));
  const start = Math.max(0, episode.starts, timeScale.at(end - length));
  return { from: Math.min(until - 1, start), until };
}

interface Axis {
  readonly axisPace: number;
  readonly timeScale: TimeScale;
  readonly episode: LiveEpisode;
}
