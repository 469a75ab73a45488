/**
 * Communication summary of a whole run, computed once: message counts per pair of nodes, callers,
 * inbox lengths, losses and timer durations.
 */
import type { MessageSpan, Spans } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { countUpTo } from '../../../model/axis/steps.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getTimerLength } from '../../../model/shapes/timers.ts';

export interface Communication {
  /** Every pair of lanes that exchanged a message, the lower lane first. None in a live run. */
  readonly pairs: readonly LanePair[];
  /** Lanes that call operations. */
  readonly callers: ReadonlySet<number>;
  /** True for a window on a live run. */
  readonly isLive: boolean;
  /** Lost messages, in order of loss. */
  readonly lost: readonly MessageSpan[];
  /** The loss events, in the same order. */
  readonly lostBy: readonly number[];
  /** Longest duration in microseconds, by `part/timer`. */
  readonly longest: ReadonlyMap<string, number>;
  /** Returns the number of inputs queued at a node just after an event. */
  waiting(lane: number, event: number): number;
}

export interface LanePair {
  readonly lanes: readonly [number, number];
  readonly messages: number;
}

const cache = new WeakMap<Spans, Communication>();

export function getCommunication(trace: Trace, spans: Spans): Communication {
  return memoize(cache, spans, () => computeCommunication(trace, spans));
}

/** The timers' durations in all windows of each live run, so that an arc keeps its scale. */
const durations = new WeakMap<Trace['nodes'], Map<string, number>>();

function computeCommunication(trace: Trace, spans: Spans): Communication {
  const lost = spans.messages.filter(({ fate }) => fate === 'lost');
  lost.sort((a, b) => a.until - b.until);
  const window = getWindow(trace);
  const known = window ? durations.get(trace.nodes) : undefined;
  const timers = known ? spans.timers.filter(({ ended }) => ended < 0) : spans.timers;
  const longest = findLongestTimers(trace, timers, known);
  if (window) durations.set(trace.nodes, longest);
  return {
    pairs: window ? [] : countPairs(trace, spans),
    callers: new Set(window?.callers ?? spans.operations.map(({ lane }) => lane)),
    isLive: window !== null,
    lost,
    lostBy: lost.map(({ until }) => until),
    longest,
    waiting: indexInboxes(trace),
  };
}

function countPairs(trace: Trace, { messages: spans }: Spans): LanePair[] {
  const count = trace.nodes.length;
  const messages = new Map<number, number>();
  for (const { sent } of spans) {
    const lane = trace.lane(sent);
    const peer = trace.peerLane(sent);
    if (lane < 0 || peer < 0 || lane === peer) continue;
    const key = Math.min(lane, peer) * count + Math.max(lane, peer);
    messages.set(key, (messages.get(key) ?? 0) + 1);
  }
  return [...messages.entries()]
    .sort(([a], [b]) => a - b)
    .map(([key, sent]) => ({ lanes: [Math.floor(key / count), key % count], messages: sent }));
}

function findLongestTimers(
  trace: Trace,
  timers: Spans['timers'],
  known?: ReadonlyMap<string, number>,
): Map<string, number> {
  const longest = new Map(known);
  for (const { set, name } of timers) {
    const length = getTimerLength(trace, set);
    if (length !== null) longest.set(name, Math.max(longest.get(name) ?? 0, length));
  }
  return longest;
}

/**
 * Builds `Communication.waiting`. An input counts as queued only if it is handled later than it
 * arrived.
 */
function indexInboxes(trace: Trace): Communication['waiting'] {
  const arrived = trace.nodes.map((): number[] => []);
  const taken = trace.nodes.map((): number[] => []);
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    if (kind !== 'step' && kind !== 'take') continue;
    const cause = trace.cause(index);
    const lane = trace.lane(index);
    if (cause < 0 || trace.kind(cause) !== 'deliver' || trace.at(cause) === trace.at(index))
      continue;
    arrived[lane]?.push(cause);
    taken[lane]?.push(index);
  }
  for (const events of arrived) events.sort((a, b) => a - b);
  return (lane, event) =>
    countUpTo(arrived[lane] ?? [], event) - countUpTo(taken[lane] ?? [], event);
}
