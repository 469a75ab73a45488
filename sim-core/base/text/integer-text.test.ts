import { expect, it } from 'vitest';
import { createIntegerFormatter } from './integer-text.ts';

it('formats every number as a template literal does', () => {
  const format = createIntegerFormatter('{"é":', '}');
  const powers = Array.from({ length: 16 }, (_, digits) => Number(`1e${digits}`));
  const numbers = [...powers.flatMap((n) => [n - 1, n, n + 1]), 204_863, -0, -7, 0.5, Infinity];
  expect(numbers.map(format)).toEqual(numbers.map((number) => `{"é":${number}}`));
});
