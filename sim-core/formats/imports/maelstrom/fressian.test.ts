import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../base/json.ts';
import { FressianWriter } from '../../../testing/histories/fressian-writer.ts';
import { readFressian } from './fressian.ts';

/** Integers of every packed length, and strings with lone surrogates. */
const integer = fc
  .tuple(fc.maxSafeInteger(), fc.nat(53))
  .map(([value, shift]) => Number(BigInt(value) >> BigInt(shift)));
const text = fc.oneof(
  fc.string({ maxLength: 60 }),
  fc.array(fc.nat(0xffff), { maxLength: 30 }).map((units) => String.fromCharCode(...units)),
);
const { json } = fc.letrec<{ json: Json }>((tie) => ({
  json: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(null, true, false),
    integer,
    fc.double({ noNaN: true, noDefaultInfinity: true }),
    text,
    fc.array(tie('json'), { maxLength: 9 }),
    fc
      .array(fc.tuple(fc.oneof(fc.constantFrom('type', '__proto__'), text), tie('json')))
      .map((entries) => Object.fromEntries(entries)),
  ),
}));
const values = fc.array(json, { maxLength: 5 });

describe('the Fressian reader', () => {
  it('reads back what was written', async () => {
    await fc.assert(
      fc.property(values, (written) => {
        expect(read(write(written).bytes)).toEqual({ values: written, isCut: false });
      }),
    );
  });

  it('keeps the whole values of every prefix, and says if the last was cut off', async () => {
    await fc.assert(
      fc.property(values, (written) => {
        const { bytes, ends } = write(written);
        for (let length = 0; length <= Math.min(bytes.length, 150); length++) {
          const whole = written.slice(0, ends.filter((end) => end <= length).length);
          const isCut = length > 0 && !ends.includes(length);
          expect(read(bytes.slice(0, length))).toEqual({ values: whole, isCut });
        }
      }),
      { numRuns: 25 },
    );
  });

  it('gives values or an offset for damaged and arbitrary bytes', async () => {
    const damaged = fc.tuple(values, fc.nat(), fc.nat(255)).map(([written, at, byte]) => {
      const { bytes } = write([...written, 0]);
      return bytes.with(at % bytes.length, byte);
    });
    const codes = fc.array(fc.integer({ min: 0xa0, max: 0xff }));
    await fc.assert(
      fc.property(fc.oneof(damaged, codes, fc.array(fc.nat(255))), (bytes) => {
        const result = read(bytes);
        const size =
          typeof result === 'string' ? /^byte (\d+): /.exec(result)?.[1] : result.values.length;
        expect(Number(size)).toBeLessThanOrEqual(bytes.length);
      }),
      { numRuns: 300 },
    );
  });

  it.each<[string, string, Json[]]>([
    ['packed integers', '3f ff 4f00 5100 67ffff 7201 0000', [63, -1, -256, 256, -1, 65_536]],
    ['a long beyond 2^53', 'f8 7fffffffffffffff', ['9223372036854775807']],
    ['floats', 'f9 3fc00000 fb fc fa 7ff0000000000000', [1.5, 0, 1, 'Infinity']],
    ['big integers', 'c6 d2 ff00 c6 d9 09 010000000000000000', [-256, '18446744073709551616']],
    ['a big decimal', 'c7 d1 7b 02', [1.23]],
    ['a symbol and a keyword', 'c9 f7 db61 ca db61 db62', ['a', 'a/b']],
    ['bytes in chunks', 'd8 02 0102 d9 01 03', [[1, 2, 3]]],
    ['a set, an array and an open list', 'c1 e5 01 b0 02 0102 ee 03', [[1], [1, 2], [3]]],
    ['an instant', 'c8 05', [5]],
    ['structs', 'ef db61 02 0102 a0 0304 ef db62 01 05 f0 01 06', [[1, 2], [3, 4], 5, 6]],
    ['a cached value before its cached parts', 'cd e5 cd 07 80 81 cc 01', [[7], [7], 7, 7]],
    ['a cache reset', 'cd 01 fe cd 02 80', [1, 2, 2]],
    ['a footer', 'cd 01 cfcfcfcf 00000002 00000000 cd 02 80', [1, 2, 2]],
  ])('reads %s', (_name, hex, expected) => {
    expect(read(parseHex(hex))).toEqual({ values: expected, isCut: false });
  });

  it.each(['ec', 'e3', 'd9', 'b0', 'ef da'])('does not trust a huge length after %s', (code) => {
    expect(read(parseHex(`${code} 7f ffffffffffff 01`))).toEqual({ values: [], isCut: true });
  });

  const slots = Array.from({ length: 31 }, (_, slot) => (0x80 + slot).toString(16));
  it.each([
    ['01 f2', 'byte 1: 0xf2 does not start a Fressian value'],
    ['cd 80', 'byte 1: cache slot 0 is empty'],
    ['a3', 'byte 0: struct type 3 is not defined'],
    ['ec ff', 'byte 1: a length or an index is negative'],
    ['c0 e5 01', 'a map needs pairs'],
    ['c0 e6 e4 01', 'a map needs pairs'],
    ['e5'.repeat(20_000), 'byte 65: values are nested more than 64 deep'],
    [`cd 01 ${slots.map((slot) => `cd e5e5e5 ${slot}`).join('')}`, 'nested more than 64 deep'],
    [`cd 01 ${slots.map((slot) => `cd e6 ${slot}${slot}`).join('')}`, 'more than 100 times'],
  ])('refuses bad input %#', (hex, error) => {
    expect(read(parseHex(hex))).toContain(error);
  });
});

function write(written: readonly Json[]): { bytes: number[]; ends: number[] } {
  const writer = new FressianWriter();
  const ends = written.map((value) => writer.write(value).bytes.length);
  return { bytes: writer.bytes, ends };
}

function read(bytes: readonly number[]): { values: Json[]; isCut: boolean } | string {
  const found: Json[] = [];
  // The bytes are a view into a larger buffer, as they are in Node.
  const result = readFressian(Uint8Array.from([0, ...bytes]).subarray(1), (value) => {
    found.push(value);
    return null;
  });
  return result.ok ? { values: found, ...result.value } : result.error;
}

function parseHex(hex: string): number[] {
  return (hex.match(/\w\w/g) ?? []).map((pair) => Number.parseInt(pair, 16));
}
