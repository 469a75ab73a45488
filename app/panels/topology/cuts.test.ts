import { describe, expect, it } from 'vitest';
import type { Partition } from '../../../sim-core/spec/spec.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import {
  crosses,
  computeCuts,
  isBlocked,
  getCutFraction,
  numberSides,
  type Cut,
  type CutContext,
} from './cuts.ts';
import { layOutNodes } from './layout.ts';
import type { LanePair } from './communication.ts';

const NAMES = ['S1', 'S2', 'S3', 'S4', 'S5'];

describe('a partition', () => {
  it('between two sides of a ring is one cut across exactly the blocked links', () => {
    const partition = {
      type: 'groups',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    } as const;
    const cuts = getCuts(partition);
    expect(cuts).toHaveLength(1);
    expect(findWrongCuts(partition, cuts)).toEqual([]);
  });

  it('around one node cuts it off from all the others', () => {
    const partition = { type: 'isolate', node: 'S4' } as const;
    expect(getCuts(partition)).toHaveLength(1);
    expect(findWrongCuts(partition, getCuts(partition))).toEqual([]);
  });

  it('that is one-way reports the blocked direction', () => {
    const [cut] = getCuts({ type: 'oneWay', from: ['S5'], to: ['S2', 'S3'] });
    const { at } = createContext().layout;
    const ahead = (lane: number) => at[lane]!.x * cut!.blocks!.x + at[lane]!.y * cut!.blocks!.y;
    expect(ahead(4)).toBeLessThan(Math.min(ahead(1), ahead(2)));
  });

  it('that no single line can show cuts each link separately', () => {
    const partition = { type: 'majorityRing', ring: NAMES } as const;
    const crossed = {
      type: 'groups',
      groups: [
        ['S1', 'S3'],
        ['S2', 'S4'],
      ],
    } as const;
    expect(findWrongCuts(partition, getCuts(partition))).toEqual([]);
    expect(getCuts(crossed)).toHaveLength(4);
  });

  it('keeps clients on their sides if a line can separate only the ring', () => {
    const names = [...NAMES, 'A', 'B'];
    const partition = {
      type: 'groups',
      groups: [
        ['S1', 'S2', 'A'],
        ['S3', 'S4', 'S5', 'B'],
      ],
    } as const;
    const cuts = computeCuts(json(partition), createContext(names));
    expect(findWrongCuts(partition, cuts, names)).toEqual([]);
  });

  it('stops a message early if the cut is closer to the sender', () => {
    const cut = { from: { x: 30, y: -50 }, to: { x: 30, y: 50 }, blocks: null };
    expect(getCutFraction(cut, { x: 0, y: 0 }, { x: 100, y: 0 })).toBeCloseTo(0.3);
    expect(getCutFraction(cut, { x: 100, y: 0 }, { x: 0, y: 0 })).toBeCloseTo(0.7);
  });
});

function getCuts(partition: Partition): readonly Cut[] {
  return computeCuts(json(partition), createContext());
}

/** A fully connected ring of servers. The clients talk to the first and the third. */
function createContext(names: readonly string[] = NAMES): CutContext {
  const peers = NAMES.map((_, lane) => lane);
  const among = peers.flatMap((a) => peers.filter((b) => a < b).map((b) => pairOf(a, b)));
  const clientPairs = names.slice(5).map((_, n) => pairOf(2 * n, 5 + n));
  const pairs = [...among, ...clientPairs];
  const nodes = names.map((_, lane) => ({ group: lane < 5 ? 'servers' : 'clients' }));
  const room = { width: 700, height: 500 };
  const layout = layOutNodes(nodes, { pairs, callers: new Set() }, 'ring', room);
  return { names, layout, pairs, peers };
}

/** Returns open links that are cut, and blocked links that are not. */
function findWrongCuts(
  partition: Partition,
  cuts: readonly Cut[],
  names: readonly string[] = NAMES,
) {
  const { layout, pairs } = createContext(names);
  return pairs.filter(({ lanes: [a, b] }) => {
    const closed =
      isBlocked(json(partition), names, a, b) || isBlocked(json(partition), names, b, a);
    const cut = cuts.some((one) => crosses(one, layout.at[a]!, layout.at[b]!));
    return closed !== cut;
  });
}

function pairOf(a: number, b: number): LanePair {
  return { lanes: [a, b], messages: 1 };
}

function json(partition: Partition): Json {
  return partition as unknown as Json;
}

it('numbers the sides that several partitions leave', () => {
  const partitions = [
    {
      type: 'groups',
      groups: [
        ['A', 'C'],
        ['B', 'D', 'E'],
      ],
    },
    { type: 'isolate', node: 'D' },
  ];
  expect(numberSides(partitions, ['A', 'B', 'C', 'D', 'E'])).toEqual([1, 2, 1, 3, 2]);
});
