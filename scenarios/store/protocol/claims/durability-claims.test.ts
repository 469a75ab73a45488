/** Tests the durability claims on handwritten histories. */
import { describe, expect, it } from 'vitest';
import {
  event,
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import {
  acknowledgedWriteLost,
  answeredInTheEnd,
  refusedWriteNeverAppears,
} from './durability-claims.ts';
import { calls, commits, ends, reads } from '../testing/history-builders.ts';

const crashes = event('crash', { node: 'server' });

const putsCar = [
  calls('A#1', 'put', 'car', { content: 'roadster' }),
  commits('A#1', 'car=roadster', 1),
  ends('A#1'), // 2
];

describe('an acknowledged write', () => {
  const lost = acknowledgedWriteLost();

  it('is lost when a later call finds an older version', () => {
    const story = [...putsCar, crashes, calls('B#1', 'get', 'car'), reads('B#1', 'car', 0)];
    expect(judgeEvents(lost, story)).toEqual({
      outcome: 'violated',
      sentence: "A's put of car was acknowledged, but a later call found server without it.",
      witness: [2, 3, 5],
      premises: 1,
    });
  });

  it('is lost when a later write builds on an older version', () => {
    const again = [calls('B#1', 'put', 'car'), commits('B#1', 'car=sedan', 1)];
    expect(judgeEvents(lost, [...putsCar, crashes, ...again]).witness).toEqual([2, 3, 5]);
    const next = [calls('B#1', 'update', 'car'), commits('B#1', 'car=sedan', 2)];
    expect(judgeEvents(lost, [...putsCar, crashes, ...next]).outcome).toBe('holds');
  });

  it('may be missed by a call that began before the acknowledgement', () => {
    const [request, writes, reply] = putsCar;
    const story = [calls('B#1', 'get', 'car'), request, writes, reply, reads('B#1', 'car', 0)];
    expect(judgeEvents(lost, story as EventBuilder[]).outcome).toBe('holds');
  });

  it('does not include a write whose client got no reply', () => {
    const [request, writes] = putsCar;
    const unknown = [request, writes, ends('A#1', '?'), crashes] as EventBuilder[];
    const story = [...unknown, calls('A#2', 'get', 'car'), reads('A#2', 'car', 0)];
    expect(judgeEvents(lost, story)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('is compared by version, whatever the order of the replies', () => {
    const both = [
      calls('A#1', 'update', 'car'),
      calls('B#1', 'update', 'car'),
      commits('A#1', 'car=a', 1),
      commits('B#1', 'car=b', 2),
      ends('B#1'),
      ends('A#1'),
    ];
    const reading = [calls('A#2', 'get', 'car'), reads('A#2', 'car', 1)];
    expect(judgeEvents(lost, [...both, ...reading])).toMatchObject({
      outcome: 'violated',
      premises: 2,
    });
  });
});

describe('a rejected write', () => {
  const never = refusedWriteNeverAppears();
  const rejected = [
    calls('A#1', 'put', 'car', { content: 'roadster' }),
    ends('A#1', '!no_memory'), // 1
  ];
  const read = [calls('B#1', 'get', 'car'), ends('B#1', 'roadster')];

  it('satisfies the claim if it is not found', () => {
    const story = [...rejected, calls('B#1', 'get', 'car'), ends('B#1', '!alias_not_found')];
    expect(judgeEvents(never, story)).toMatchObject({ outcome: 'holds', premises: 1 });
    expect(judgeEvents(never, story).vacuity).toBeUndefined();
    expect(judgeEvents(never, rejected).vacuity).toContain('No call has read');
  });

  it('violates the claim if a client reads it', () => {
    expect(judgeEvents(never, [...rejected, ...read])).toMatchObject({
      outcome: 'violated',
      sentence: 'A got no_memory for its put of car, but B read the value.',
      witness: [1, 3],
    });
  });

  it('may have the same value as another client’s possible write', () => {
    const other = calls('C#1', 'put', 'car', { content: 'roadster' });
    expect(judgeEvents(never, [...rejected, other, ends('C#1'), ...read]).outcome).toBe('holds');
    expect(judgeEvents(never, [...rejected, other, ends('C#1', '?'), ...read]).outcome).toBe(
      'holds',
    );
    const rejectedToo = [other, ends('C#1', '!alias_already_exists')];
    expect(judgeEvents(never, [...rejected, ...rejectedToo, ...read]).outcome).toBe('violated');
  });
});

it('counts “not found” as a reply', () => {
  const claim = answeredInTheEnd(['A']);
  const request = calls('A#1', 'get', 'car');
  expect(judgeEvents(claim, [request, ends('A#1', '!alias_not_found')]).outcome).toBe('holds');
  expect(judgeEvents(claim, [request, ends('A#1', '?')]).outcome).toBe('violated');
  expect(judgeEvents(claim, putsCar).sentence).toBe('A never got a reply to a read.');
});
