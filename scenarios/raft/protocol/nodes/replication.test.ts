import { describe, expect, it } from 'vitest';
import { createConfiguration } from './configuration.ts';
import type { Conflict } from './messages.ts';
import * as replication from './replication.ts';
import { log, reply, server } from '../testing/servers.ts';

const FIVE = ['S1', 'S2', 'S3', 'S4', 'S5'];
const majority = { by: 'majority', ofAnyTerm: false } as const;

describe('a leader commits', () => {
  // Columns: the log and term of a leader of five servers, and each follower's match index.
  it.each([
    ['entries that a majority has', '3 3 3', 3, [3, 2, 0, 0], majority, 2],
    ['nothing that only a minority has', '3 3', 3, [2, 0, 0, 0], majority, 0],
    ['nothing of an older term, even if all servers have it', '2 2', 3, [2, 2, 2, 2], majority, 0],
    ['older entries along with the first of its own term', '2 2 3', 3, [3, 3, 0, 0], majority, 3],
    [
      'nothing until an entry of its own term is on a majority',
      '2 2 3',
      3,
      [3, 2, 2, 2],
      majority,
      0,
    ],
    [
      'older terms by counting: Figure 8',
      '2 2',
      3,
      [2, 2, 0, 0],
      { by: 'majority', ofAnyTerm: true },
      2,
    ],
    ['at once, if one copy is enough', '3', 3, [0, 0, 0, 0], { by: 'one', ofAnyTerm: false }, 1],
    [
      'nothing while a server lacks the entry, if all must have it',
      '3',
      3,
      [1, 1, 1, 0],
      { by: 'all', ofAnyTerm: false },
      0,
    ],
  ] as const)('%s', (_, terms, currentTerm, matches, commitment, commitIndex) => {
    const matchIndex = Object.fromEntries(matches.map((match, i) => [FIVE[i + 1], match]));
    const configuration = createConfiguration(FIVE);
    const leader = server({ configuration, currentTerm, log: log(terms), matchIndex });
    const changed = { ...leader, ...replication.commit(leader, commitment) };
    expect(changed.commitIndex).toBe(commitIndex);
  });

  it('never less than before', () => {
    const leader = server({ currentTerm: 3, log: log('3 3'), commitIndex: 2 });
    expect(replication.commit({ ...leader, matchIndex: { S2: 1, S3: 0 } }, majority)).toEqual({});
  });
});

describe('a leader whose AppendEntries was rejected', () => {
  // Columns: the leader's log, the next index that it tried, the follower's conflict, and the new
  // next index.
  it.each<[string, string, number, Pick<Conflict, 'conflictTerm' | 'conflictIndex'>, number]>([
    ['backs up to the end of a shorter log', '1 1 1 3', 5, at(null, 2), 2],
    ['skips a term that it does not have', '1 1 1 3', 5, at(2, 2), 2],
    ['continues after its own last entry of the term', '1 1 2 3 3', 6, at(2, 2), 4],
  ])('%s', (_, terms, next, conflict, expected) => {
    const leader = leading(terms, next, 0);
    const rejected = reply({ success: false, conflict: { prevLogIndex: next - 1, ...conflict } });
    expect(replication.isConflict(leader, rejected)).toBe(true);
    expect(replication.backUp(leader, rejected).nextIndex).toEqual({ S2: expected, S3: 1 });
  });

  it('never backs up past the match index', () => {
    const conflict = { prevLogIndex: 4, ...at(null, 1) };
    const rejected = reply({ success: false, conflict });
    expect(replication.backUp(leading('1 1 1 3', 5, 2), rejected).nextIndex).toMatchObject({
      S2: 3,
    });
  });

  it.each([
    [
      'that is not for its current next index',
      reply({ conflict: { prevLogIndex: 2, ...at(null, 1) } }),
    ],
    ['from another term', reply({ term: 2, conflict: { prevLogIndex: 4, ...at(null, 1) } })],
    ['that is only about the term', reply({ success: false })],
  ])('ignores a rejection %s', (_, late) => {
    expect(replication.isConflict(leading('1 1 1 3', 5, 0), late)).toBe(false);
  });
});

describe('a reply', () => {
  it('advances the match index and never lowers it', () => {
    const leader = leading('3 3 3', 4, 2);
    expect(replication.isProgress(leader, reply({ matchIndex: 3 }))).toBe(true);
    expect(replication.isProgress(leader, reply({ matchIndex: 2 }))).toBe(false);
    expect(replication.isProgress(leader, reply({ matchIndex: 1 }))).toBe(false);
  });

  it('from another term is ignored', () => {
    expect(replication.isProgress(leading('3', 1, 0), reply({ term: 2, matchIndex: 1 }))).toBe(
      false,
    );
  });
});

describe('a leader sends', () => {
  it('the entries that the follower lacks, with the preceding index and term', () => {
    const { payload } = replication.appendEntriesTo(leading('1 2 3', 3, 0), 'S2');
    expect(payload).toMatchObject({ prevLogIndex: 2, prevLogTerm: 2, entries: log('3') });
  });

  it('a heartbeat to a follower that lacks nothing', () => {
    const { payload } = replication.appendEntriesTo(leading('1 2 3', 4, 3), 'S2');
    expect(payload).toMatchObject({ prevLogIndex: 3, prevLogTerm: 3, entries: [] });
  });
});

/** Returns S1 as leader of term 3, with this next index and match index for S2. */
function leading(terms: string, next: number, match: number) {
  const nextIndex = { S2: next, S3: 1 };
  return server({ currentTerm: 3, log: log(terms), nextIndex, matchIndex: { S2: match, S3: 0 } });
}

function at(conflictTerm: number | null, conflictIndex: number) {
  return { conflictTerm, conflictIndex };
}
