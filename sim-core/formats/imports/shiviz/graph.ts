/**
 * The happens-before graph of a log, derived from its vector clocks as ShiViz derives it. An entry
 * has an edge from each entry that it newly knows, unless another of those already knew that entry.
 */
import { count } from '../../../base/text/format.ts';
import { bisect } from '../../../base/lists.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { MAX_NODES } from '../../exchange/recording/recording.ts';
import { listPlaces } from './bad-clocks.ts';
import type { VectorClock } from './detect.ts';
import type { Entry } from './entries.ts';

export interface Vertex {
  readonly entry: Entry;
  /** The host's own counter. */
  readonly counter: number;
  /** The host's previous entry, and the entries that sent a message to this one. */
  readonly predecessors: Vertex[];
  readonly successors: Vertex[];
  /** The length of the longest path to this entry, from 1. */
  step: number;
}

export interface Graph {
  readonly hosts: readonly string[];
  /** Every vertex comes after its predecessors. */
  readonly vertices: readonly Vertex[];
  readonly notices: readonly string[];
}

export function buildGraph(entries: readonly Entry[]): Result<Graph> {
  const lanes = groupByHost(entries);
  if (lanes.size > MAX_NODES) {
    return err(`This log has ${count(lanes.size, 'host')}. The limit is ${MAX_NODES}.`);
  }
  const late = findLateEntries(entries);
  const defects: Defects = { late, repeats: [], gaps: [], decreases: [], omissions: [] };
  for (const lane of lanes.values()) linkLane(lane, lanes, defects);
  const notices = describeDefects(defects);
  const vertices = sortTopologically([...lanes.values()].flat());
  return vertices.ok
    ? ok({ hosts: [...lanes.keys()], vertices: vertices.value, notices })
    : vertices;
}

type Lanes = ReadonlyMap<string, readonly Vertex[]>;

/** The entries whose clocks have each defect. */
type Defects = Record<'late' | 'repeats' | 'gaps' | 'decreases' | 'omissions', Entry[]>;

/** Returns the entries whose own counter is below that of an earlier line in the same file. */
function findLateEntries(entries: readonly Entry[]): Entry[] {
  const highest = new Map<string, number>();
  return entries.filter(({ host, clock, file }) => {
    const key = `${file}\n${host}`;
    const counter = clock.get(host)!;
    highest.set(key, Math.max(counter, highest.get(key) ?? 0));
    return counter < highest.get(key)!;
  });
}

function linkLane(lane: readonly Vertex[], lanes: Lanes, defects: Defects): void {
  // The highest counters so far, so that a clock that goes back does not repeat a message.
  const known = new Map<string, number>();
  lane.forEach((vertex, index) => {
    const { entry, counter } = vertex;
    const previous = lane[index - 1];
    const { senders, isComplete } = findSenders(entry, known, lanes);
    const increase = counter - (previous?.counter ?? 0);
    if (!isComplete || increase > 1) defects.gaps.push(entry);
    if (increase === 0) defects.repeats.push(entry);
    if (!includes(entry.clock, known)) defects.decreases.push(entry);
    else if (senders.some((sender) => !includes(entry.clock, sender.entry.clock))) {
      defects.omissions.push(entry);
    }
    for (const [host, seen] of entry.clock) known.set(host, Math.max(seen, known.get(host) ?? 0));
    for (const predecessor of previous ? [previous, ...senders] : senders) {
      vertex.predecessors.push(predecessor);
      predecessor.successors.push(vertex);
    }
  });
}

function includes(clock: VectorClock, earlier: VectorClock): boolean {
  for (const [host, counter] of earlier) if ((clock.get(host) ?? 0) < counter) return false;
  return true;
}

function describeDefects({ late, repeats, gaps, decreases, omissions }: Defects): string[] {
  const describe = (entries: readonly Entry[], what: string, effect: string): string[] =>
    entries.length > 0 ? [`${what}, on ${listPlaces(entries)}. ${effect}`] : [];
  return [
    ...describe(
      repeats,
      'A host uses a counter twice',
      'The messages there may be wrong. If the log has several executions, start each with a ' +
        'line "=== name ===".',
    ),
    ...describe(
      late,
      'A host’s own counter goes back',
      'Its entries are drawn in the order of their counters, and copies only once.',
    ),
    ...describe(
      decreases,
      'A vector clock goes back',
      'The host is assumed to still know what its earlier entries knew.',
    ),
    ...describe(
      omissions,
      'A vector clock is behind the clock of the entry that it heard from',
      'A receiver must take the maximum of every counter, so the messages there may be wrong.',
    ),
    ...describe(
      gaps,
      'The clocks count entries that are not in the log',
      'A message from a missing entry starts at the nearest earlier entry, as a guess.',
    ),
  ];
}

/**
 * Orders each host's entries by its own counter, because threads may log out of order. Copies of an
 * entry count once, because GoVector's folder may hold both the separate logs and the merged one.
 */
function groupByHost(entries: readonly Entry[]): Map<string, Vertex[]> {
  const hosts = new Map<string, Map<string, Vertex>>();
  for (const entry of entries) {
    const counter = entry.clock.get(entry.host) ?? 0;
    const lane = hosts.get(entry.host) ?? new Map<string, Vertex>();
    hosts.set(entry.host, lane);
    const vertex = { entry, counter, predecessors: [], successors: [], step: 1 };
    const key = `${counter} ${entry.text}`;
    const { clock = entry.clock } = lane.get(key)?.entry ?? {};
    const isCopy =
      clock === entry.clock || (includes(clock, entry.clock) && includes(entry.clock, clock));
    lane.set(isCopy ? key : `${key}\n${entry.line}`, vertex);
  }
  const byCounter = (a: Vertex, b: Vertex): number => a.counter - b.counter;
  return new Map([...hosts].map(([host, lane]) => [host, [...lane.values()].sort(byCounter)]));
}

function findSenders(
  entry: Entry,
  before: VectorClock,
  lanes: Lanes,
): { senders: Vertex[]; isComplete: boolean } {
  const candidates: Vertex[] = [];
  let isComplete = true;
  for (const [host, counter] of entry.clock) {
    const known = before.get(host) ?? 0;
    if (host === entry.host || counter <= known) continue;
    const sender = findLatest(lanes.get(host) ?? [], counter);
    if (sender?.counter !== counter) isComplete = false;
    if (sender && sender.counter > known) candidates.push(sender);
  }
  const knows = (one: Vertex, other: Vertex): boolean =>
    one !== other && (one.entry.clock.get(other.entry.host) ?? 0) >= other.counter;
  const senders = candidates.filter((sender) => !candidates.some((one) => knows(one, sender)));
  return { senders, isComplete };
}

/** Returns the last entry whose counter is at most `counter`. */
function findLatest(lane: readonly Vertex[], counter: number): Vertex | undefined {
  return lane[bisect(lane.length, (index) => lane[index]!.counter <= counter) - 1];
}

/** Kahn's algorithm. It also sets each vertex's step. */
function sortTopologically(vertices: readonly Vertex[]): Result<Vertex[]> {
  const waiting = new Map(vertices.map((vertex) => [vertex, vertex.predecessors.length]));
  const sorted = vertices.filter(({ predecessors }) => predecessors.length === 0);
  for (const vertex of sorted) {
    for (const successor of vertex.successors) {
      successor.step = Math.max(successor.step, vertex.step + 1);
      const remaining = waiting.get(successor)! - 1;
      waiting.set(successor, remaining);
      if (remaining === 0) sorted.push(successor);
    }
  }
  const isStuck = (vertex: Vertex): boolean => waiting.get(vertex)! > 0;
  const stuck = vertices.find(isStuck);
  if (!stuck) return ok(sorted);
  // Every stuck vertex has a stuck predecessor, so the path back from one ends in a cycle.
  const goBack = (vertex: Vertex): Vertex => vertex.predecessors.find(isStuck)!;
  const path = new Set([stuck]);
  for (const vertex of path) path.add(goBack(vertex));
  const cycle = new Set([goBack([...path].at(-1)!)]);
  for (const vertex of cycle) cycle.add(goBack(vertex));
  const receipts = [...cycle].filter((vertex) => goBack(vertex).entry.host !== vertex.entry.host);
  return err(
    `The vector clocks on ${listPlaces(receipts.map(({ entry }) => entry))} each happen before ` +
      'the other. Correct them, and check that the files come from one execution.',
  );
}
