/** Tests the ordering claims on handwritten histories. */
import { describe, expect, it } from 'vitest';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { everybodyReads, overtaken, programOrder } from './order-claims.ts';
import { calls, commits, ends, reads } from '../testing/history-builders.ts';

const first = calls('A#1', 'update', 'stock3', { content: '501' });
const second = calls('A#2', 'update', 'stock3', { content: '502' });
const makesFirst = (version: number) => commits('A#1', 'stock3=501', version);
const makesSecond = (version: number) => commits('A#2', 'stock3=502', version);

/** Both calls are in flight together, and the second arrives first. */
const reordered = [
  first,
  second, // 0, 1
  makesSecond(1),
  makesFirst(2), // 2, 3
  ends('A#2'),
  ends('A#1'), // 4, 5
];

const readsBack = (value: string) => [calls('A#3', 'get', 'stock3'), ends('A#3', value)];

describe('program order', () => {
  it('is violated when a call is executed before an earlier one', () => {
    expect(judgeEvents(programOrder(), reordered)).toEqual({
      outcome: 'violated',
      sentence: "A's update to 502 was executed before its earlier update to 501.",
      witness: [0, 1, 2, 3],
      premises: 2,
    });
  });

  it('holds for overlapping calls that are executed in order', () => {
    const kept = [first, second, makesFirst(1), makesSecond(2), ends('A#2'), ends('A#1')];
    expect(judgeEvents(programOrder(), kept)).toMatchObject({ outcome: 'holds', premises: 2 });
  });

  it('ignores the order between clients, and calls that were never executed', () => {
    const other = calls('B#1', 'update', 'stock3', { content: '601' });
    const before = commits('B#1', 'stock3=601', 1);
    expect(judgeEvents(programOrder(), [first, other, before, makesFirst(2)]).outcome).toBe(
      'holds',
    );
    const lost = [first, second, makesSecond(1), ends('A#2'), ends('A#1', '?')];
    expect(judgeEvents(programOrder(), lost)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('includes reads', () => {
    const get = [calls('A#2', 'get', 'stock3'), reads('A#2', 'stock3', 0)];
    expect(judgeEvents(programOrder(), [first, ...get, makesFirst(1)]).sentence).toBe(
      "A's get was executed before its earlier update to 501.",
    );
  });
});

describe('a client’s write is overtaken', () => {
  it('when the client reads one of its earlier writes', () => {
    expect(judgeEvents(overtaken(), [...reordered, ...readsBack('501')])).toEqual({
      outcome: 'violated',
      sentence: 'A wrote 501 and then 502, got ok for both, and read 501.',
      witness: [0, 1, 7],
      premises: 1,
    });
  });

  it.each<[string, readonly EventBuilder[], number]>([
    ['when it reads its last write', [...reordered, ...readsBack('502')], 1],
    ['when it reads what another client wrote', [...reordered, ...readsBack('601')], 1],
    [
      'when its last write has not been acknowledged',
      [first, makesFirst(1), ends('A#1'), second, ...readsBack('501')],
      1,
    ],
    ['when it has written nothing', readsBack('501'), 0],
  ])('but not %s', (_, story, premises) => {
    expect(judgeEvents(overtaken(), story)).toMatchObject({ outcome: 'holds', premises });
  });
});

it('counts a client’s read only after all its writes', () => {
  const claim = everybodyReads({ A: 2 });
  expect(judgeEvents(claim, [...reordered, ...readsBack('501')]).outcome).toBe('holds');
  expect(judgeEvents(claim, [first, ends('A#1'), ...readsBack('501')]).sentence).toBe(
    'A did not get ok for every planned write and then for a read.',
  );
});
