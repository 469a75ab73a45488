/** The search for fair cycles, compared with an enumeration of all sets of edges. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findFairComponents, findFairLoop } from './fair-cycles.ts';
import type { Edge, Graph } from './graph.ts';

interface Arc extends Edge {
  readonly from: number;
}

const STATES = 4;
const state = fc.nat(STATES - 1);
const tasks = (all: number[]) => fc.subarray(all, { maxLength: 2 });

const anyCase = fc.record({
  arcs: fc.array(
    fc.record({ from: state, to: state, serves: tasks([0, 1, 2, 3]), requests: tasks([2, 3]) }),
    { minLength: 3, maxLength: 8 },
  ),
  pending: fc.array(tasks([0, 1]), { minLength: STATES, maxLength: STATES }),
  among: fc.subarray([0, 1, 2, 3], { minLength: 3 }),
});

function toGraph(arcs: readonly Arc[], pending: Graph['pending']): Graph<Arc> {
  return { pending, edges: pending.map((_, from) => arcs.filter((arc) => arc.from === from)) };
}

/** The definition: true if a run may take exactly these edges infinitely often. */
function isFair(arcs: readonly Arc[], pending: Graph['pending']): boolean {
  const isServed = (task: number) => arcs.some(({ serves }) => serves.includes(task));
  const isAlwaysPending = (task: number) => arcs.every(({ from }) => pending[from]!.includes(task));
  const owed = [...[0, 1].filter(isAlwaysPending), ...arcs.flatMap(({ requests }) => requests)];
  return owed.every(isServed);
}

function isStronglyConnected(arcs: readonly Arc[]): boolean {
  return arcs.every(({ to: start }) => {
    const reached = new Set([start]);
    for (const one of reached) for (const arc of arcs) if (arc.from === one) reached.add(arc.to);
    return arcs.every(({ from }) => reached.has(from));
  });
}

it('finds exactly the states on fair cycles, and a fair loop through each', async () => {
  const seen = { fair: 0, unfair: 0 };
  const property = fc.property(anyCase, ({ arcs, pending, among }) => {
    const inside = arcs.filter(({ from, to }) => among.includes(from) && among.includes(to));
    const cycles = Array.from({ length: (1 << inside.length) - 1 }, (_, n) =>
      inside.filter((_, index) => ((n + 1) >> index) & 1),
    ).filter(isStronglyConnected);
    const fair = cycles.filter((cycle) => isFair(cycle, pending));
    const expected = new Set(fair.flat().map(({ from }) => from));
    const graph = toGraph(arcs, pending);
    const components = findFairComponents(graph, among);
    expect(new Set(components.flatMap(({ states }) => states))).toEqual(expected);
    for (const component of components) {
      for (const start of component.states) {
        const loop = findFairLoop(graph, component, start);
        expect([start, ...loop.map(({ to }) => to)]).toEqual([...loop.map((a) => a.from), start]);
        expect(loop.every((arc) => inside.includes(arc)) && isFair(loop, pending)).toBe(true);
      }
    }
    if (cycles.length > 0) seen[fair.length > 0 ? 'fair' : 'unfair']++;
  });
  await fc.assert(property, { numRuns: 1500 });
  expect(Math.min(seen.fair, seen.unfair)).toBeGreaterThan(100);
});

it('splits a component to avoid an edge whose request is never served', () => {
  const arcs = [
    { from: 0, to: 1, serves: [], requests: [7] },
    { from: 1, to: 0, serves: [], requests: [] },
    { from: 1, to: 1, serves: [], requests: [] },
  ];
  const components = findFairComponents(toGraph(arcs, [[], []]), [0, 1]);
  expect(components.map(({ states }) => states)).toEqual([[1]]);
});
