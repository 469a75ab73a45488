import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseEvent, formatEvent } from './parse-event.ts';

test.each([
  ['worker:update:60%', 'worker:update:60%'],
  ['a:x:1 AND b:x:1', ['a:x:1', 'b:x:1', 'AND']],
  ['a:x:1&&b:x:1', ['a:x:1', 'b:x:1', '&&']],
  ['a:x:1 AND b:x:1 OR c:x:1', [['a:x:1', 'b:x:1', 'AND'], 'c:x:1', 'OR']],
  ['a:x:1 AND (b:x:1 OR c:x:1)', ['a:x:1', ['b:x:1', 'c:x:1', 'OR'], 'AND']],
  ['("a:x:1", "b:x:1", "AND")', ['a:x:1', 'b:x:1', 'AND']],
  ['(a:x:1, b:x:1, AND)', ['a:x:1', 'b:x:1', 'AND']],
  ['(a:x:1, b:x:1, ||)', ['a:x:1', 'b:x:1', '||']],
  ['(("a:x:1", "b:x:1", "AND"), "c:x:1", "OR")', [['a:x:1', 'b:x:1', 'AND'], 'c:x:1', 'OR']],
  ['(a:x:1)', 'a:x:1'],
  ['("a:x:1",)', ['a:x:1']],
  ['()', []],
  ['["a:x:1", "AND"]', { list: ['a:x:1', 'AND'] }],
  ['(a:x:1, None, OR)', ['a:x:1', null, 'OR']],
  // Spaces that are not next to an operator are passed on to the table.
  [' worker :update: 2', ' worker :update: 2'],
  ['a:x:1 and b:x:1', ['a:x:1', 'b:x:1', 'and']],
  ['', ''],
])('%s', (text, event) => {
  expect(parseEvent(text)).toEqual({ ok: true, value: event });
});

test.each([
  ['a:x:1 AND', 'Something is missing at the end.'],
  ['a:x:1 AND AND b:x:1', 'Something is missing before AND.'],
  ['(a:x:1', 'A ) is missing.'],
  ['a:x:1) OR b', 'Unexpected text: ).'],
  ['"a:x:1', 'A quotation mark is not closed: "a:x:1'],
])('rejects %s', (text, error) => {
  expect(parseEvent(text)).toEqual({ ok: false, error });
});

const unit = fc.stringMatching(/^[a-z* ]{0,4}:[a-z.* ]{0,4}:[0-9% ]{0,3}$/);
const { event } = fc.letrec((tie) => ({
  event: fc.oneof({ maxDepth: 3 }, unit, tie('group')),
  group: fc
    .tuple(fc.array(tie('event'), { maxLength: 3 }), fc.constantFrom('AND', '||', 'and', 'XOR'))
    .map(([parts, operation]) => [...parts, operation]),
}));

test('parses a formatted event back into the same event', async () => {
  await fc.assert(
    fc.property(event, (one) => {
      expect(parseEvent(formatEvent(one))).toEqual({ ok: true, value: one });
    }),
  );
});

test('returns an event or an error message for any text', async () => {
  await fc.assert(
    fc.property(fc.string({ maxLength: 200, unit: 'grapheme' }), (text) => {
      const read = parseEvent(text);
      expect(read.ok || read.error.length > 10).toBe(true);
    }),
  );
});
