import { expect, it } from 'vitest';
import { parseExploreHash, toExploreHash } from '../../session/routes.ts';

it('extracts the run link from an Explore address', () => {
  const link = '#/raft/election?seed=7&claim=split-vote';
  expect(parseExploreHash(toExploreHash(link))).toBe(link);
});

it.each(['#/raft/election', '#/explore', '#/explore/my-race?find=a/b'])(
  'finds no run link in %s',
  (hash) => {
    expect(parseExploreHash(hash)).toBeNull();
  },
);
