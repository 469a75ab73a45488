/** Tests the stale-read claim and measures on handwritten histories. */
import { describe, expect, it } from 'vitest';
import { at } from '../../../../sim-core/base/time.ts';
import {
  judgeEvents,
  measureEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { actedOnAnOldPrice, ageAtUse, priceReads } from './delay-claims.ts';
import { calls, commits, reads } from '../testing/history-builders.ts';

const sees = reads('A#1', 'offer', 1);
const another = commits('B#1', 'offer=502', 2);

describe('a client that buys', () => {
  it('acts on a stale price if the price changed after its read', () => {
    const story = [sees, another, commits('A#2', 'offer=sold at 501', 3)];
    expect(judgeEvents(actedOnAnOldPrice(), story)).toEqual({
      outcome: 'violated',
      sentence: 'The price changed to 502 after A read it, and before it bought.',
      witness: [0, 1, 2],
      premises: 2,
    });
  });

  it('is not stale if it bought before the change, or if the store compared', () => {
    const last = [sees, commits('A#2', 'offer=sold at 501', 2), commits('B#1', 'offer=502', 3)];
    expect(judgeEvents(actedOnAnOldPrice(), last).outcome).toBe('holds');
    const rejected = [sees, another, reads('A#2', 'offer', 2), commits('A#3', 'offer=sold', 3)];
    expect(judgeEvents(actedOnAnOldPrice(), rejected).outcome).toBe('holds');
  });

  it('is not stale if the price has returned to the same value', () => {
    const first = commits('B#1', 'offer=502', 2);
    const again = commits('B#3', 'offer=502', 4);
    const between = [reads('A#1', 'offer', 2), commits('B#2', 'offer=503', 3)];
    const story = [first, ...between, again, commits('A#2', 'offer=sold at 502', 5)];
    expect(judgeEvents(actedOnAnOldPrice(), story).outcome).toBe('holds');
  });
});

describe('the age of a price', () => {
  it('is the time at the server since the price was read', () => {
    expect(measureAge([sees, another, commits('A#2', 'offer=sold at 501', 3)])).toBe(2000);
    const again = [sees, another, reads('A#2', 'offer', 2), commits('A#3', 'offer=sold', 3)];
    expect(measureAge(again)).toBe(1000);
  });

  it('uses the buyer’s own read, and is null if it bought nothing', () => {
    const others = [sees, reads('B#1', 'offer', 1), commits('A#2', 'offer=sold at 501', 2)];
    expect(measureAge(others)).toBe(2000);
    expect(measureAge([sees, another])).toBeNull();
  });
});

it('counts every read when it begins', () => {
  const story = [calls('A#1', 'get', 'offer'), calls('B#1', 'update', 'offer'), sees];
  expect(measureEvents(priceReads(), story)).toBe(1);
});

/** Events are a millisecond apart. */
function measureAge(story: readonly EventBuilder[]): number | null {
  const later = story.map((step): EventBuilder => {
    return (index) => ({ ...step(index), at: at(index * 1000) });
  });
  return measureEvents(ageAtUse('A'), later);
}
