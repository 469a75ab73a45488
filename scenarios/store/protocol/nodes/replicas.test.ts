/** Tests cases that stories and random runs rarely reach. `car` has id 63,993, and N1 owns it. */
import { describe, expect, it } from 'vitest';
import { dueReplies, dropReplies } from './replicas.ts';
import { initialShard, setPosition, type HeldReply, type Shard } from './shard.ts';

const owns = { after: 50_000, upto: 10_000 };
const successors = [
  { node: 'N2', id: 20_000 },
  { node: 'N3', id: 30_000 },
];
const placed = {
  type: 'placed',
  owns,
  predecessor: { node: 'N4', id: 50_000 },
  successors,
} as const;

/** Creates one of three nodes that hold `car`, at the given version. */
function shard(version: number, more: Partial<Shard>): Shard {
  const input = { peers: [], restored: null, key: '', opened: {} };
  const self = { node: 'N1', part: 'store' };
  const initial = initialShard(
    { replication: 3, byMajority: false, founders: [] },
    {},
    { ...input, self },
  );
  const entries = { car: { content: 'coupe', version } };
  return { ...initial, owns, successors, entries, versions: { car: version }, ...more };
}

describe('a held reply', () => {
  const answer = { error: null, content: null };
  const held: HeldReply[] = [{ to: 'A', request: 'A#1', alias: 'car', version: 2, answer }];

  it.each([
    ['a follower lacks the entry', { N2: { car: 2 }, N3: { car: 1 } }, 0],
    ['all followers have it', { N2: { car: 2 }, N3: { car: 2 } }, 1],
  ])('is sent only once the entry is replicated: %s', (_, replicated, replies) => {
    expect(dueReplies(shard(2, { held, replicated }))).toHaveLength(replies);
  });

  it('is kept while the node seeks a neighbour, and dropped if the owner changes', () => {
    expect(dropReplies(shard(2, { held, owns: null })).held).toEqual(held);
    expect(dropReplies(shard(2, { held, owns: { after: 10_000, upto: 50_000 } })).held).toEqual([]);
  });
});

it.each([
  ['an older replica is discarded', 1, 'coupe'],
  ['a newer replica becomes the entry', 3, 'sedan'],
])('when a node takes over an entry: %s', (_, version, content) => {
  const copies = { car: { content: 'sedan', version, of: 'N4' } };
  const { entries, copies: left } = setPosition(shard(2, { owns: null, copies }), placed);
  expect(entries?.['car']?.content).toBe(content);
  expect(left).toEqual({});
});
