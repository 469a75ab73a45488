import { expect, it } from 'vitest';
import { wordEvent } from '../../model/text/sentences.ts';
import { keepDifferingFields } from './differing-fields.ts';

const EVENT = { node: 'A', peer: 'S', part: '', type: 'put', why: 'ok', copy: 0 };

function describeBriefly(kind, own, other, change = {}) {
  const event = { ...EVENT, kind, data: own };
  return wordEvent({ data: {} }, keepDifferingFields(event, { ...event, data: other, ...change }));
}

const OWN = { alias: 'car', content: 'red, fast' };
const OTHER = { alias: 'car', content: 'red, slow' };

it.each([
  ['send', OWN, OTHER, 'A sent put (content red, fast) to S'],
  ['begin', { args: OWN }, { args: OTHER }, 'A calls put (content red, fast)'],
  ['end', { value: { n: 1, sum: 2 } }, { value: { n: 1, sum: 3 } }, 'A’s put returned sum 2'],
  ['end', { value: 1 }, { value: 2 }, 'A’s put returned 1'],
])('keeps the whole of each field in which a %s differs', (kind, own, other, sentence) => {
  expect(describeBriefly(kind, own, other)).toBe(sentence);
});

it('shows how the results of two different calls differ', () => {
  const [own, other] = [2, 3].map((sum) => ({ value: { n: 1, sum } }));
  expect(describeBriefly('end', own, other, { type: 'update' })).toBe('A’s put returned sum 2');
});

it('does not turn a refusal into a success', () => {
  const describeResult = (value) => describeBriefly('end', { value }, {}, { why: 'info' });
  expect(describeResult({ granted: false, holder: null })).toBe('A’s put returned granted false');
  expect(describeResult({ granted: false, holder: 'B' })).toBe('A’s put returned a result');
});

it('keeps no field if the events differ elsewhere', () => {
  expect(describeBriefly('send', OWN, OTHER, { peer: 'T' })).toBe('A sent put to S');
});
