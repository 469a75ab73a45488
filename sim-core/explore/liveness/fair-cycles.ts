/**
 * Fair cycles, by refinement of strongly connected components (the emptiness check for Streett
 * automata of Emerson and Lei, 1987).
 *
 * - If a task is pending in every state of a component and no edge serves it, then every cycle in
 *   the component starves the task.
 * - If a task is requested but never served, a fair cycle must avoid the edges that request it. The
 *   component is split again without those edges.
 * - Otherwise a cycle through all edges is fair. `findFairLoop` builds a much shorter one.
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import { findComponents } from '../../base/components.ts';
import { Traversal, type Edge, type Graph } from './graph.ts';

export interface Component {
  readonly states: readonly number[];
  /** True for the edges that stay in the component and that a fair cycle may take. */
  readonly hasEdge: (edge: Edge) => boolean;
}

/** Returns the maximal components among these states that contain a fair cycle through each. */
export function findFairComponents(graph: Graph, among: readonly number[]): Component[] {
  const fair: Component[] = [];
  const work: Component[] = [{ states: among, hasEdge: () => true }];
  for (let next = work.pop(); next !== undefined; next = work.pop()) {
    for (const states of findComponents(graph, next.states, next.hasEdge)) {
      const members = new Set(states);
      const wasAllowed = next.hasEdge;
      const hasEdge = (edge: Edge): boolean => members.has(edge.to) && wasAllowed(edge);
      const edges = states.flatMap((state) => graph.edges[state]?.filter(hasEdge) ?? []);
      const served = new Set(edges.flatMap(({ serves }) => serves));
      const isStarved = (task: number): boolean =>
        !served.has(task) && states.every((state) => graph.pending[state]?.includes(task));
      if (graph.pending[getItem(states, 0)]?.some(isStarved)) continue;
      const isGranted = ({ requests }: Edge): boolean => requests.every((one) => served.has(one));
      if (edges.every(isGranted)) fair.push({ states, hasEdge });
      else work.push({ states, hasEdge: (edge) => hasEdge(edge) && isGranted(edge) });
    }
  }
  return fair;
}

/** The tasks that a loop must still serve to be fair. */
export class Obligations {
  /** The tasks that have been pending in every state so far. */
  private pending: readonly number[];
  private readonly requested = new Set<number>();
  private readonly served = new Set<number>();

  constructor(
    private readonly graph: Graph,
    start: number,
  ) {
    this.pending = graph.pending[start] ?? [];
  }

  get areMet(): boolean {
    return this.pending.length + this.requested.size === 0;
  }

  /** True if taking the edge would meet an obligation. */
  isAdvancedBy(edge: Edge): boolean {
    return (
      this.pending.some((task) => this.ends(edge, task)) ||
      edge.serves.some((task) => this.requested.has(task))
    );
  }

  take(edge: Edge): void {
    this.pending = this.pending.filter((task) => !this.ends(edge, task));
    for (const task of edge.requests) if (!this.served.has(task)) this.requested.add(task);
    for (const task of edge.serves) {
      this.served.add(task);
      this.requested.delete(task);
    }
  }

  private ends({ to, serves }: Edge, task: number): boolean {
    return serves.includes(task) || !this.graph.pending[to]?.includes(task);
  }
}

/** Returns a fair loop from a state of a fair component. It is short, but not always a shortest. */
export function findFairLoop<One extends Edge>(
  graph: Graph<One>,
  { hasEdge }: Component,
  start: number,
): One[] {
  const obligations = new Obligations(graph, start);
  const loop = tour(graph, hasEdge, start, obligations);
  assert(obligations.areMet && loop.length > 0, 'a fair component has a fair loop');
  return loop;
}

/**
 * Returns a walk from `start` back to it that meets as many obligations as the edges allow. It
 * always goes to the nearest edge that meets one. The edges must be strongly connected.
 */
export function tour<One extends Edge>(
  graph: Graph<One>,
  hasEdge: (edge: Edge) => boolean,
  start: number,
  obligations: Obligations,
): One[] {
  const walk: One[] = [];
  const extend = (isGoal: (edge: One) => boolean): boolean => {
    const traversal = new Traversal(graph, walk.at(-1)?.to ?? start, hasEdge);
    for (const [from, last] of traversal.listEdges()) {
      if (!isGoal(last)) continue;
      for (const edge of [...traversal.getPath(from), last]) {
        walk.push(edge);
        obligations.take(edge);
      }
      return true;
    }
    return false;
  };
  for (;;) {
    if (!obligations.areMet && extend((edge) => obligations.isAdvancedBy(edge))) continue;
    // The way back may request further tasks.
    if (walk.at(-1)?.to === start || !extend(({ to }) => to === start)) return walk;
  }
}
