import { describe, expect, it } from 'vitest';
import { separates, type Partition } from '../../../sim-core/spec/spec.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { crosses, computeCuts, type Cut, type CutContext } from './cuts.ts';
import { layOutNodes } from '../../panels/topology/scene/layout.ts';
import type { LanePair } from '../../panels/topology/scene/communication.ts';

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
      separates(partition, names[a]!, names[b]!) || separates(partition, names[b]!, names[a]!);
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
