/** Arbitrary valid text parameters, often with characters that are special in links or shells. */
import * as fc from 'fast-check';
import { MAX_TEXT_LENGTH, validateText } from '../spec/typed-text.ts';

const character = fc.constantFrom(
  ...' :.-_%&=?#/+,;()"\'$`!\\^~*<>|@t7A'.split(''),
  'ß',
  '中',
  '🙂',
);

export const anyText: fc.Arbitrary<string> = fc
  .oneof(
    fc.array(character, { maxLength: 12 }).map((characters) => characters.join('')),
    fc.string({ unit: 'grapheme', maxLength: 40 }),
    fc.string({ unit: 'binary', maxLength: MAX_TEXT_LENGTH }),
    fc.constantFrom('', 'worker:update:60%', '(a:x:2 AND b:y:1) OR *:z:1', '7', 't.7', '%41'),
  )
  .filter((text) => validateText(text) === null);
