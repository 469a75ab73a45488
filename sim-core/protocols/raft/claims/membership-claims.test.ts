/** Clusters whose members change, judged on runs made by hand. */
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

  it('is violated where both sides of a wall commit something', () => {
    expect(judged(committedOnBothSides(), [wall, ...left, ...right])).toMatchObject({
      outcome: 'violated',
      sentence: 'S1 committed entry 1 of term 3, and S2 beyond the wall entry 1 of term 2.',
      witness: [0, 2, 4],
    });
  });

  it('holds where one of them commits before the wall, or after it', () => {
    for (const told of [
      [...left, wall, ...right],
      [wall, ...left, wallFalls(), ...right],
    ]) {
      expect(judged(committedOnBothSides(), told)).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it('does not take what a server hears of later for a second commit', () => {
    const told = [wall, ...left, applies('S2', '1/3 x')];
    expect(judged(committedOnBothSides(), told)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('does not count what leaders append for themselves', () => {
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

  it('is violated where a command has to wait for the new server', () => {
    const told = [...dies, appends('S4', '1/1 x'), appends('S4', '2/1 y'), applies('S1', '2/1 y')];
    expect(judged(nothingCommitsMeanwhile(), told)).toMatchObject({
      outcome: 'violated',
      sentence: 'S3 had died, and a command waited 0.003 ms for S4.',
      witness: [3, 4, 7],
    });
  });

  it('is violated where no command is committed any more', () => {
    expect(judged(nothingCommitsMeanwhile(), dies)).toMatchObject({
      outcome: 'violated',
      witness: [3],
    });
  });

  it('holds where the others do without it', () => {
    const told = [...dies, applies('S1', '2/1 y')];
    expect(judged(nothingCommitsMeanwhile(), told)).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('is not tested where the new server has the log before one dies', () => {
    const told = [...before, appends('S4', '1/1 x'), crashes('S3'), appends('S1', '2/1 y')];
    expect(judged(nothingCommitsMeanwhile(), told)).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
  });
});

describe('a server that comes back', () => {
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

  it('has its log at once, and applies it again', () => {
    const told = [...dies, truncates('S2', 3), applies('S2', x), applies('S2', y)];
    expect([measured(until, told), measured(again, told)]).toEqual([1, 2]);
  });

  it('gets it entry by entry if the disk was empty', () => {
    const told = [...dies, truncates('S2', 1), appends('S2', x), appends('S2', y)];
    expect(measured(until, told)).toBe(3);
  });

  it('can be another server', () => {
    const told = [...dies, appends('S4', x), applies('S4', x), appends('S4', y)];
    expect([measured(until, told), measured(again, told)]).toEqual([3, 1]);
  });

  it('has nothing to measure where it does not die', () => {
    const told = dies.slice(0, -1);
    expect([measured(until, told), measured(again, told)]).toEqual([null, null]);
  });
});
