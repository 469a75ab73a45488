/**
 * Communication summary of a whole run, computed once: message counts per pair of nodes, callers,
 * inbox lengths, losses and timer durations.
 */
import type { MessageSpan, Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { countUpTo } from '../../model/axis/steps.ts';
import { getWindow, type RunWindow } from '../../model/axis/window.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getTimerLength } from '../../model/shapes/timers.ts';

export interface Communication {
  /** The pairs that decide the layout. They are the links, except in a live run. */
  readonly pairs: readonly LanePair[];
  /** Every pair of lanes that exchanged a message, the lower lane first. */
  readonly links: readonly LanePair[];
  /** Lanes that call operations. */
  readonly callers: ReadonlySet<number>;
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
  return memoize(cache, spans, () => {
    const own = computeCommunication(trace, spans);
    const window = getWindow(trace);
    return window ? addEarlierWindows(own, trace, window) : own;
  });
}

/** What the windows of each live run have shown so far. */
const memories = new WeakMap<Trace['nodes'], LiveMemory>();

interface LiveMemory {
  readonly links: Map<string, LanePair>;
  readonly longest: Map<string, number>;
  /** The pairs by the names of the groups whose members have talked to each other. */
  readonly meshes: Map<string, LanePair[]>;
}

/**
 * The nodes, links and timer rings of a live run must not change as its window moves. Once two
 * members of a group have talked, the layout assumes that all of them do.
 */
function addEarlierWindows(own: Communication, { nodes }: Trace, window: RunWindow): Communication {
  const { links, longest, meshes } = memoize(memories, nodes, (): LiveMemory => {
    return { links: new Map(), longest: new Map(), meshes: new Map() };
  });
  for (const link of own.links) links.set(link.lanes.join(), link);
  for (const [name, length] of own.longest)
    longest.set(name, Math.max(length, longest.get(name) ?? 0));
  const getSharedGroup = ({ lanes: [a, b] }: LanePair) =>
    nodes[a]?.group === nodes[b]?.group ? (nodes[a]?.group ?? []) : [];
  const groups = [...new Set([...links.values()].flatMap(getSharedGroup))];
  const pairs = memoize(meshes, groups.join(), () =>
    nodes
      .flatMap((_, high) => nodes.slice(0, high).map((__, low) => [low, high] as const))
      .map((lanes) => ({ lanes, messages: 0 }))
      .filter((pair) => groups.some((group) => group === getSharedGroup(pair))),
  );
  const shown = [...links.values()].filter((link, _, all) => {
    const caller = link.lanes.find((lane) => window.callers.includes(lane));
    const isSearching = all.filter(({ lanes }) => lanes.includes(caller ?? -1)).length > MAX_KEPT;
    return !isSearching || own.links.includes(link);
  });
  // The first timer gets the solid ring, wherever the first window began.
  const sorted = new Map([...longest].sort(([, a], [, b]) => b - a));
  return { ...own, pairs, longest: sorted, links: shown, callers: new Set(window.callers) };
}

/** A client that has tried more servers than this keeps only the links of the window. */
const MAX_KEPT = 2;

function computeCommunication(trace: Trace, spans: Spans): Communication {
  const lost = spans.messages.filter(({ fate }) => fate === 'lost');
  lost.sort((a, b) => a.until - b.until);
  const pairs = countPairs(trace, spans);
  return {
    pairs,
    links: pairs,
    callers: new Set(spans.operations.map(({ lane }) => lane)),
    lost,
    lostBy: lost.map(({ until }) => until),
    longest: findLongestTimers(trace, spans),
    waiting: indexInboxes(trace),
  };
}

function countPairs(trace: Trace, { messages: spans }: Spans): LanePair[] {
  const count = trace.nodes.length;
  const messages = new Map<number, number>();
  for (const { sent } of spans) {
    const [lane, peer] = [trace.lane(sent), trace.peerLane(sent)];
    if (lane < 0 || peer < 0 || lane === peer) continue;
    const key = Math.min(lane, peer) * count + Math.max(lane, peer);
    messages.set(key, (messages.get(key) ?? 0) + 1);
  }
  return [...messages.entries()]
    .sort(([a], [b]) => a - b)
    .map(([key, sent]) => ({ lanes: [Math.floor(key / count), key % count], messages: sent }));
}

function findLongestTimers(trace: Trace, { timers }: Spans): Map<string, number> {
  const longest = new Map<string, number>();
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
    const [cause, lane] = [trace.cause(index), trace.lane(index)];
    if (cause < 0 || trace.kind(cause) !== 'deliver' || trace.at(cause) === trace.at(index))
      continue;
    arrived[lane]?.push(cause);
    taken[lane]?.push(index);
  }
  for (const events of arrived) events.sort((a, b) => a - b);
  return (lane, event) =>
    countUpTo(arrived[lane] ?? [], event) - countUpTo(taken[lane] ?? [], event);
}
