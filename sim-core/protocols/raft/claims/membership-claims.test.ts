/** Claims about membership changes, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import { event, judged, measured } from '../../../testing/told.ts';
import { committedOnBothSides, nothingCommitsMeanwhile } from './membership-claims.ts';
import { appliedAgain, untilTheLogIsBack } from './recovery-measures.ts';
import { appends, applies, calls, crashes, leads, truncates, wallFalls } from '../testing/told.ts';

const wall = event('partition', {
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
    expect(judged(committedOnBothSides(), [wall, ...left, ...right])).toMatchObject({
      outcome: 'violated',
      sentence:
        'S1 committed entry 1 of term 3, and S2 committed entry 1 of term 2 on the other side.',
      witness: [0, 2, 4],
    });
  });

  it('holds if one side commits before or after the partition', () => {
    for (const told of [
      [...left, wall, ...right],
      [wall, ...left, wallFalls(), ...right],
    ]) {
      expect(judged(committedOnBothSides(), told)).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it('does not count a later apply of the same entry as a second commit', () => {
    const told = [wall, ...left, applies('S2', '1/3 x')];
    expect(judged(committedOnBothSides(), told)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('does not count no-ops', () => {
    const told = [wall, ...left, appends('S2', '1/2'), applies('S2', '1/2')];
    expect(judged(committedOnBothSides(), told).outcome).toBe('holds');
  });
});

describe('nothing-commits-meanwhile', () => {
  const before = [
    appends('S1', '1/1 x'), // 0
    applies('S1', '1/1 x'), // 1
    calls('O#1', 'AddServer', { newServer: 'S4' }), // 2
  ];
  const dies = [...before, crashes('S3'), appends('S1', '2/1 y')]; // 3, 4

  it('is violated if a command has to wait for the new server', () => {
    const told = [...dies, appends('S4', '1/1 x'), appends('S4', '2/1 y'), applies('S1', '2/1 y')];
    expect(judged(nothingCommitsMeanwhile(), told)).toMatchObject({
      outcome: 'violated',
      sentence: 'S3 crashed, and a command waited 0.003 ms for S4.',
      witness: [3, 4, 7],
    });
  });

  it('is violated if no more commands are committed', () => {
    expect(judged(nothingCommitsMeanwhile(), dies)).toMatchObject({
      outcome: 'violated',
      witness: [3],
    });
  });

  it('holds if the others commit without the new server', () => {
    const told = [...dies, applies('S1', '2/1 y')];
    expect(judged(nothingCommitsMeanwhile(), told)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('is not exercised if the new server has the log before the crash', () => {
    const told = [...before, appends('S4', '1/1 x'), crashes('S3'), appends('S1', '2/1 y')];
    expect(judged(nothingCommitsMeanwhile(), told)).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
  });
});

describe('a recovering server', () => {
  const [x, y] = ['1/1 x', '2/1 y'];
  const dies = [
    leads('S1', 1),
    appends('S1', x),
    appends('S1', y),
    appends('S2', x),
    appends('S2', y),
    applies('S1', x),
    applies('S1', y),
    crashes('S2'), // 7
  ];
  const until = untilTheLogIsBack('S2', ['S2', 'S4']);
  const again = appliedAgain('S2', ['S2', 'S4']);

  it('has its log at once and replays it', () => {
    const told = [...dies, truncates('S2', 3), applies('S2', x), applies('S2', y)];
    expect([measured(until, told), measured(again, told)]).toEqual([1, 2]);
  });

  it('receives the log entry by entry if its disk was empty', () => {
    const told = [...dies, truncates('S2', 1), appends('S2', x), appends('S2', y)];
    expect(measured(until, told)).toBe(3);
  });

  it('can be a replacement server', () => {
    const told = [...dies, appends('S4', x), applies('S4', x), appends('S4', y)];
    expect([measured(until, told), measured(again, told)]).toEqual([3, 1]);
  });

  it('is not measured if it never crashes', () => {
    const told = dies.slice(0, -1);
    expect([measured(until, told), measured(again, told)]).toEqual([null, null]);
  });
});
