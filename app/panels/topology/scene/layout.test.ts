import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { distance, type Point } from '../../../model/canvas/geometry.ts';
import {
  layOutNodes,
  findPeers,
  SHAPES,
  chooseShape,
  type Placement,
  type NodeGroups,
} from './layout.ts';
import { moveNode, arrangements, getArrangement, withMoved } from './arrangement.ts';
import type { LanePair } from './communication.ts';
import { getRun, worldAt } from './testing/world.ts';

describe('the shape', () => {
  it('is a ring where peers talk to each other, and columns where clients share a server', () => {
    expect(worldAt(getRun('raft/election', 'nearly-equal'), 0).layout.shape).toBe('ring');
    expect(worldAt(getRun('store/put-versus-update', 'both-update'), 0).layout.shape).toBe(
      'columns',
    );
  });

  it('is not a ring if a group’s members only share a server', () => {
    const nodes = groups('clients', 4, 'servers', 1);
    expect(
      findPeers(
        nodes,
        [0, 1, 2, 3].map((lane) => pair(lane, 4)),
      ),
    ).toEqual([]);
  });
});

describe('nodes', () => {
  it('never overlap or leave the diagram, for up to sixteen nodes', async () => {
    await fc.assert(
      fc.property(layoutInputs(), ({ who, pairs, shape, room }) => {
        const layout = layOutNodes(who, { pairs, callers: new Set([0]) }, shape, room);
        expect(layout.at).toHaveLength(who.length);
        expect(findOverlaps(layout)).toEqual([]);
        expect(layout.at.filter((at) => !isWithin(at, layout))).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  it.each([
    ['compact', 260, 12],
    ['middle', 330, 14 + 12],
    ['large', 520, 16 + 14 + 14],
  ])('of %s size leave room for the lowest caption', (name, height, caption) => {
    const pairs = [0, 1, 2, 3, 4].map((lane) => pair(lane, lane + 1));
    const talk = { pairs, callers: new Set<number>() };
    const room = { width: 600, height };
    const { at, size } = layOutNodes(groups('servers', 6), talk, 'ring', room);
    expect(size.name).toBe(name);
    expect(Math.round(at[3]!.y) + size.radius + 12 + caption).toBeLessThanOrEqual(height);
  });

  it('are placed clockwise in order, with the first at the top', () => {
    const { at } = worldAt(getRun('raft/election', 'nearly-equal'), 0).layout;
    const middle = { x: mean(at.map(({ x }) => x)), y: mean(at.map(({ y }) => y)) };
    const turns = at.map(({ x, y }) => Math.atan2(x - middle.x, middle.y - y));
    const clockwise = turns.map((turn) => (turn + 2 * Math.PI + 0.001) % (2 * Math.PI));
    expect(clockwise).toEqual(clockwise.toSorted((a, b) => a - b));
    expect(at[0]!.y).toBe(Math.min(...at.map(({ y }) => y)));
  });

  it('that talk to a ring are outside it, near their peers', () => {
    const nodes = groups('servers', 5, 'clients', 2);
    const peers = [pair(0, 1), pair(1, 2), pair(2, 3), pair(3, 4), pair(0, 4)];
    const pairs = [...peers, pair(1, 5), pair(4, 6)];
    const { at } = layOutNodes(nodes, { pairs, callers: new Set() }, 'ring', WIDE);
    const ring = at.slice(0, 5).map(({ x }) => x);
    expect(at[5]!.x).toBeGreaterThan(Math.max(...ring) + 60);
    expect(at[6]!.x).toBeLessThan(Math.min(...ring) - 60);
  });

  it('that call are to the left of those that reply', () => {
    const nodes = groups('servers', 1, 'clients', 2);
    const talk = { pairs: [pair(0, 1), pair(0, 2)], callers: new Set([1, 2]) };
    const [server, a, b] = layOutNodes(nodes, talk, 'columns', WIDE).at;
    expect(a!.x).toBe(b!.x);
    expect(server!.x).toBeGreaterThan(a!.x);
    expect(server!.y).toBe((a!.y + b!.y) / 2);
  });

  it('are small when there are many', () => {
    const nodes = groups('servers', 50);
    const room = { width: 500, height: 360 };
    const { size, at } = layOutNodes(nodes, { pairs: [], callers: new Set() }, 'columns', room);
    expect(size.name).toBe('small');
    expect(at).toHaveLength(50);
  });
});

describe('a node that was moved', () => {
  const seat = { x: 50, y: 50, radius: 20, facing: 'below' } as const;
  const room = { width: 600, height: 400 };
  const place = (sides: number[][], dividers: number[]) => {
    const seating = { shape: 'ring', room: WIDE, at: [seat, seat], sides, dividers } as const;
    return withMoved(seating, ['a', 'b'], getArrangement(arrangements.getState(), 'key').moved).at;
  };

  it('keeps its relative position in another window, and stays fully visible', () => {
    moveNode('key', 'b', { x: 300, y: 100 }, { room, sides: [] });
    moveNode('key', 'a', { x: -50, y: 900 }, { room, sides: [] });
    expect(place([], [])).toMatchObject([
      { x: 27, y: 473 },
      { x: 400, y: 125 },
    ]);
  });

  it('stays on its side of a partition', () => {
    const sides = [[0], [1]];
    moveNode('key', 'a', { x: 300, y: 390 }, { room, sides });
    expect(place(sides, [200])[0]).toMatchObject({ x: 400, y: 168 });
  });
});

const WIDE = { width: 800, height: 500 };

interface LayoutInput {
  readonly who: NodeGroups;
  readonly pairs: readonly LanePair[];
  readonly shape: (typeof SHAPES)[number];
  readonly room: Placement['room'];
}

function layoutInputs(): fc.Arbitrary<LayoutInput> {
  const numbers = fc.record({
    servers: fc.integer({ min: 1, max: 12 }),
    clients: fc.integer({ min: 0, max: 4 }),
    talks: fc.array(fc.tuple(fc.nat(15), fc.nat(15)), { maxLength: 40 }),
    shape: fc.constantFrom(...SHAPES),
    width: fc.integer({ min: 360, max: 1400 }),
    height: fc.integer({ min: 260, max: 900 }),
  });
  return numbers.map(({ servers, clients, talks, shape, width, height }) => {
    const nodes = groups('servers', servers, 'clients', clients);
    const pairs = talks
      .map(([a, b]) => pair(Math.min(a, b), Math.max(a, b)))
      .filter(({ lanes: [a, b] }) => a !== b && b < nodes.length);
    return {
      who: nodes,
      pairs,
      shape: shape ?? chooseShape(nodes, { pairs, callers: new Set() }),
      room: { width, height },
    };
  });
}

function findOverlaps({ at, size }: Placement): readonly (readonly [number, number])[] {
  return at.flatMap((a, i) =>
    at.slice(i + 1).flatMap((b, j) => {
      return distance(a, b) < 2 * size.radius ? [[i, i + 1 + j] as const] : [];
    }),
  );
}

function isWithin({ x, y }: Point, { size: { radius }, room }: Placement): boolean {
  const across = radius <= x && x <= room.width - radius;
  return across && radius <= y && y <= room.height - radius;
}

function groups(...pairs: readonly (string | number)[]): { readonly group: string }[] {
  const found: { readonly group: string }[] = [];
  for (let i = 0; i < pairs.length; i += 2) {
    for (let n = 0; n < Number(pairs[i + 1]); n++) found.push({ group: String(pairs[i]) });
  }
  return found;
}

function pair(a: number, b: number): LanePair {
  return { lanes: [a, b], messages: 1 };
}

function mean(values: readonly number[]): number {
  return values.reduce((a, b) => a + b, 0) / values.length;
}
