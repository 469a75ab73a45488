import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cacheCanonical, canonical, type Json } from './json.ts';

describe('the canonical text of a value', () => {
  it('parses back to the value', async () => {
    await fc.assert(
      fc.property(json, (value) => {
        expect(JSON.parse(canonical(value))).toEqual(value);
      }),
    );
  });

  it('does not depend on field order', async () => {
    await fc.assert(
      fc.property(json, (value) => {
        expect(canonical(reverseFields(value))).toBe(canonical(value));
      }),
    );
  });

  it('is the same for a list that caches its text, as are the items', async () => {
    await fc.assert(
      fc.property(fc.array(json), (list) => {
        const cached = cacheCanonical(list);
        expect(canonical({ cached })).toBe(canonical({ cached: list }));
        expect(cached).toEqual(list);
      }),
    );
  });

  it('is equal exactly when the values are equal', async () => {
    await fc.assert(
      fc.property(json, json, (a, b) => {
        const same = canonical(a) === canonical(b);
        expect(same).toBe(isDeepStrictEqual(a, b));
      }),
    );
  });

  it.each<[Parameters<typeof canonical>[0], string]>([
    [{ b: 1, a: [true, null] }, '{"a":[true,null],"b":1}'],
    [{ 10: 'ten', 9: 'nine', é: 2, z: 1 }, '{"10":"ten","9":"nine","z":1,"é":2}'],
    [{ left: undefined, kept: [undefined] }, '{"kept":[null]}'],
    [-0, '0'],
    [1e21, '1e+21'],
    ['a "quoted"\n\ud800', '"a \\"quoted\\"\\n\\ud800"'],
    [[], '[]'],
    [{}, '{}'],
    [[[''], ''], '[[""],""]'],
  ])('of %j is %s', (value, text) => {
    expect(canonical(value)).toBe(text);
  });

  it.each([NaN, Infinity, -Infinity])('throws for %d', (value) => {
    expect(() => canonical({ deep: [value] })).toThrow('finite numbers only');
  });
});

/** The round trip turns -0 into 0, because JSON text does not distinguish them. */
const json = fc
  .jsonValue({ maxDepth: 4, noUnicodeString: false })
  .map((value) => JSON.parse(JSON.stringify(value)) as Json);

function reverseFields(value: Json): Json {
  if (Array.isArray(value)) return value.map(reverseFields);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([key, field]) => [key, reverseFields(field)] as const);
  return Object.fromEntries(fields.toReversed());
}

it('quotes every string as JSON does', () => {
  const units = [0, 0x1f, 0x20, 0x22, 0x5c, 0x7f, 0xe9, 0x2028, 0xd7ff, 0xd83d, 0xde00, 0xffff];
  const texts = units.flatMap((a) => units.map((b) => `x${String.fromCharCode(a, b)}`));
  expect(texts.map(canonical)).toEqual(texts.map((text) => JSON.stringify(text)));
});
