/** State machine layout, tested without a DOM. */
import ELK from 'elkjs';
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import type {
  StateDiagram,
  DiagramState,
  DiagramTransition,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import { listMachines } from '../../../../sim-core/run/display/inspect-machines.ts';
import { buildCluster } from '../../../../sim-core/run/run.ts';
import {
  buildGraph,
  wrapLabels,
  buildScene,
  type MachineScene,
  type PlacedBox,
  type Rectangle,
} from './graph.ts';
import { groupArrows, buildBox, type DetailLevel } from './groups.ts';
import { getHighlights, listFocusAreas, listPaths } from './highlights.ts';
import { toViewBox, fitAll, isLegible, pan, fitReadable, zoom } from './viewport.ts';
import { sampleRun } from '../../../testing/sample-run.ts';

it('draws one arrow per pair of states, and none for internal transitions', () => {
  const raft = findMachine('raft/election', 'raft');
  expect(groupArrows(raft, 'afar').map(({ from, to }) => `${from} > ${to}`)).toEqual([
    'follower > candidate',
    'candidate > leader',
    'candidate > candidate',
    'candidate > follower',
    'leader > follower',
  ]);
  const root = buildBox(raft, 'near');
  const every = [...groupArrows(raft, 'near'), root, ...root.boxes].flatMap((one) =>
    ('labels' in one ? one.labels : one.rows).flatMap(({ turns }) => turns),
  );
  expect(every.toSorted((a, b) => a - b)).toEqual(raft.transitions.map((_, number) => number));
});

it('labels only triggers in the overview, and everything in the detailed view', () => {
  const store = findMachine('store/put-versus-update', 'store', 'A');
  const [invoke] = groupArrows(store, 'afar');
  expect(invoke?.labels.map(({ words }) => words)).toEqual(['invoke']);
  const [, reply] = groupArrows(store, 'near');
  expect(reply?.labels[0]?.words).toBe(
    'reply [isAwaited] / end(endWithReply), call(result), update(clearRequest)',
  );
  expect(wrapLabels(reply?.labels ?? []).every(({ words }) => words.length <= 60)).toBe(true);
});

it('nests states without overlap, with the first state on top', async () => {
  for (const diagram of [findMachine('raft/election', 'raft'), NESTED]) {
    for (const detail of ['afar', 'near'] as const) {
      const scene = await layOut(diagram, detail);
      for (const a of scene.boxes) {
        expect(isWithin(a, { x: 0, y: 0, width: scene.width, height: scene.height })).toBe(true);
        for (const b of scene.boxes) {
          if (isInside(b, a)) expect(isWithin(b, a)).toBe(true);
          else if (a !== b && !isInside(a, b)) {
            expect(overlap(a, b), `${a.box.path} and ${b.box.path}`).toBe(false);
          }
        }
      }
      const [first] = scene.boxes;
      expect(scene.boxes.every(({ y }) => first!.y <= y)).toBe(true);
    }
  }
});

it('ends every arrow at the edges of its states', async () => {
  const scene = await layOut(NESTED, 'afar');
  const boxes = new Map(scene.boxes.map((placed) => [placed.box.path, placed]));
  for (const { arrow, points } of scene.arrows) {
    if (!arrow) continue;
    expect(isOnEdge(points[0]!, boxes.get(arrow.from)!), arrow.from).toBe(true);
    expect(isOnEdge(points.at(-1)!, boxes.get(arrow.to)!), arrow.to).toBe(true);
  }
  expect(scene.dots).toHaveLength(2);
});

it('highlights the current and the previous state', () => {
  const { trace, spans } = sampleRun();
  const { ended } = spans.operations[0]!;
  const lit = getHighlights(trace, ended, 'store', []);
  expect([[...lit.left], [...lit.live]]).toEqual([['waiting'], ['idle']]);
  expect(listPaths({ open: { light: 'off', fan: 'slow' } })).toEqual([
    'open',
    'open.light',
    'open.light.off',
    'open.fan',
    'open.fan.slow',
  ]);
});

it('fits the whole machine if it is readable, or else shows the active state', () => {
  const window = { width: 260, height: 300 };
  expect(fitAll({ width: 520, height: 300 }, window).scale).toBe(0.5);
  expect(fitReadable({ width: 200, height: 100 }, window, []).scale).toBe(1.3);
  const part = fitReadable({ width: 900, height: 900 }, window, [
    { ...window, x: 0, y: 0, width: 800 },
    { x: 840, y: 10, width: 50, height: 20 },
  ]);
  expect(part.scale).toBeGreaterThan(0.8);
  expect(toViewBox(part, window)).toBe('597.67 0 302.33 348.84');
  const moved = pan(part, { x: 10_000, y: -10_000 }, { width: 900, height: 900 });
  expect(moved.middle).toEqual({ x: 0, y: 900 });
  expect(zoom(zoom(part, 100), 1e-9).scale).toBe(0.3);
});

it('keeps the active state and the label of the last transition in view', async () => {
  const raft = findMachine('raft/election', 'raft');
  const scene = await layOut(raft, 'afar');
  const ran = raft.transitions.findIndex(
    ({ from, to }) => from === 'follower' && to[0] === 'candidate',
  );
  const lit = { live: new Set(['candidate']), left: new Set<string>(), ran: new Set([ran]) };
  const window = { width: 264, height: 300 };
  const { middle, scale } = fitReadable(scene, window, listFocusAreas(scene, { ...lit, event: 0 }));
  const x = middle.x;
  const half = window.width / scale / 2;
  const label = scene.arrows.find(({ arrow }) => arrow?.to === 'candidate')!.label!;
  expect(x - half).toBeLessThan(label.x);
  const state = scene.boxes.find(({ box }) => box.path === 'candidate')!;
  expect(x + half).toBeGreaterThan(state.x + state.width);
});

it('has an outline, in which all of a large machine is legible in the inspector', async () => {
  const raft = findMachine('raft/election', 'raft');
  const window = { width: 226, height: 268 };
  expect(isLegible(await layOut(raft, 'afar'), window)).toBe(false);
  const outline = await layOut(raft, 'outline');
  expect(isLegible(outline, window)).toBe(true);
  expect(outline.boxes.flatMap(({ box }) => box.rows)).toEqual([]);
  expect((await layOut(raft, 'strip')).height).toBeLessThan(outline.height);
});

async function layOut(diagram: StateDiagram, detail: DetailLevel): Promise<MachineScene> {
  return buildScene(diagram, detail, await new ELK().layout(buildGraph(diagram, detail)));
}

/** Finds a part's state machine in the lesson's first variant. */
function findMachine(id: string, part: string, node?: string): StateDiagram {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id)!;
  const variant = scenario.lesson.variants[0]!.id;
  const machines = listMachines(buildCluster(scenario, { variant, parameters: {} }));
  return machines.find((one) => one.diagram.part === part && (!node || one.node === node))!.diagram;
}

/** Compares state paths. The root box has the empty path. */
function isInside({ box: inner }: PlacedBox, { box: outer }: PlacedBox): boolean {
  return inner !== outer && (outer.path === '' || inner.path.startsWith(`${outer.path}.`));
}

function isWithin(a: Rectangle, b: Rectangle): boolean {
  const ends = a.x + a.width <= b.x + b.width && a.y + a.height <= b.y + b.height;
  return b.x <= a.x && b.y <= a.y && ends;
}

function overlap(a: Rectangle, b: Rectangle): boolean {
  const apart = a.x + a.width <= b.x || b.x + b.width <= a.x;
  return !apart && a.y < b.y + b.height && b.y < a.y + a.height;
}

function isOnEdge({ x, y }: { readonly x: number; readonly y: number }, box: Rectangle): boolean {
  const near = (a: number, b: number) => Math.abs(a - b) < 0.6;
  const level = near(y, box.y) || near(y, box.y + box.height);
  const upright = near(x, box.x) || near(x, box.x + box.width);
  const along = box.x - 1 <= x && x <= box.x + box.width + 1;
  const down = box.y - 1 <= y && y <= box.y + box.height + 1;
  return (level && along) || (upright && down);
}

const PLAIN = {
  kind: 'atomic',
  initial: null,
  initialActions: [],
  entry: [],
  exit: [],
  blocking: false,
};

function state(path: string, rest: Partial<DiagramState> = {}): DiagramState {
  const name = path.split('.').at(-1) ?? '';
  return { ...(PLAIN as unknown as DiagramState), path, name, states: [], ...rest };
}

function transition(from: string, to: string, name: string): DiagramTransition {
  return { from, to: [to], reenters: false, on: { kind: 'input', name }, guard: null, actions: [] };
}

const NESTED: StateDiagram = {
  part: 'door',
  root: state('', {
    kind: 'compound',
    initial: 'open',
    states: [
      state('open', {
        kind: 'compound',
        initial: 'open.ajar',
        states: [state('open.ajar'), state('open.wide')],
      }),
      state('closed', { kind: 'final', blocking: true }),
    ],
  }),
  transitions: [
    transition('open.ajar', 'open.wide', 'push'),
    transition('open.wide', 'open.ajar', 'pull'),
    transition('open', 'closed', 'slam'),
  ],
};
