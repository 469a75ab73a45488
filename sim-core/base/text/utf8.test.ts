import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeUtf8, encodeUtf8 } from './utf8.ts';

describe('UTF-8', () => {
  it('matches TextEncoder, including lone surrogates', async () => {
    await fc.assert(
      fc.property(anyText, (text) => {
        expect(encodeUtf8(text)).toEqual(new TextEncoder().encode(text));
      }),
    );
  });

  it('round-trips, with a lone surrogate as U+FFFD', async () => {
    await fc.assert(
      fc.property(anyText, (text) => {
        expect(decodeUtf8(encodeUtf8(text))).toBe(text.replace(/\p{Cs}/gu, '\ufffd'));
      }),
    );
  });

  it.each(['\0', '\x7f', '\x80', '\u07ff', '\u0800', '\ud7ff', '\ue000', '\uffff', '\u{10000}'])(
    'handles the length boundary %j',
    (text) => {
      expect(encodeUtf8(text)).toEqual(new TextEncoder().encode(text));
      expect(decodeUtf8(encodeUtf8(text))).toBe(text);
    },
  );

  it('decodes a byte range', () => {
    const bytes = encodeUtf8('a€😀z');
    expect(decodeUtf8(bytes, 1, 8)).toBe('€😀');
    expect(decodeUtf8(bytes, 1, 7)).toBe('€\ufffd\ufffd\ufffd');
  });
});

/**
 * TextDecoder emits one U+FFFD per invalid sequence, and this decoder emits one per byte. Valid
 * sequences decode identically.
 */
describe('decoding arbitrary bytes', () => {
  it('matches TextDecoder except for the number of U+FFFD', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 24 }), (bytes) => {
        expect(collapseReplacements(decodeUtf8(bytes))).toBe(
          collapseReplacements(platform.decode(bytes)),
        );
      }),
      { numRuns: 2000 },
    );
  });

  it('also matches it for nearly valid sequences', async () => {
    const nearly = fc.array(fc.constantFrom(...NEAR_EDGES), { maxLength: 8 });
    await fc.assert(
      fc.property(nearly, (bytes) => {
        const text = decodeUtf8(Uint8Array.from(bytes));
        expect(collapseReplacements(text)).toBe(
          collapseReplacements(platform.decode(Uint8Array.from(bytes))),
        );
        expect(text).not.toMatch(/\p{Cs}/u);
      }),
      { numRuns: 3000 },
    );
  });
});

const platform = new TextDecoder('utf-8', { ignoreBOM: true });
const anyText = fc.string({ unit: fc.nat(0xffff).map((code) => String.fromCharCode(code)) });
const NEAR_EDGES = [
  0x00, 0x7f, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc0, 0xc1, 0xc2, 0xdf, 0xe0, 0xed, 0xef, 0xf0,
  0xf4, 0xf5, 0xff,
];

function collapseReplacements(text: string): string {
  return text.replace(/\ufffd+/g, '\ufffd');
}
