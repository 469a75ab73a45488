import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { utf8Length } from './utf8-length.ts';

const unit = fc.oneof(fc.nat(0xffff), fc.constantFrom(0x7f, 0x80, 0x7ff, 0x800, 0xd800, 0xdc00));
const anyText = fc.string({ unit: unit.map((code) => String.fromCharCode(code)) });

it('matches TextEncoder, including lone surrogates', async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      expect(utf8Length(text)).toBe(new TextEncoder().encode(text).length);
    }),
  );
});
