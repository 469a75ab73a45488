/**
 * A topological order that is kept while arcs are added and withdrawn (Pearce and Kelly, "A Dynamic
 * Topological Sort Algorithm for Directed Acyclic Graphs", 2006). A search visits only the nodes
 * between its two ends, so it is cheap if they are near each other.
 */
import { MinHeap } from '../../base/min-heap.ts';

export interface OrderArc<Owner> {
  readonly from: number;
  readonly to: number;
  /** Absent for an arc that is never withdrawn. */
  readonly owner?: Owner;
}

export class MovingOrder<Owner> {
  /** The arcs that searches have visited. */
  steps = 0;
  readonly positions: Int32Array;
  /** False if the first arcs have a cycle. The order is then unusable. */
  readonly isAcyclic: boolean;
  private readonly outgoing: OrderArc<Owner>[][];
  private readonly incoming: OrderArc<Owner>[][];

  /** @param times for each node, a guess at its time. The first order follows them where it can. */
  constructor(times: Float64Array, arcs: readonly OrderArc<Owner>[]) {
    this.outgoing = Array.from(times, () => []);
    this.incoming = Array.from(times, () => []);
    for (const arc of arcs) this.link(arc);
    this.positions = new Int32Array(times.length);
    const waiting = Int32Array.from(this.incoming, ({ length }) => length);
    const ready = new MinHeap<number>((a, b) => times[a]! - times[b]! || a - b);
    waiting.forEach((arcsLeft, node) => arcsLeft === 0 && ready.add(node));
    let position = 0;
    for (let node = ready.take(); node !== undefined; node = ready.take()) {
      this.positions[node] = position++;
      for (const { to } of this.outgoing[node]!) if (--waiting[to]! === 0) ready.add(to);
    }
    this.isAcyclic = position === times.length;
  }

  isBefore(node: number, other: number): boolean {
    return this.positions[node]! < this.positions[other]!;
  }

  /** Returns the owners of the arcs on a path from a node to any of the targets, or null. */
  findPath(from: number, targets: readonly number[]): Owner[] | null {
    const limit = targets.reduce((last, node) => Math.max(last, this.positions[node]!), -1);
    const parents = this.reach(from, 'to', limit, new Set(targets));
    let node = targets.find((target) => parents.has(target));
    if (node === undefined) return null;
    const owners: Owner[] = [];
    for (let arc = parents.get(node); arc; arc = parents.get(node)) {
      if (arc.owner) owners.push(arc.owner);
      node = arc.from;
    }
    return owners;
  }

  /** The arc must not close a cycle. */
  add(arc: OrderArc<Owner>): void {
    const { positions } = this;
    this.link(arc);
    if (this.isBefore(arc.from, arc.to)) return;
    const byPosition = (a: number, b: number): number => positions[a]! - positions[b]!;
    const later = [...this.reach(arc.to, 'to', positions[arc.from]!).keys()].sort(byPosition);
    const earlier = [...this.reach(arc.from, 'from', positions[arc.to]!).keys()].sort(byPosition);
    const moved = earlier.concat(later);
    const places = Int32Array.from(moved, (node) => positions[node]!).sort();
    moved.forEach((node, index) => (positions[node] = places[index]!));
  }

  remove(arc: OrderArc<Owner>): void {
    for (const arcs of [this.outgoing[arc.from]!, this.incoming[arc.to]!]) {
      arcs.splice(arcs.lastIndexOf(arc), 1);
    }
  }

  private link(arc: OrderArc<Owner>): void {
    this.outgoing[arc.from]!.push(arc);
    this.incoming[arc.to]!.push(arc);
  }

  /**
   * Searches forwards or backwards, up to a position or a target. Returns each node that it
   * reaches, with the arc that led there.
   */
  private reach(start: number, end: 'from' | 'to', limit: number, targets?: ReadonlySet<number>) {
    const [index, sign] = end === 'to' ? [this.outgoing, 1] : [this.incoming, -1];
    const parents = new Map<number, OrderArc<Owner> | null>([[start, null]]);
    // A map's iterator also visits the entries that are added meanwhile.
    for (const node of parents.keys()) {
      if (targets?.has(node)) break;
      const arcs = index[node]!;
      this.steps += arcs.length + 1;
      for (const arc of arcs) {
        const next = arc[end];
        if (sign * this.positions[next]! <= sign * limit && !parents.has(next)) {
          parents.set(next, arc);
        }
      }
    }
    return parents;
  }
}
