/** Line breaks and plain words in a lesson's captions. */
import { expect, test } from 'vitest';
import { breakLines, toPlainWords } from './lines.ts';

test.each([
  ['B reads the key, and gets the old value.', ''],
  ['B reads the key and gets the old value,', 'because version 1 is still in flight to rank2.'],
  ['The client’s “host: n3, port: 7002” to S1 is lost', 'because their connection is broken.'],
])('“%s” ends its line', (text, reason) => {
  expect(breakLines(`${text} ${reason}`.trim())).toEqual({ text, reason });
});

test('a text without spaces is cut', () => {
  expect(breakLines('x'.repeat(200)).text).toHaveLength(76);
});

test.each([
  ['A’s get fails: alias_not_found (no such key).', 'A’s get fails: no such key.'],
  ['X gets the error EISDIR.', 'X gets the error “the key is a directory”.'],
  ['A got the reply to B’s request B#1.', 'A got the reply to B’s request 1.'],
])('“%s” loses its code', (raw, plain) => expect(toPlainWords(raw)).toBe(plain));
