/**
 * Chord's identifier circle (Stoica et al., 2001). An entry belongs to its successor, the first
 * node whose id is at or after the entry's id.
 *
 *     0 ── N1 ── car ── N2 ── N3 ── 65535      N2 owns ]N1; N2], which includes car.
 *     └────────────────<────────────────┘      N1 owns ]N3; N1], which wraps around.
 *
 * Ids have 16 bits for readability. The real product uses 256.
 */
import { hashText } from '../../sim-core/base/hash.ts';
import type { NodeId } from '../../sim-core/base/names.ts';

/** Size of the id space. */
export const ID_COUNT = 65_536;

/** A node and its id on the circle. */
export type Peer = { readonly node: NodeId; readonly id: number };

/** The clockwise interval ]after; upto]. It covers the whole circle if the bounds are equal. */
export type Arc = { readonly after: number; readonly upto: number };

/** Hashes an alias, or the name of a node without an explicit id, onto the circle. */
export function hashToId(name: string): number {
  return hashText(name) >>> 16;
}

/** Returns the next id clockwise. */
export function nextId(id: number): number {
  return (id + 1) % ID_COUNT;
}

export function isOnArc({ after, upto }: Arc, id: number): boolean {
  return after < upto ? after < id && id <= upto : after < id || id <= upto;
}

/** True if either arc ends inside the other. */
export function arcsOverlap(one: Arc, other: Arc): boolean {
  return isOnArc(one, other.upto) || isOnArc(other, one.upto);
}

/** True if `id` is strictly between the bounds. Such a node is a closer neighbour for both. */
export function isBetween(id: number, after: number, before: number): boolean {
  return id !== before && isOnArc({ after, upto: before }, id);
}

/** Sorts peers clockwise starting at `from`. The first peer owns that id. */
export function sortClockwise(peers: readonly Peer[], from: number): Peer[] {
  const sorted = [...peers].sort((a, b) => a.id - b.id);
  return [...sorted.filter(({ id }) => id >= from), ...sorted.filter(({ id }) => id < from)];
}
