/**
 * Register linearizability in O(n log n), when every write has a unique value (Gibbons and Korach,
 * "Testing Shared Memories", 1997, Theorem 4.1). A write and the reads of its value form a cluster.
 * The cluster's zone spans from its earliest return to its latest invocation.
 *
 *     A  |- w1 -|                      zone of 1: from A's end to B's beginning, where the register
 *     B              |- r1 -|          must hold 1 (forward)
 *     C  |------- w2 -------|          zone of 2: all of C; the register must hold 2 at some
 *     D       |-- r2 --|               moment that the overlapping calls share (backward)
 *
 * The history is linearizable unless two forward zones overlap, a backward zone lies within a
 * forward one, or a read returns a value that was never written or whose write began later.
 */
import { assert } from '../../base/assert.ts';
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { JsonMap } from '../histories/json-map.ts';
import type { PlainCall, QuickResult } from './calls.ts';
import { findWindow } from './time-window.ts';

interface Cluster {
  /** Null for the initial value. */
  readonly write: HistoryOperation | null;
  readonly reads: HistoryOperation[];
  /** The earliest return and the latest invocation, and their operations. */
  firstEnd: number;
  lastBegun: number;
  firstToEnd: HistoryOperation | null;
  lastToBegin: HistoryOperation | null;
}

/**
 * Returns null if the initial value is written again, because values are then not unique.
 * @param calls in order of invocation, with every value written once
 */
export function checkRegister(calls: readonly PlainCall[], initial: Json): QuickResult | null {
  const clusters = new JsonMap<Cluster>();
  clusters.set(initial, createCluster(null));
  for (const { is, value, operation } of calls) {
    if (is !== 'write') continue;
    if (clusters.get(value)) return null;
    clusters.set(value, createCluster(operation));
  }
  for (const { is, value, operation } of calls) {
    if (is !== 'read') continue;
    const cluster = clusters.get(value);
    const write = cluster?.write ?? null;
    if (!cluster) return { order: null, clash: { culprit: operation, against: null } };
    if (write && operation.ended < write.begun) {
      return { order: null, clash: { culprit: operation, against: write } };
    }
    cluster.reads.push(operation);
    extendZone(cluster, operation);
  }
  return checkClusters([...clusters.values()].filter(isCertain));
}

/** The initial value has the time -1, before all operations. */
function createCluster(write: HistoryOperation | null): Cluster {
  const { ended = -1, begun = -1 } = write ?? {};
  return {
    write,
    reads: [],
    firstEnd: ended,
    lastBegun: begun,
    firstToEnd: write,
    lastToBegin: write,
  };
}

function extendZone(cluster: Cluster, read: HistoryOperation): void {
  if (read.ended < cluster.firstEnd) {
    cluster.firstEnd = read.ended;
    cluster.firstToEnd = read;
  }
  if (read.begun > cluster.lastBegun) {
    cluster.lastBegun = read.begun;
    cluster.lastToBegin = read;
  }
}

/** A write with an unknown outcome whose value was never read need not have taken effect. */
function isCertain({ write, reads }: Cluster): boolean {
  return write === null || write.ended !== Infinity || reads.length > 0;
}

function isForward({ firstEnd, lastBegun }: Cluster): boolean {
  return firstEnd < lastBegun;
}

function checkClusters(clusters: readonly Cluster[]): QuickResult {
  const forward = clusters
    .filter(isForward)
    .map((cluster) => ({ from: cluster.firstEnd, until: cluster.lastBegun, cluster }))
    .sort((a, b) => a.from - b.from);
  for (const [index, { from, cluster }] of forward.entries()) {
    const before = forward[index - 1];
    if (before && from < before.until) return createConflict(before.cluster, cluster);
  }
  const placed: { at: number; cluster: Cluster }[] = [];
  for (const cluster of clusters) {
    if (isForward(cluster)) {
      placed.push({ at: cluster.firstEnd, cluster });
      continue;
    }
    // If the zone starts within a forward zone, place the cluster at the end of that zone.
    const around = findWindow(forward, cluster.lastBegun);
    if (around && cluster.firstEnd < around.until) return createConflict(around.cluster, cluster);
    placed.push({ at: around?.until ?? cluster.lastBegun, cluster });
  }
  placed.sort((a, b) => a.at - b.at || a.cluster.lastBegun - b.cluster.lastBegun);
  return {
    order: placed.flatMap(({ cluster: { write, reads } }) => [...(write ? [write] : []), ...reads]),
  };
}

/**
 * Builds the conflict between two clusters. The culprit is the last call to begin, which saw its
 * value after a call with the other value had ended.
 */
function createConflict(one: Cluster, other: Cluster): QuickResult {
  const [last, first] = one.lastBegun < other.lastBegun ? [other, one] : [one, other];
  assert(last.lastToBegin !== null, 'the initial value precedes all operations');
  return { order: null, clash: { culprit: last.lastToBegin, against: first.firstToEnd } };
}
