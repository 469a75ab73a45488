/** Arbitrary valid text parameters, often with characters that are special in links or shells. */
import fc from 'fast-check';
import { LONGEST_TEXT, troubleWith } from '../run/typed-text.ts';

const sign = fc.constantFrom(...' :.-_%&=?#/+,;()"\'$`!\\^~*<>|@t7A'.split(''), 'ß', '中', '🙂');

export const anyText: fc.Arbitrary<string> = fc
  .oneof(
    fc.array(sign, { maxLength: 12 }).map((signs) => signs.join('')),
    fc.string({ unit: 'grapheme', maxLength: 40 }),
    fc.string({ unit: 'binary', maxLength: LONGEST_TEXT }),
    fc.constantFrom('', 'worker:update:60%', '(a:x:2 AND b:y:1) OR *:z:1', '7', 't.7', '%41'),
  )
  .filter((text) => troubleWith(text) === null);
