/**
 * The shortest cycle that begins with one of some arcs. A breadth-first search from each start has
 * a depth limit that doubles, so short cycles are found without exploring a large graph again and
 * again. After a fixed number of steps, the shortest cycle so far is the result.
 */
import { groupBy } from '../linearizability/linearizability-parts.ts';
import { indexArcs, type Arc } from './arcs.ts';

export interface CycleQuery {
  readonly first: readonly Arc[];
  /** The arcs that may follow the first. */
  readonly rest: readonly Arc[];
  /** True if a path from `start` to `node` completes a cycle. By default, they must be equal. */
  isClosed?(start: number, node: number): boolean;
}

const MAX_STEPS = 5_000_000;

/** The first arc gets a search without limits, so there is a result if it lies on a cycle. */
export function findShortestCycle(query: CycleQuery): Arc[] | null {
  const starts = [...groupBy(query.first, ({ from }) => from)];
  const [earliest] = starts;
  if (!earliest) return null;
  const search = new CycleSearch(query);
  let best = search.findPath(...earliest, Infinity);
  for (let limit = 2, isCutOff = true; isCutOff; limit *= 2) {
    search.isCutOff = false;
    for (const [start, arcs] of starts) {
      if (search.steps > MAX_STEPS) return best;
      best = search.findPath(start, arcs, Math.min(limit, measure(best) - 1)) ?? best;
    }
    isCutOff = search.isCutOff && limit < measure(best) - 1;
  }
  return best;
}

/** Arcs within a transaction, and those that leave a hub, add nothing to a cycle's length. */
function isFree({ edge }: Arc): boolean {
  return !edge?.from;
}

function measure(path: readonly Arc[] | null): number {
  return path ? path.filter((arc) => !isFree(arc)).length : Infinity;
}

class CycleSearch {
  steps = 0;
  /** True if a search has stopped at its limit. */
  isCutOff = false;
  private readonly outgoing: (readonly Arc[] | undefined)[];
  private readonly parents = new Map<number, Arc>();

  constructor(private readonly query: CycleQuery) {
    this.outgoing = indexArcs(query.rest, 'from');
  }

  /** Returns a shortest path that closes a cycle, if it has at most `limit` edges. */
  findPath(start: number, first: readonly Arc[], limit: number): Arc[] | null {
    const { isClosed = (_, node) => node === start } = this.query;
    this.parents.clear();
    let level = first;
    for (let length = 1; length <= limit && level.length > 0; length++) {
      const arcs: Arc[] = [...level];
      const next: Arc[] = [];
      // The loop also visits the free arcs that it adds.
      for (const arc of arcs) {
        this.steps++;
        if (this.parents.has(arc.to)) continue;
        this.parents.set(arc.to, arc);
        if (isClosed(start, arc.to)) return this.tracePath(start, arc);
        const outgoing = this.outgoing[arc.to] ?? [];
        this.steps += outgoing.length;
        for (const one of outgoing) (isFree(one) ? arcs : next).push(one);
      }
      level = next;
    }
    this.isCutOff ||= level.length > 0;
    return null;
  }

  private tracePath(start: number, last: Arc): Arc[] {
    const path = [last];
    for (let arc = last; arc.from !== start; path.push(arc)) arc = this.parents.get(arc.from)!;
    return path.reverse();
  }
}
