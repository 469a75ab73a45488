/**
 * The happens-before graph of a log, derived from its vector clocks as ShiViz derives it. An entry
 * has an edge from each entry that it newly knows, unless another of those already knew that entry.
 */
import { count } from '../../../base/format.ts';
import { bisect } from '../../../base/lists.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { MAX_NODES } from '../../exchange/recording/recording.ts';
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
  const notices: string[] = [];
  const lanes = groupByHost(entries);
  if (lanes.size > MAX_NODES) {
    return err(`This log has ${count(lanes.size, 'host')}. The limit is ${MAX_NODES}.`);
  }
  let gap: Entry | undefined;
  let repeat: Entry | undefined;
  for (const lane of lanes.values()) {
    lane.forEach((vertex, index) => {
      const previous = lane[index - 1];
      const { senders, isComplete } = findSenders(vertex.entry, previous?.entry, lanes);
      const increase = vertex.counter - (previous?.counter ?? 0);
      if (!isComplete || increase > 1) gap ??= vertex.entry;
      if (increase === 0) repeat ??= vertex.entry;
      for (const predecessor of previous ? [previous, ...senders] : senders) {
        vertex.predecessors.push(predecessor);
        predecessor.successors.push(vertex);
      }
    });
  }
  if (repeat) {
    notices.push(
      `A host uses a counter twice, for example on ${locate(repeat)}, so the messages there ` +
        'may be wrong. If the log has several executions, start each with a line "=== name ===".',
    );
  }
  if (gap) {
    notices.push(
      `The clocks count entries that are not in the log, for example on ${locate(gap)}. ` +
        'A message from a missing entry starts at the nearest earlier entry, as a guess.',
    );
  }
  const vertices = sortTopologically([...lanes.values()].flat());
  return vertices.ok
    ? ok({ hosts: [...lanes.keys()], vertices: vertices.value, notices })
    : vertices;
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
    lane.set(`${counter} ${entry.text}`, vertex);
  }
  const byCounter = (a: Vertex, b: Vertex): number => a.counter - b.counter;
  return new Map([...hosts].map(([host, lane]) => [host, [...lane.values()].sort(byCounter)]));
}

function findSenders(
  entry: Entry,
  previous: Entry | undefined,
  lanes: ReadonlyMap<string, readonly Vertex[]>,
): { senders: Vertex[]; isComplete: boolean } {
  const candidates: Vertex[] = [];
  let isComplete = true;
  for (const [host, counter] of entry.clock) {
    const known = previous?.clock.get(host) ?? 0;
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
  const stuck = vertices.find((vertex) => waiting.get(vertex)! > 0);
  if (!stuck) return ok(sorted);
  return err(
    `The vector clock on ${locate(stuck.entry)} depends on entries that each happen before the ` +
      'other. Check that the files come from one execution.',
  );
}

function locate({ line, file }: Entry): string {
  return `line ${line} of ${file}`;
}
