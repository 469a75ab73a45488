/**
 * The shortest cycle of each kind in a dependency graph. Only edges within a strongly connected
 * component can lie on a cycle, so a valid history takes linear time.
 *
 *     G0             only ww                G-nonadjacent  several rw, no two in a row
 *     G1c            ww and wr              G2-item        any other cycle with rw
 *     G-single       exactly one rw
 */
import { findComponents } from '../../base/components.ts';
import { indexArcs, SERIAL, SNAPSHOTS, toArcs, type Arc, type Layout } from './arcs.ts';
import type { Edge } from './graph.ts';
import { CYCLE_LEVELS, type CycleType } from './levels.ts';
import { findShortestCycle } from './shortest-cycle.ts';
import type { Cycle, CycleAnomaly, Transaction } from './transaction.ts';

/** @param isNamed true for a cycle that has been reported under another name */
export function findCycles(
  all: readonly Edge[],
  isNamed?: (cycle: Cycle) => boolean,
): CycleAnomaly[] {
  // Of parallel edges, a search takes the first, which makes the anomaly the most severe.
  const edges = keepCyclic(all, SERIAL)
    .map(({ edge }) => edge!)
    .sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
  const writes = edges.filter(({ kind }) => kind === 'ww' || kind === 'process');
  const isCertain = ({ from, to }: Edge) => from?.by.outcome === 'ok' && to?.by.outcome === 'ok';
  const flows = edges.filter(({ kind }) => kind !== 'rw');
  const split = keepCyclic(edges, SNAPSHOTS);
  const single = findShortestCycle({
    first: split.filter((arc) => startsWith(arc, 'rw')),
    rest: split.filter((arc) => !startsWith(arc, 'rw')),
  });
  const paths = [
    findAmong(keepCyclic(writes.filter(isCertain), SERIAL), 'ww') ??
      findAmong(keepCyclic(writes, SERIAL), 'ww'),
    findAmong(keepCyclic(flows, SERIAL), 'wr'),
    single,
    findAmong(split, 'rw'),
    findAmong(toArcs(edges, SERIAL), 'rw'),
    // The shortest cycle may be of a more severe kind, which would hide a write skew.
    findAmong(keepCyclic(edges.filter(isSkewed), SERIAL), 'rw'),
  ];
  const found: CycleAnomaly[] = [];
  for (const cycle of paths.flatMap((path) => (path ? [toCycle(path)] : []))) {
    const type = classify(cycle);
    // If a transaction with an unknown outcome aborted, the anomaly is an aborted read.
    const isDoubtful = type === 'G0' && cycle.some(({ from }) => from.by.outcome !== 'ok');
    const name = hasProcessOrder(cycle) ? (`${type}-process` as const) : type;
    const isKnown = found.some((one) => one.type === name || hasSameMembers(one.cycle, cycle));
    if (!isKnown && !isNamed?.(cycle))
      found.push({ type: name, level: CYCLE_LEVELS[isDoubtful ? 'G1c' : type], cycle });
  }
  return found;
}

/**
 * Finds the shortest cycle in which a transaction precedes one that had completed before it began.
 * Real time is an interval order, so a shortest cycle needs only one edge of real time.
 */
export function findRealTimeCycle(
  transactions: readonly Transaction[],
  edges: readonly Edge[],
): CycleAnomaly | null {
  const arcs = toArcs(edges, SERIAL);
  const earliestEnds = findEarliestEnds(transactions, arcs);
  const getBegun = (node: number): number => transactions[node]?.begun ?? -1;
  const first = arcs.filter(({ from, to }) => earliestEnds[to]! < getBegun(from));
  const isClosed = (start: number, node: number): boolean =>
    (transactions[node]?.ended ?? Infinity) < getBegun(start);
  const path = findShortestCycle({ first, rest: arcs, isClosed });
  if (!path) return null;
  const dependencies = toCycle(path);
  const from = dependencies.at(-1)!.to;
  const to = dependencies[0]!.from;
  const cycle: Cycle = [{ kind: 'real-time', from, to }, ...dependencies];
  return { type: `${classify(cycle)}-realtime`, level: 'strict-serializable', cycle };
}

/** Returns, for each node, the earliest completion among the nodes that it reaches. */
function findEarliestEnds(transactions: readonly Transaction[], arcs: readonly Arc[]) {
  const incoming = indexArcs(arcs, 'to');
  const ends = new Float64Array(incoming.length).fill(Infinity);
  const completed = transactions.filter(({ ended }) => ended !== Infinity);
  for (const { id, ended } of completed.sort((a, b) => a.ended - b.ended)) {
    const reached = [id];
    for (const node of reached) {
      if (ends[node] !== Infinity) continue;
      ends[node] = ended;
      for (const { from } of incoming[node] ?? []) reached.push(from);
    }
  }
  return ends;
}

const KINDS: readonly Edge['kind'][] = ['ww', 'wr', 'process', 'rw'];

export function hasProcessOrder(cycle: Cycle): boolean {
  return cycle.some(({ kind }) => kind === 'process');
}

/** Returns the arcs that lie on a cycle. */
function keepCyclic(edges: readonly Edge[], layout: Layout): Arc[] {
  const arcs = toArcs(edges, layout);
  const outgoing = indexArcs(arcs, 'from');
  const nodes = [...outgoing.keys()].filter((node) => outgoing[node]);
  const components = new Int32Array(outgoing.length);
  findComponents({ edges: outgoing }, nodes, () => true).forEach((members, index) => {
    for (const member of members) components[member] = index + 1;
  });
  return arcs.filter(({ from, to }) => components[from] && components[from] === components[to]);
}

/** True for an rw edge whose reader does not write the key itself. */
function isSkewed({ kind, from }: Edge): boolean {
  const isUpdate = from?.by.steps.some(({ is, key }) => is !== 'read' && key === from.step.key);
  return kind === 'rw' && !isUpdate;
}

function startsWith({ edge }: Arc, kind: Edge['kind']): boolean {
  return edge?.kind === kind && edge.from !== null;
}

function findAmong(arcs: readonly Arc[], kind: Edge['kind']): Arc[] | null {
  return findShortestCycle({ first: arcs.filter((arc) => startsWith(arc, kind)), rest: arcs });
}

/** Joins the two edges at each hub. */
function toCycle(path: readonly Arc[]): Cycle {
  const edges = path.flatMap(({ edge }) => edge ?? []);
  return edges.flatMap(({ kind, from, to, basis }, index) => {
    return from ? [{ kind, from, to: to ?? edges[index + 1]!.to!, basis }] : [];
  });
}

function classify(cycle: Cycle): CycleType {
  const kinds = cycle.map(({ kind }) => kind);
  const antidependencies = kinds.filter((kind) => kind === 'rw').length;
  if (antidependencies === 0) return kinds.includes('wr') ? 'G1c' : 'G0';
  if (antidependencies === 1) return 'G-single';
  const isAdjacent = kinds.some((kind, index) => kind === 'rw' && kinds.at(index - 1) === 'rw');
  return isAdjacent ? 'G2-item' : 'G-nonadjacent';
}

function hasSameMembers(a: Cycle, b: Cycle): boolean {
  const members = new Set(a.map(({ from }) => from.by));
  return a.length === b.length && b.every(({ from }) => members.has(from.by));
}
