/** Candidate lassos in a state graph. The kernel must still confirm each one. */
import { compareStates, getShape } from '../../run/lasso/counters.ts';
import { hash64, mix32 } from '../states/values.ts';
import { findFairComponents, findFairLoop, Obligations, tour } from './fair-cycles.ts';
import { findComponents } from '../../base/components.ts';
import { Traversal } from './graph.ts';
import type { MoveEdge, StateGraph } from './state-graph.ts';

export interface Candidate {
  /** The state in which the loop begins. Most candidates are dropped without a path to it. */
  readonly start: number;
  readonly loop: readonly MoveEdge[];
}

/** A graph, the states in which one claim is unmet, and the shortest paths from the start. */
export interface Region {
  readonly graph: StateGraph;
  readonly unmet: ReadonlySet<number>;
  readonly stems: Traversal<MoveEdge>;
}

/** Yields one lasso for each fair component, the nearest first. */
export function* listExactLassos({ graph, unmet, stems }: Region): Generator<Candidate> {
  const byDepth = (a: number, b: number): number => stems.getDepth(a) - stems.getDepth(b) || a - b;
  const entries = findFairComponents(graph, [...unmet]).map((component) => {
    const start = component.states.reduce((a, b) => (byDepth(a, b) <= 0 ? a : b));
    return { component, start };
  });
  for (const { component, start } of entries.sort((a, b) => byDepth(a.start, b.start))) {
    yield { start, loop: findFairLoop(graph, component, start) };
  }
}

/** The limit on the edges visited from one state. */
const EDGES_PER_START = 30_000;
/** The limit on the edges visited from all states, per expanded state. */
const EDGES_PER_STATE = 100;

/**
 * Yields fair paths from a state to the same state with higher counters. This search is a
 * heuristic: it follows shortest paths, and its effort is limited. It yields null after each start,
 * so that the caller can report progress.
 */
export function* listGrowingLassos(region: Region): Generator<Candidate | null> {
  const { graph, unmet } = region;
  const starts = graph.expanded.filter((state) => unmet.has(state));
  const shapes = hashShapes(graph, starts);
  const remaining = new Map<number | undefined, number>();
  for (const shape of shapes.values()) remaining.set(shape, (remaining.get(shape) ?? 0) + 1);
  const components = new Map<number, readonly number[]>();
  for (const states of findComponents(graph, starts, () => true)) {
    for (const state of states) components.set(state, states);
  }
  const describe = (state: number): string[] =>
    graph.listPieces(state).map((value) => graph.space.values.textOf(value));
  let budget = EDGES_PER_STATE * graph.expanded.length;
  for (const start of starts) {
    const shape = shapes.get(start);
    remaining.set(shape, (remaining.get(shape) ?? 0) - 1);
    if (remaining.get(shape) === 0) continue;
    const traversal = new Traversal(graph, start, ({ to }) => shapes.has(to));
    const seen = new Set([start]);
    const limit = budget - EDGES_PER_START;
    for (const [, { to }] of traversal.listEdges()) {
      if (--budget <= limit) break;
      if (shapes.get(to) !== shape || seen.has(to)) continue;
      seen.add(to);
      if (compareStates(describe(start), describe(to)) !== 'higher') continue;
      const loop = makeFair(graph, components, start, traversal.getPath(to));
      if (!loop) continue;
      yield { start, loop };
      break;
    }
    if (budget <= 0) return;
    yield null;
  }
}

/**
 * Returns the path if it is fair, or null. A shortest path omits cycles, such as a heartbeat, so
 * this adds the ones that fairness needs.
 */
function makeFair(
  graph: StateGraph,
  components: ReadonlyMap<number, readonly number[]>,
  start: number,
  path: readonly MoveEdge[],
): MoveEdge[] | null {
  const obligations = new Obligations(graph, start);
  for (const edge of path) obligations.take(edge);
  const fair = path.flatMap((edge) => {
    const component = components.get(edge.to);
    if (!component || obligations.areMet) return [edge];
    return [
      edge,
      ...tour(graph, ({ to }) => components.get(to) === component, edge.to, obligations),
    ];
  });
  return obligations.areMet ? fair : null;
}

/** Hashes each state without its numbers, and without the order of its messages. */
function hashShapes(graph: StateGraph, states: readonly number[]): Map<number, number> {
  const known = new Map<number, number>();
  const hashPiece = (value: number): number => {
    const hash = known.get(value) ?? hash64(getShape(graph.space.values.textOf(value)))[0];
    known.set(value, hash);
    return hash;
  };
  const hashState = (state: number): number =>
    graph.listPieces(state).reduce((sum, value) => (sum + mix32(hashPiece(value))) | 0, 0);
  return new Map(states.map((state) => [state, hashState(state)]));
}
