/** Claims about membership changes, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import {
  event,
  judgeEvents,
  measureEvents,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { committedOnBothSides, nothingCommitsMeanwhile } from './membership-claims.ts';
import { appliedAgain, logRecoveryTime } from './recovery-measures.ts';
import {
  appends,
  applies,
  calls,
  crashes,
  leads,
  truncates,
  partitionHeals,
} from '../testing/trace-events.ts';

const partition = event('partition', {
  data: {
    type: 'groups',
    groups: [
      ['S1', 'S4'],
      ['S2', 'S3'],
    ],
  },
});

describe('committed-on-both-sides', () => {
  const left = [appends('S1', '1/3 x'), applies('S1', '1/3 x')];
  const right = [appends('S2', '1/2 y'), applies('S2', '1/2 y')];

  it('is violated if both sides of a partition commit', () => {
    expect(judgeEvents(committedOnBothSides(), [partition, ...left, ...right])).toMatchObject({
      outcome: 'violated',
      sentence:
        'S1 committed entry 1 of term 3, and S2 committed entry 1 of term 2 on the other side.',
      witness: [0, 2, 4],
    });
  });

  it('holds if one side commits before or after the partition', () => {
    for (const trace of [
      [...left, partition, ...right],
      [partition, ...left, partitionHeals(), ...right],
    ]) {
      expect(judgeEvents(committedOnBothSides(), trace)).toMatchObject({
        outcome: 'holds',
        premises: 1,
      });
    }
  });

  it('does not count a later apply of the same entry as a second commit', () => {
    const trace = [partition, ...left, applies('S2', '1/3 x')];
    expect(judgeEvents(committedOnBothSides(), trace)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('holds if both sides commit on the same log', () => {
    const later = [appends('S2', '1/3 x'), appends('S2', '2/4 y'), applies('S2', '2/4 y')];
    expect(judgeEvents(committedOnBothSides(), [partition, ...left, ...later]).outcome).toBe(
      'holds',
    );
  });

  it('does not forget a partition when another one starts', () => {
    const trace = [partition, ...left, event('partition', {}), ...right];
    expect(judgeEvents(committedOnBothSides(), trace).outcome).toBe('violated');
  });

  it('does not count no-ops', () => {
    const trace = [partition, ...left, appends('S2', '1/2'), applies('S2', '1/2')];
    expect(judgeEvents(committedOnBothSides(), trace).outcome).toBe('holds');
  });
});

describe('nothing-commits-meanwhile', () => {
  const before = [
    appends('S1', '1/1 x'), // 0
    applies('S1', '1/1 x'), // 1
    calls('O#1', 'AddServer', { newServer: 'S4' }), // 2
  ];
  const crashed = [...before, crashes('S3'), appends('S1', '2/1 y')]; // 3, 4

  const promoted = event('fact', {
    node: 'S2',
    type: 'appended',
    data: { index: 3, term: 1, command: null, configuration: { voters: ['S1', 'S2', 'S3', 'S4'] } },
  });
  const copied = [appends('S4', '1/1 x'), appends('S4', '2/1 y'), applies('S1', '2/1 y')];

  it('holds if a learner happens to get the command before it is committed', () => {
    expect(judgeEvents(nothingCommitsMeanwhile(), [...crashed, ...copied]).outcome).toBe('holds');
  });

  it('does not take a client’s crash for a server’s', () => {
    const trace = [...before, promoted, crashes('O'), appends('S1', '2/1 y')];
    expect(judgeEvents(nothingCommitsMeanwhile(), trace).outcome).toBe('holds');
  });

  it('is violated if a command has to wait for the new server', () => {
    const trace = [...crashed, promoted, ...copied];
    expect(judgeEvents(nothingCommitsMeanwhile(), trace)).toMatchObject({
      outcome: 'violated',
      sentence: 'S3 crashed, and a command took 0.004 ms to commit, by when S4 had it.',
      witness: [3, 4, 8],
    });
  });

  it('is violated if no more commands are committed', () => {
    expect(judgeEvents(nothingCommitsMeanwhile(), [...crashed, promoted])).toMatchObject({
      outcome: 'violated',
      witness: [3],
    });
  });

  it('holds if the others commit without the new server', () => {
    const trace = [...crashed, applies('S1', '2/1 y')];
    expect(judgeEvents(nothingCommitsMeanwhile(), trace)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('is not exercised if the new server has the log before the crash', () => {
    const trace = [...before, appends('S4', '1/1 x'), crashes('S3'), appends('S1', '2/1 y')];
    expect(judgeEvents(nothingCommitsMeanwhile(), trace)).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
  });
});

describe('a recovering server', () => {
  const x = '1/1 x';
  const y = '2/1 y';
  const crashed = [
    leads('S1', 1),
    appends('S1', x),
    appends('S1', y),
    appends('S2', x),
    appends('S2', y),
    applies('S1', x),
    applies('S1', y),
    crashes('S2'), // 7
  ];
  const until = logRecoveryTime('S2', ['S2', 'S4']);
  const again = appliedAgain('S2', ['S2', 'S4']);

  it('has its log at once and replays it', () => {
    const trace = [...crashed, truncates('S2', 3), applies('S2', x), applies('S2', y)];
    expect([measureEvents(until, trace), measureEvents(again, trace)]).toEqual([1, 2]);
  });

  it('receives the log entry by entry if its disk was empty', () => {
    const trace = [...crashed, truncates('S2', 1), appends('S2', x), appends('S2', y)];
    expect(measureEvents(until, trace)).toBe(3);
  });

  it('can be a replacement server', () => {
    const trace = [...crashed, appends('S4', x), applies('S4', x), appends('S4', y)];
    expect([measureEvents(until, trace), measureEvents(again, trace)]).toEqual([3, 1]);
  });

  it('is not measured if it never crashes', () => {
    const trace = crashed.slice(0, -1);
    expect([measureEvents(until, trace), measureEvents(again, trace)]).toEqual([null, null]);
  });
});
