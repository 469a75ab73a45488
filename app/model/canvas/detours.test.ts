/** Tests of the detours of arrows. */
import { expect, it } from 'vitest';
import { distance, line } from './geometry.ts';
import { avoidEnds } from './detours.ts';

const path = line(0, 0, 200, 200);

it.each([-2, 2])('passes an end that is %i px beside the path on its other side', (offset) => {
  const end = { x: 100 + offset, y: 100 };
  const [start, via, tip] = avoidEnds(path, [end]);
  expect([start, tip]).toEqual(path);
  expect(distance(via, end)).toBeCloseTo(10);
  expect(Math.sign(via.x - via.y)).toBe(-Math.sign(offset));
});

it('stays straight past its own ends and distant ones', () => {
  expect(avoidEnds(path, [...path, { x: 120, y: 100 }])).toBe(path);
});

it('does not go back in time', () => {
  const steep = line(0, 0, 4, 200);
  expect(avoidEnds(steep, [{ x: 2, y: 100 }])).toBe(steep);
});
