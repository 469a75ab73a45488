/**
 * Wait-for graph at one moment. A party can wait for a resource that another party holds, for
 * another party's reply, or behind another party's request.
 */
import { stated } from '../../../sim-core/checkers/stated.ts';
import { WaitFor, type Cycle, type Edge } from '../../../sim-core/checkers/waiting/wait-for.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { once } from '../../page/once.ts';
import { tellingOf, waitForAt } from '../../survey/wait-graph.ts';

export interface Thing {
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

export interface WaitsAt {
  readonly vertices: readonly Thing[];
  readonly arrows: readonly Arrow[];
  /** Deadlocked parties, in cycle order. */
  readonly stuck: readonly string[];
  readonly graph: WaitFor;
}

/** @param until the last event to include */
export function waitsAt(trace: Trace, until: number): WaitsAt {
  return drawn(waitForAt(trace, until), systemsOf(trace));
}

/** A wait that has ended. */
export interface PastWait {
  readonly event: number;
  readonly by: string;
  readonly of: string;
  /** In microseconds. */
  readonly took: number;
}

const MOST_PAST = 6;

/** Returns the longest finished waits, in order of their start. */
export function pastWaits(trace: Trace, until: number): readonly PastWait[] {
  const open = new Map<string, PastWait>();
  const over: PastWait[] = [];
  for (const event of tellingOf(trace)) {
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
      if (at > wait.took) over.push({ ...wait, took: at - wait.took });
    }
  }
  const longest = over.toSorted((a, b) => b.took - a.took || a.event - b.event);
  return longest.slice(0, MOST_PAST).toSorted((a, b) => a.event - b.event);
}

/** Returns every party and resource that is ever part of a wait, starting with the first cycle. */
export function thingsOf(trace: Trace): readonly Thing[] {
  return once(knownThings, trace, () => {
    const graph = new WaitFor();
    const systems = systemsOf(trace);
    const met = new Map<string, Thing>();
    let first: readonly Thing[] = [];
    for (const event of tellingOf(trace)) {
      const change = graph.see(trace.event(event));
      if (change?.type !== 'waits' && change?.type !== 'has') continue;
      const { vertices, arrows, stuck } = drawn(graph, systems);
      for (const thing of vertices) if (!met.has(thing.id)) met.set(thing.id, thing);
      if (first.length > 0 || stuck.length === 0) continue;
      const inCircle = arrows.filter(({ isStuck }) => isStuck).map(({ from }) => from);
      first = inCircle.flatMap((id) => vertices.find((thing) => thing.id === id) ?? []);
    }
    return [...new Set([...first.map(({ id }) => id), ...met.keys()])].flatMap((id) => {
      return met.get(id) ?? [];
    });
  });
}

const knownThings = new WeakMap<Trace, readonly Thing[]>();
const knownSystems = new WeakMap<Trace, ReadonlyMap<string, string>>();

/** Returns the system of each resource. The map is empty unless there are several systems. */
function systemsOf(trace: Trace): ReadonlyMap<string, string> {
  return once(knownSystems, trace, () => {
    const systems = new Map<string, string>();
    for (const event of tellingOf(trace)) {
      const told = trace.event(event);
      const share = stated(told, 'wants') ?? stated(told, 'holds');
      if (share?.in) systems.set(share.resource, share.in);
    }
    return new Set(systems.values()).size > 1 ? systems : new Map<string, string>();
  });
}

function drawn(graph: WaitFor, systems: ReadonlyMap<string, string>): WaitsAt {
  const waiting = [...graph.pendingRequests, ...graph.currentCalls.filter((one) => !one.isDone)];
  const parties = [...new Set(waiting.map(({ by }) => by))];
  const cycle = cycleIn(graph, parties);
  const arrows = new Map<string, Arrow>();
  const put = (arrow: Arrow): void => {
    const id = `${arrow.from}>${arrow.to}`;
    if (!arrows.has(id)) arrows.set(id, arrow);
  };
  // The cycle comes first, and its arrows are red. For a pool, it includes all holders.
  for (const edge of cycle ?? []) for (const arrow of arrowsOf(edge, true)) put(arrow);
  const isPool = cycle?.some(({ wait }) => 'pool' in wait && wait.pool) ?? false;
  const others = isPool ? graph.stuckParties() : new Set<string>();
  for (const party of parties) {
    for (const edge of graph.edgesFrom(party)) {
      const isStuck = others.has(party) && others.has(edge.to);
      for (const arrow of arrowsOf(edge, isStuck)) put(arrow);
    }
  }
  for (const { by, resource, event } of graph.pendingRequests) {
    const isBehind = graph.edgesFrom(by).length > 0;
    if (!isBehind) put({ from: by, to: idOf(resource), relation: 'waits', event, isStuck: false });
  }
  const wanted = new Set(graph.pendingRequests.map(({ resource }) => resource));
  for (const { by, resource, event } of graph.currentHolds) {
    // A resource that no party wants blocks nothing.
    if (!wanted.has(resource)) continue;
    put({ from: idOf(resource), to: by, relation: 'in hands', event, isStuck: false });
  }
  const ids = [...new Set([...arrows.values()].flatMap(({ from, to }) => [from, to]))];
  return {
    vertices: ids.map((id) => thingOf(id, systems)),
    arrows: [...arrows.values()],
    stuck: [...new Set([...(cycle ?? []).map(({ from }) => from), ...[...others].toSorted()])],
    graph,
  };
}

/** The cycle starts with the alphabetically first party, regardless of which one closed it. */
function cycleIn(graph: WaitFor, parties: readonly string[]): Cycle | null {
  for (const party of parties) {
    const cycle = graph.cycleThrough(party);
    if (!cycle) continue;
    const names = cycle.map(({ from }) => from);
    const first = names.indexOf(names.toSorted()[0] ?? '');
    return [...cycle.slice(first), ...cycle.slice(0, first)];
  }
  return null;
}

/** A request points to its resource and from there to the holder, or to the party ahead of it. */
function arrowsOf({ from, to, wait, held }: Edge, isStuck: boolean): readonly Arrow[] {
  if (held === null || !('asked' in held) || !('resource' in wait)) {
    return [{ from, to, relation: 'waits', event: wait.event, isStuck }];
  }
  const resource = idOf(wait.resource);
  return [
    { from, to: resource, relation: 'waits', event: wait.event, isStuck },
    { from: resource, to, relation: 'in hands', event: held.event, isStuck },
  ];
}

function idOf(resource: string): string {
  return ` ${resource}`;
}

function thingOf(id: string, systems: ReadonlyMap<string, string>): Thing {
  const isResource = id.startsWith(' ');
  const name = id.trimStart();
  return { id, name, isResource, system: isResource ? (systems.get(name) ?? '') : '' };
}
