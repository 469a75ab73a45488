/**
 * The graph that the liveness search examines, and its basic algorithms. States are numbered from
 * 0. A *task* is something that fairness obliges a run to do, such as delivering one message.
 */

export interface Edge {
  readonly to: number;
  /** The tasks that the step does or cancels. */
  readonly serves: readonly number[];
  /** Strong fairness: a run that takes this step infinitely often must also serve these tasks. */
  readonly requests: readonly number[];
}

export interface Graph<One extends Edge = Edge> {
  /** Indexed by state. A state that was not expanded has no edges. */
  readonly edges: readonly (readonly One[])[];
  /** Indexed by state. Weak fairness: a task cannot stay pending forever without being served. */
  readonly pending: readonly (readonly number[])[];
}

/**
 * Returns the strongly connected components that have a cycle, among these states and the allowed
 * edges between them. This is Tarjan's algorithm (1972) with an explicit stack.
 */
export function findComponents(
  { edges }: Graph,
  states: readonly number[],
  isAllowed: (edge: Edge) => boolean,
): number[][] {
  /** `UNSEEN`, the state's position in `open`, or absent once its component is complete. */
  const positions = new Map(states.map((state) => [state, UNSEEN]));
  const open: number[] = [];
  const path: { readonly state: number; readonly position: number; low: number; next: number }[] =
    [];
  const components: number[][] = [];
  const enter = (state: number): void => {
    const position = open.push(state) - 1;
    positions.set(state, position);
    path.push({ state, position, low: position, next: 0 });
  };
  for (const root of states) {
    if (positions.get(root) === UNSEEN) enter(root);
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const { state, position } = top;
      const edge = edges[state]?.[top.next++];
      if (edge) {
        const known = isAllowed(edge) ? positions.get(edge.to) : undefined;
        if (known === UNSEEN) enter(edge.to);
        else if (known !== undefined) top.low = Math.min(top.low, known);
        continue;
      }
      path.pop();
      const parent = path.at(-1);
      if (parent) parent.low = Math.min(parent.low, top.low);
      if (top.low < position) continue;
      const component = open.splice(position);
      for (const member of component) positions.delete(member);
      const isLoop = (one: Edge): boolean => one.to === state && isAllowed(one);
      if (component.length > 1 || edges[state]?.some(isLoop)) components.push(component);
    }
  }
  return components;
}

const UNSEEN = -1;

/** A breadth-first search. It yields every allowed edge, in order of distance from its start. */
export class Traversal<One extends Edge> {
  /** For each state reached, the state and the edge before it, and its distance. */
  private readonly parents = new Map<number, { from: number; edge: One | null; depth: number }>();

  constructor(
    private readonly graph: Graph<One>,
    start: number,
    private readonly isAllowed: (edge: One) => boolean = () => true,
  ) {
    this.parents.set(start, { from: start, edge: null, depth: 0 });
  }

  *listEdges(): Generator<readonly [from: number, edge: One]> {
    // A map's iterator also visits the entries that are added meanwhile.
    for (const [from, { depth }] of this.parents) {
      for (const edge of this.graph.edges[from] ?? []) {
        if (!this.isAllowed(edge)) continue;
        if (!this.parents.has(edge.to)) this.parents.set(edge.to, { from, edge, depth: depth + 1 });
        yield [from, edge];
      }
    }
  }

  /** Visits everything that is reachable. */
  finish(): this {
    for (const _ of this.listEdges());
    return this;
  }

  getDepth(state: number): number {
    return this.parents.get(state)?.depth ?? Infinity;
  }

  /** Returns a shortest path to a state that has been reached. */
  getPath(state: number): One[] {
    const path: One[] = [];
    for (let at = this.parents.get(state); at?.edge; at = this.parents.get(at.from)) {
      path.push(at.edge);
    }
    return path.reverse();
  }
}
