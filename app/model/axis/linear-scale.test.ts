/** Linear scales agree with D3's to the last bit, so a link's window does not move. */
import { scaleLinear } from 'd3-scale';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createLinearScale } from './linear-scale.ts';

/** Small values give repeated points. */
const coordinate = fc.oneof(fc.nat(3), fc.integer({ min: -1e9, max: 1e9 })).map((n) => n / 7);

test('a scale and its inverse give the same numbers as D3', async () => {
  const points = fc.array(fc.tuple(coordinate, coordinate), { minLength: 2, maxLength: 6 });
  await fc.assert(
    fc.property(points, coordinate, (pairs, value) => {
      const domain = pairs.map(([x]) => x).toSorted((a, b) => a - b);
      const range = pairs.map(([, y]) => y).toSorted((a, b) => a - b);
      const scale = createLinearScale(domain, range);
      const reference = scaleLinear(domain, range);
      expect(scale(value)).toBe(reference(value));
      expect(scale.invert(value)).toBe(reference.invert(value));
    }),
  );
});
