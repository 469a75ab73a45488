/**
 * Wait-for graph at one moment. A party can wait for a resource that another party holds, for
 * another party's reply, or behind another party's request.
 */
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import {
  WaitForGraph,
  type Cycle,
  type Edge,
} from '../../../../sim-core/checkers/waiting/wait-for.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getWaitEvents, buildWaitGraph } from '../wait-graph.ts';

export interface WaitVertex {
  /** A resource's id starts with a space, and a party's does not. */
  readonly id: string;
  readonly name: string;
  readonly isResource: boolean;
  /** The system that a resource belongs to, if the run has several. */
  readonly system: string;
}

export interface Arrow {
  readonly from: string;
  readonly to: string;
  /** `from` waits for `to`, or is held by `to`. */
  readonly relation: 'waits' | 'in hands';
  /** The fact that reported the wait or the hold. */
  readonly event: number;
  readonly isStuck: boolean;
}

export interface WaitsView {
  readonly vertices: readonly WaitVertex[];
  readonly arrows: readonly Arrow[];
  /** Deadlocked parties, in cycle order. */
  readonly stuck: readonly string[];
  readonly graph: WaitForGraph;
}

/** @param until the last event to include */
export function computeWaits(trace: Trace, until: number): WaitsView {
  return toView(buildWaitGraph(trace, until), getSystems(trace));
}

/** A wait that has ended. */
export interface PastWait {
  readonly event: number;
  readonly by: string;
  readonly of: string;
  /** In microseconds. */
  readonly took: number;
}

const MAX_PAST_WAITS = 6;

/** Returns the longest finished waits, in order of their start. */
export function listPastWaits(trace: Trace, until: number): readonly PastWait[] {
  const open = new Map<string, PastWait>();
  const finished: PastWait[] = [];
  for (const event of getWaitEvents(trace)) {
    if (event > until) break;
    const { kind, type, node, at, data } = trace.event(event);
    if (kind !== 'fact') continue;
    const { by = node, of = '', resource, request } = data as Partial<Record<string, string>>;
    const id = `${by} ${resource ?? request}`;
    const wait = open.get(id);
    if (type === 'wants' || type === 'awaits') {
      if (!wait) open.set(id, { event, by, of: resource ?? of, took: at });
    } else if (wait && type !== 'executed' && type !== 'recalled') {
      open.delete(id);
      if (at > wait.took) finished.push({ ...wait, took: at - wait.took });
    }
  }
  const longest = finished.toSorted((a, b) => b.took - a.took || a.event - b.event);
  return longest.slice(0, MAX_PAST_WAITS).toSorted((a, b) => a.event - b.event);
}

/** Returns every party and resource that is ever part of a wait, starting with the first cycle. */
export function listVertices(trace: Trace): readonly WaitVertex[] {
  return memoize(vertexCache, trace, () => {
    const graph = new WaitForGraph();
    const systems = getSystems(trace);
    const verticesById = new Map<string, WaitVertex>();
    let first: readonly WaitVertex[] = [];
    for (const event of getWaitEvents(trace)) {
      const change = graph.see(trace.event(event));
      if (change?.type !== 'waits' && change?.type !== 'has') continue;
      const { vertices, arrows, stuck } = toView(graph, systems);
      for (const vertex of vertices)
        if (!verticesById.has(vertex.id)) verticesById.set(vertex.id, vertex);
      if (first.length > 0 || stuck.length === 0) continue;
      const inCycle = arrows.filter(({ isStuck }) => isStuck).map(({ from }) => from);
      first = inCycle.flatMap((id) => vertices.find((vertex) => vertex.id === id) ?? []);
    }
    return [...new Set([...first.map(({ id }) => id), ...verticesById.keys()])].flatMap((id) => {
      return verticesById.get(id) ?? [];
    });
  });
}

const vertexCache = new WeakMap<Trace, readonly WaitVertex[]>();
const systemCache = new WeakMap<Trace, ReadonlyMap<string, string>>();

/** Returns the system of each resource. The map is empty unless there are several systems. */
function getSystems(trace: Trace): ReadonlyMap<string, string> {
  return memoize(systemCache, trace, () => {
    const systems = new Map<string, string>();
    for (const event of getWaitEvents(trace)) {
      const fact = trace.event(event);
      const share = readFact(fact, 'wants') ?? readFact(fact, 'holds');
      if (share?.in) systems.set(share.resource, share.in);
    }
    return new Set(systems.values()).size > 1 ? systems : new Map<string, string>();
  });
}

function toView(graph: WaitForGraph, systems: ReadonlyMap<string, string>): WaitsView {
  const waiting = [...graph.pendingRequests, ...graph.currentCalls.filter((one) => !one.isDone)];
  const parties = [...new Set(waiting.map(({ by }) => by))];
  const cycle = findCycle(graph, parties);
  const arrows = new Map<string, Arrow>();
  const put = (arrow: Arrow): void => {
    const id = `${arrow.from}>${arrow.to}`;
    if (!arrows.has(id)) arrows.set(id, arrow);
  };
  // Add the cycle's arrows first. They are red. A deadlock on a pool includes all of the pool's
  // holders.
  for (const edge of cycle ?? []) for (const arrow of toArrows(edge, true)) put(arrow);
  const isPool = cycle?.some(({ wait }) => 'pool' in wait && wait.pool) ?? false;
  const others = isPool ? graph.stuckParties() : new Set<string>();
  for (const party of parties) {
    for (const edge of graph.edgesFrom(party)) {
      const isStuck = others.has(party) && others.has(edge.to);
      for (const arrow of toArrows(edge, isStuck)) put(arrow);
    }
  }
  for (const { by, resource, event } of graph.pendingRequests) {
    const isBehind = graph.edgesFrom(by).length > 0;
    if (!isBehind)
      put({ from: by, to: toResourceId(resource), relation: 'waits', event, isStuck: false });
  }
  const wanted = new Set(graph.pendingRequests.map(({ resource }) => resource));
  for (const { by, resource, event } of graph.currentHolds) {
    // A resource that no party wants blocks nothing.
    if (!wanted.has(resource)) continue;
    put({ from: toResourceId(resource), to: by, relation: 'in hands', event, isStuck: false });
  }
  const ids = [...new Set([...arrows.values()].flatMap(({ from, to }) => [from, to]))];
  return {
    vertices: ids.map((id) => toVertex(id, systems)),
    arrows: [...arrows.values()],
    stuck: [...new Set([...(cycle ?? []).map(({ from }) => from), ...[...others].toSorted()])],
    graph,
  };
}

/**
 * Returns a cycle, or null. It starts with the alphabetically first party, regardless of which
 * party closed the cycle.
 */
function findCycle(graph: WaitForGraph, parties: readonly string[]): Cycle | null {
  for (const party of parties) {
    const cycle = graph.cycleThrough(party);
    if (!cycle) continue;
    const names = cycle.map(({ from }) => from);
    const first = names.indexOf(names.toSorted()[0] ?? '');
    return [...cycle.slice(first), ...cycle.slice(0, first)];
  }
  return null;
}

/**
 * Returns the arrows of a wait: from the waiting party to the resource and on to its holder, or
 * directly to the party that it waits for.
 */
function toArrows({ from, to, wait, held }: Edge, isStuck: boolean): readonly Arrow[] {
  if (held === null || !('asked' in held) || !('resource' in wait)) {
    return [{ from, to, relation: 'waits', event: wait.event, isStuck }];
  }
  const resource = toResourceId(wait.resource);
  return [
    { from, to: resource, relation: 'waits', event: wait.event, isStuck },
    { from: resource, to, relation: 'in hands', event: held.event, isStuck },
  ];
}

function toResourceId(resource: string): string {
  return ` ${resource}`;
}

function toVertex(id: string, systems: ReadonlyMap<string, string>): WaitVertex {
  const isResource = id.startsWith(' ');
  const name = id.trimStart();
  return { id, name, isResource, system: isResource ? (systems.get(name) ?? '') : '' };
}
