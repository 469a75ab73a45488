import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { getTimeScale, createScaleWithBreaks } from './time-scale.ts';
import { buildTrace, type EventSpec } from '../../timeline/testing/build-trace.ts';

it('has no breaks when events occur throughout', () => {
  expect(getTimeScale(at(0, 5, 9, 20, 31, 40)).breaks).toEqual([]);
});

it('shortens an idle period that would dwarf everything else', () => {
  const timeScale = getTimeScale(at(0, 5, 9, 20, 60_020, 60_024, 60_031));
  expect(timeScale.breaks).toEqual([{ from: 20_000, until: 60_020_000 }]);
  expect(timeScale.toAxis(timeScale.ends)).toBeLessThan(40_000);
});

it('shortens several long idle periods', () => {
  const { breaks } = getTimeScale(
    at(0, 5, 9, 12, 20, 60_020, 60_024, 60_031, 60_033, 120_033, 120_040),
  );
  expect(breaks).toHaveLength(2);
});

it('has no breaks when all gaps are long', () => {
  expect(getTimeScale(at(0, 1000, 2000, 3000)).breaks).toEqual([]);
  expect(getTimeScale(at(0)).breaks).toEqual([]);
});

it('is monotonic and invertible', async () => {
  const timeScale = createScaleWithBreaks(1_000_000, [
    { from: 100, until: 400_000 },
    { from: 500_000, until: 900_000 },
  ]);
  await fc.assert(
    fc.property(fc.integer({ min: -9000, max: 1_009_000 }), fc.nat(1000), (moment, by) => {
      expect(timeScale.at(timeScale.toAxis(moment))).toBeCloseTo(moment, 3);
      expect(timeScale.toAxis(moment + by + 1)).toBeGreaterThan(timeScale.toAxis(moment));
    }),
  );
});

it('stays linear before a run that starts with an idle period', () => {
  const timeScale = createScaleWithBreaks(60_100, [{ from: 0, until: 60_000 }]);
  expect(timeScale.toAxis(-100)).toBeCloseTo(-100);
  expect(timeScale.toAxis(60_100) - timeScale.toAxis(60_000)).toBeCloseTo(100);
});

it('finds the first event at a position, to the microsecond', async () => {
  const times = fc.uniqueArray(fc.nat(900_000), { minLength: 1 });
  await fc.assert(
    fc.property(times, (eventTimes) => {
      const sorted = Uint32Array.from(eventTimes).sort();
      const timeScale = createScaleWithBreaks(
        1_000_000,
        [{ from: 100_003, until: 400_001 }],
        sorted,
      );
      sorted.forEach((_, event) =>
        expect(timeScale.firstEvent(timeScale.position(event))).toBe(event),
      );
    }),
  );
});

it('is the identity when there are no breaks', () => {
  const timeScale = createScaleWithBreaks(500, []);
  for (const moment of [-10, 0, 250, 500, 510]) expect(timeScale.toAxis(moment)).toBe(moment);
});

function at(...times: readonly number[]) {
  return buildTrace(
    ['A'],
    times.map((ms): EventSpec => ({ ms, kind: 'note', node: 'A' })),
  );
}
