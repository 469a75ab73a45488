import { describe, expect, it } from 'vitest';
import * as rules from './rules.ts';
import { appendEntries, log, server, terms } from '../testing/servers.ts';

describe('the consistency check', () => {
  it.each([
    [true, '', '1 1 2'],
    [true, '1', '1 1 2'],
    [true, '1 1 2', '1 1 2'],
    [false, '1 1 2 2', '1 1 2'],
    [false, '1 1 3', '1 1 2'],
    [false, '1', ''],
  ])('returns %s for entries after "%s" when the log is "%s"', (expected, before, existing) => {
    expect(rules.isConsistent(server({ log: log(existing) }), appendEntries(before, ''))).toBe(
      expected,
    );
  });

  it('does not compare entries that a snapshot covers', () => {
    const behind = { ...server({ log: log('2') }), firstIndex: 4 };
    expect(rules.isConsistent(behind, appendEntries('1', '1 1 2'))).toBe(true);
  });
});

describe('incoming entries', () => {
  // Columns: the log, the message's prefix and entries, the resulting log, and the emitted facts.
  it.each([
    ['are appended to an empty log', '', ['', '1 2'], '1 2', 'appended 1, appended 2'],
    ['are appended at the end', '1', ['1', '2'], '1 2', 'appended 2'],
    ['change nothing if they are already present', '1 2', ['1', '2'], '1 2', ''],
    ['truncate nothing if they end before the log does', '1 2 3', ['1', '2'], '1 2 3', ''],
    ['truncate nothing if there are none', '1 2 3', ['1', ''], '1 2 3', ''],
    ['are appended after those already present', '1 2', ['', '1 2 3'], '1 2 3', 'appended 3'],
    ['replace conflicting entries', '1 1 1', ['1', '3'], '1 3', 'truncated 2, appended 2'],
    [
      'replace from the first conflict on',
      '1 2 2 2',
      ['', '1 2 3 3'],
      '1 2 3 3',
      'truncated 3, appended 3, appended 4',
    ],
  ] as const)('%s', (_, existing, [before, entries], expected, expectedFacts) => {
    const follower = server({ currentTerm: 3, log: log(existing) });
    const message = appendEntries(before, entries);
    expect(terms(rules.append(follower, message))).toBe(expected);
    const facts = rules
      .appendFacts(follower, message)
      .map((fact) => `${fact.fact} ${'index' in fact ? fact.index : ''}`);
    expect(facts.join(', ')).toBe(expectedFacts);
  });

  it('keep the same log object if nothing is new', () => {
    const follower = server({ currentTerm: 3, log: log('1 2') });
    expect(rules.append(follower, appendEntries('1', '2')).log).toBe(follower.log);
  });
});

describe('commitIndex', () => {
  it.each([
    ['follows the leader', 1, 3, ['1 1', '1'], 3],
    ['stays within the entries that were compared', 1, 9, ['1', '1'], 2],
    ['counts what a heartbeat compares', 0, 9, ['1 1', ''], 2],
    ['never decreases', 3, 1, ['1', '1'], 3],
  ] as const)('%s', (_, commitIndex, leaderCommit, [before, entries], expected) => {
    const follower = server({ currentTerm: 3, log: log('1 1 1 1'), commitIndex });
    const message = appendEntries(before, entries, { leaderCommit });
    expect(rules.append(follower, message).commitIndex).toBe(expected);
  });
});

describe('a heartbeat changes nothing', () => {
  const follower = server({
    currentTerm: 3,
    leaderId: 'S2',
    log: log('1 2'),
    commitIndex: 1,
  });

  it.each([
    [true, 'if all of it is known', appendEntries('1 2', '', { leaderCommit: 1 })],
    [true, 'if it repeats existing entries', appendEntries('1', '2', { leaderCommit: 1 })],
    [false, 'unless more is committed', appendEntries('1 2', '', { leaderCommit: 2 })],
    [false, 'unless it has entries', appendEntries('1 2', '3')],
    [false, 'unless it is from a newer term', appendEntries('1 2', '', { term: 4 })],
    [false, 'unless it is from an older term', appendEntries('1 2', '', { term: 2 })],
    [false, 'unless it is from a new leader', appendEntries('1 2', '', { leaderId: 'S3' })],
    [false, 'unless the logs differ', appendEntries('1 3', '')],
  ])('%s: %s', (nothing, _, message) => {
    expect(rules.isPlainHeartbeat(follower, message)).toBe(nothing);
  });
});

describe('a rejection', () => {
  it.each([
    ['the end of a log that is too short', '1 1', '1 1 2 2', null, 3],
    ['the first entry of the conflicting term', '1 2 2 2', '1 1 1 3', 2, 2],
    ['the start of an empty log', '', '1 1', null, 1],
  ] as const)('names %s', (_, existing, before, conflictTerm, conflictIndex) => {
    const follower = server({ currentTerm: 3, log: log(existing) });
    const { conflict } = rules.reject(follower, appendEntries(before, '3')).payload;
    const prevLogIndex = log(before).length;
    expect(conflict).toEqual({ prevLogIndex, conflictTerm, conflictIndex });
  });
});
