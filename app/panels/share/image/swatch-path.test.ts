/** Swatch paths as polylines. */
import { expect, it } from 'vitest';
import { listEntries } from '../../../timeline/legend.ts';
import { boxPath } from '../../../timeline/plot/legend-entry.ts';
import { parseSwatchPath } from './swatch-path.ts';

it('reads absolute, relative and repeated commands', () => {
  const lines = parseSwatchPath('M1 7h18M18 4l6 3-6 3zm.5-1V9');
  expect(lines.map((line) => line.map(({ x, y }) => `${x},${y}`).join(' '))).toEqual([
    '1,7 19,7',
    '18,4 24,7 18,10 18,4',
    '18.5,3 18.5,9',
  ]);
});

it('rounds a corner outwards', () => {
  const corner = parseSwatchPath(boxPath(0, 0, [20, 10], 4))[0]!.filter((p) => p.x > 16 && p.y < 4);
  expect(corner).not.toEqual([]);
  for (const { x, y } of corner) expect(Math.hypot(x - 16, y - 4)).toBeCloseTo(4);
});

it.each(listEntries())('keeps the swatch of $kind inside its box', ({ swatch }) => {
  const points = swatch.flatMap(({ path }) => parseSwatchPath(path).flat());
  expect(points.filter(({ x, y }) => !(x > -1 && x < 27 && y > -1 && y < 15))).toEqual([]);
});
