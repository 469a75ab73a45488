import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_SEED, keyedRng, philoxBlock } from './rng.ts';

describe('Philox4x32-10', () => {
  // Test vectors from Random123's `kat_vectors`.
  it.each([
    [
      '00000000 00000000 00000000 00000000',
      '00000000 00000000',
      '6627e8d5 e169c58d bc57ac4c 9b00dbd8',
    ],
    [
      'ffffffff ffffffff ffffffff ffffffff',
      'ffffffff ffffffff',
      '408f276d 41c83b0e a20bc7c6 6d5451fd',
    ],
    [
      '243f6a88 85a308d3 13198a2e 03707344',
      'a4093822 299f31d0',
      'd16cfe09 94fdcceb 5001e420 24126ea1',
    ],
  ])('maps counter %s and key %s to %s', (counter, key, block) => {
    const [a = 0, b = 0, c = 0, d = 0] = parseWords(counter);
    const [k0 = 0, k1 = 0] = parseWords(key);
    expect(philoxBlock([a, b, c, d], [k0, k1])).toEqual(parseWords(block));
  });
});

describe('the keyed RNG', () => {
  it('returns the same values regardless of the order of the draws', async () => {
    await fc.assert(
      fc.property(seed, fc.array(drawArgs, { maxLength: 20 }), (seed, draws) => {
        const rng = keyedRng(seed);
        const inOrder = draws.map((args) => rng.u32(...args));
        const backwards = draws.toReversed().map((args) => keyedRng(seed).u32(...args));
        expect(inOrder).toEqual(backwards.toReversed());
      }),
    );
  });

  it('returns unsigned 32-bit integers', async () => {
    await fc.assert(
      fc.property(seed, drawArgs, (seed, args) => {
        const draw = keyedRng(seed).u32(...args);
        expect(draw).toBe(draw >>> 0);
      }),
    );
  });

  it('depends on the seed, domain, key and counter', () => {
    const draw = keyedRng(7).u32('latency', 'A>B:put', 3);
    expect(keyedRng(8).u32('latency', 'A>B:put', 3)).not.toBe(draw);
    expect(keyedRng(7).u32('loss', 'A>B:put', 3)).not.toBe(draw);
    expect(keyedRng(7).u32('latency', 'A>B:get', 3)).not.toBe(draw);
    expect(keyedRng(7).u32('latency', 'A>B:put', 4)).not.toBe(draw);
  });

  it('is stable, so old fingerprints stay valid', () => {
    const rng = keyedRng(2012);
    const draws = [0, 1, 2].map((n) => rng.u32('latency', 'A>server:put', n).toString(16));
    expect(draws).toMatchInlineSnapshot(`
      [
        "12a128d8",
        "afb66766",
        "edb458bd",
      ]
    `);
    expect(keyedRng(MAX_SEED).u32('timer', 'B/program:think', 0)).toMatchInlineSnapshot(
      `1047127246`,
    );
  });

  it('has no biased bit', () => {
    const rng = keyedRng(1);
    const draws = Array.from({ length: 4096 }, (_, n) => rng.u32('loss', 'A>B:ping', n));
    for (let bit = 0; bit < 32; bit++) {
      const ones = draws.filter((draw) => (draw >>> bit) & 1).length;
      expect(Math.abs(ones - 2048)).toBeLessThan(4 * 32); // four standard deviations
    }
  });
});

const seed = fc.integer({ min: 0, max: MAX_SEED });
const drawArgs = fc.tuple(
  fc.constantFrom('latency', 'loss', 'timer'),
  fc.string({ maxLength: 12 }),
  fc.nat(),
);

function parseWords(hex: string): number[] {
  return hex.split(' ').map((word) => Number.parseInt(word, 16));
}
