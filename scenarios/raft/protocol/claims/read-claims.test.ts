/** Stale and valid reads, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import { judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { readOlderThanAcknowledged } from './read-claims.ts';
import { calls, ends } from '../testing/trace-events.ts';

const claim = readOlderThanAcknowledged();
const written = (request, value) => [calls(request, 'write', { value }), ends(request, value)];
const read = (request, value) => [calls(request, 'read'), ends(request, value)];

describe('read-older-than-acknowledged', () => {
  it('is violated by a read of the value before an acknowledged write', () => {
    const verdict = judgeEvents(claim, [
      ...written('A#1', '1'),
      ...written('B#1', '2'),
      ...read('A#2', '1'),
    ]);
    expect(verdict).toMatchObject({ outcome: 'violated', premises: 1, witness: [2, 3, 4, 5] });
    expect(verdict.sentence).toBe('B’s write of 2 was acknowledged. Then A read 1.');
  });

  it('is violated by a read of null after a write', () => {
    const verdict = judgeEvents(claim, [...written('A#1', '1'), ...read('B#1', null)]);
    expect(verdict).toMatchObject({ outcome: 'violated', witness: [0, 1, 2, 3] });
  });

  it('holds for the last write and for one that may have happened later', () => {
    const open = calls('C#1', 'write', { value: '3' });
    for (const value of ['2', '3']) {
      const story = [...written('A#1', '1'), open, ...written('B#1', '2'), ...read('A#2', value)];
      expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it('assumes that an unacknowledged write may be executed at any time', () => {
    const unknown = [calls('A#1', 'write', { value: '1' }), ends('A#1', '?')];
    const story = [...unknown, ...written('B#1', '2'), ...read('C#1', '1')];
    expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('ignores a read that began before the ack or never got a reply', () => {
    const [request, reply] = read('A#1', null);
    const early = judgeEvents(claim, [request, ...written('B#1', '2'), reply]);
    expect(early).toMatchObject({ outcome: 'holds', premises: 0 });
    const open = judgeEvents(claim, [...written('B#1', '2'), request]);
    expect(open).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});
