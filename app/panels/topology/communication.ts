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
  /** True for a window on a live run. */
  readonly isLive?: boolean;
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
  readonly pairs: readonly LanePair[];
}

/**
 * The nodes, links and timer rings of a live run must not change as its window moves. The layout
 * therefore ignores the traffic, which can only add links.
 */
function addEarlierWindows(own: Communication, { nodes }: Trace, window: RunWindow): Communication {
  const { links, longest, pairs } = memoize(memories, nodes, (): LiveMemory => {
    const wired = listWiredPairs(nodes, window);
    const known = new Map(wired.map((pair) => [pair.lanes.join(), pair]));
    return { links: known, longest: new Map(), pairs: wired };
  });
  for (const link of own.links)
    if (!pairs.includes(links.get(link.lanes.join()) ?? link)) links.set(link.lanes.join(), link);
  for (const [name, length] of own.longest)
    longest.set(name, Math.max(length, longest.get(name) ?? 0));
  const shown = [...links.values()].filter((link, _, all) => {
    const caller = link.lanes.find((lane) => window.callers.includes(lane));
    const isSearching = all.filter(({ lanes }) => lanes.includes(caller ?? -1)).length > MAX_KEPT;
    return !isSearching || own.links.includes(link) || pairs.includes(link);
  });
  // The first timer gets the solid ring, wherever the first window began.
  const sorted = new Map([...longest].sort(([, a], [, b]) => b - a));
  const callers = new Set(window.callers);
  return { ...own, pairs, longest: sorted, links: shown, callers, isLive: true };
}

/**
 * Returns the declared pairs. Without any, three or more servers of a group are peers. Without
 * peers, each node is linked to the nodes of the other groups.
 */
function listWiredPairs(nodes: Trace['nodes'], { wiring, callers }: RunWindow): LanePair[] {
  const all = nodes
    .flatMap((_, high) => nodes.slice(0, high).map((__, low) => [low, high] as const))
    .map((lanes) => ({ lanes, messages: 1 }));
  if (wiring.length > 0)
    return all.filter(({ lanes }) => wiring.some((wired) => wired.join() === lanes.join()));
  const isWithin = ({ lanes: [a, b] }: LanePair) => nodes[a]?.group === nodes[b]?.group;
  const isPeer = (lane: number) =>
    (!callers.includes(lane) || callers.length === nodes.length) &&
    nodes.filter(({ group }) => group === nodes[lane]?.group).length >= 3;
  const peers = all.filter((pair) => isWithin(pair) && pair.lanes.every(isPeer));
  const across = all.filter((pair) => !isWithin(pair));
  return [peers, across].find((some) => some.length > 0) ?? all;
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
