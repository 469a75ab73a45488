import { expect, it } from 'vitest';
import { exploredIn, exploringHash } from '../session/page-names.ts';

it('extracts the run link from an Explore address', () => {
  const link = '#/raft/election?seed=7&claim=split-vote';
  expect(exploredIn(exploringHash(link))).toBe(link);
});

it.each(['#/raft/election', '#/explore', '#/explore/my-race?find=a/b'])(
  'finds no run link in %s',
  (hash) => {
    expect(exploredIn(hash)).toBeNull();
  },
);
