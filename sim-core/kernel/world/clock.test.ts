import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { at, later } from '../../base/time.ts';
import {
  withDrift,
  monotonic,
  newClock,
  stepClock,
  timeWhenClockReads,
  wallClock,
} from './clock.ts';

describe('a node’s clock', () => {
  it.each([
    { ppm: 0, after: 1_000_000, says: 1_000_000 },
    { ppm: 100, after: 1_000_000, says: 1_000_100 },
    { ppm: 100, after: 9_999, says: 9_999 },
    { ppm: 100, after: 10_000, says: 10_001 },
    { ppm: -100, after: 1_000_000, says: 999_900 },
    { ppm: -100, after: 1, says: 0 },
    { ppm: 500_000, after: 3, says: 4 },
    { ppm: -500_000, after: 3, says: 1 },
    { ppm: 1_000_000, after: 7, says: 14 },
  ])('that drifts $ppm ppm reads $says after $after µs', ({ ppm, after, says }) => {
    expect(monotonic(withDrift(newClock(), ppm, at(0)), at(after))).toBe(says);
  });

  it.each([
    { ppm: 0, says: 10_000, when: 10_000 },
    { ppm: -500_000, says: 10_000, when: 20_000 },
    { ppm: 1_000_000, says: 10_000, when: 5_000 },
    { ppm: 1_000_000, says: 9_999, when: 5_000 },
    { ppm: 100, says: 1_000_100, when: 1_000_000 },
    { ppm: -999_999, says: 1, when: 1_000_000 },
    { ppm: 500_000, says: 36_000_000_000, when: 24_000_000_000 },
  ])('that drifts $ppm ppm first reads $says at $when µs', ({ ppm, says, when }) => {
    expect(timeWhenClockReads(withDrift(newClock(), ppm, at(0)), says)).toBe(when);
  });

  it('keeps its reading when the drift changes', () => {
    const slow = withDrift(newClock(), -500_000, at(2_000));
    const fast = withDrift(slow, 500_000, at(4_000));
    expect([2_000, 4_000].map((now) => monotonic(slow, at(now)))).toEqual([2_000, 3_000]);
    expect([4_000, 6_000].map((now) => monotonic(fast, at(now)))).toEqual([3_000, 6_000]);
    expect(monotonic(withDrift(fast, 0, at(6_000)), at(7_000))).toBe(7_000);
  });

  it('steps the wall clock but not the monotonic clock', () => {
    const clock = stepClock(stepClock(newClock(), 5_000), -8_000);
    expect(wallClock(clock, at(1_000))).toBe(-2_000);
    expect(monotonic(clock, at(1_000))).toBe(1_000);
    expect(timeWhenClockReads(clock, 4_000)).toBe(4_000);
  });

  it('never runs backwards, and agrees with timeWhenClockReads', async () => {
    await fc.assert(
      fc.property(
        ppms,
        fc.nat(10_000_000),
        ppms,
        fc.nat(10_000_000),
        (firstPpm, since, secondPpm, by) => {
          const clock = withDrift(withDrift(newClock(), firstPpm, at(0)), secondPpm, at(since));
          const now = later(at(since), by);
          const reading = monotonic(clock, now);
          expect(monotonic(clock, later(now, 1))).toBeGreaterThanOrEqual(reading);
          const first = timeWhenClockReads(clock, reading);
          expect(first).toBeLessThanOrEqual(now);
          expect(monotonic(clock, first)).toBe(reading);
          if (first > since) expect(monotonic(clock, at(first - 1))).toBeLessThan(reading);
        },
      ),
    );
  });

  it.each([-1_000_000, -2_000_000, 0.5])('cannot drift %d ppm', (ppm) => {
    expect(() => withDrift(newClock(), ppm, at(0))).toThrow('must still run forwards');
  });
});

const ppms = fc.integer({ min: -500_000, max: 500_000 });
