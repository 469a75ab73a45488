/** Dragging the visible range on the scrubber. */
import { expect, it } from 'vitest';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { dragRange, toPercent, type Grip } from './track.ts';

const scale = getTimeScale(sampleRun().trace, 'warped');
const middle = dragRange(dragRange(null, 'from', 40, scale), 'until', -40, scale);

it('zooms by either end, which stops before the other', () => {
  expect(drag('from', -10)).toEqual([30, 60]);
  expect(drag('until', 10)).toEqual([40, 70]);
  const [from, until] = drag('from', 50);
  expect(from).toBeGreaterThan(40);
  expect(from).toBeLessThan(60);
  expect(until).toBe(60);
});

it('pans without changing the zoom, as far as the ends of the run', () => {
  expect(drag('both', 15)).toEqual([55, 75]);
  expect(drag('both', 90)).toEqual([80, 100]);
});

it('stores no view when the range covers the whole run', () => {
  expect(dragRange(dragRange(middle, 'from', -90, scale), 'until', 90, scale)).toBeNull();
});

function drag(grip: Grip, by: number): number[] {
  const { from, until } = dragRange(middle, grip, by, scale)!;
  return [from, until].map((at) => Math.round(toPercent(at, scale)));
}
