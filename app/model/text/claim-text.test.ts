/** Tests of the text for claims and verdicts. */
import { expect, it } from 'vitest';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import {
  labelVerdict,
  formatMarkLabel,
  splitVerdict,
  describeAsSentence,
  describeVerdict,
  describeVerdictFully,
} from './claim-text.ts';
import { describeCorrectStore } from './correct-store.ts';
import type { DisplayVerdict } from './tone.ts';

const createVerdict = (change: Partial<DisplayVerdict>): DisplayVerdict => {
  const sentence = 'A read 1 after 1.5 ms; it was 2. No client was told.';
  const verdict: Verdict = {
    claim: 'some-claim',
    kind: 'never',
    outcome: 'violated',
    sentence,
    witness: [],
    premises: 1,
  };
  return { ...verdict, tone: 'violated', ...change };
};
const held = { outcome: 'holds' };
const unexercised = { outcome: 'holds', premises: 0 };

it.each<[string, Partial<DisplayVerdict>]>([
  ['Observed: some claim', {}],
  ['Observed: a deadlock', { happened: 'a deadlock' }],
  ['The seat was booked twice', { happened: 'The seat was booked twice' }],
  ['Not observed: some claim', held],
  [
    'No seat was taken',
    { ...held, happened: 'A seat was taken', didNotHappen: 'No seat was taken' },
  ],
  ['A seat was taken', { happened: 'A seat was taken', didNotHappen: 'No seat was taken' }],
  ['not exercised in this run: some claim', { ...unexercised, didNotHappen: 'No seat was taken' }],
  ['Not observed: a seat was taken', { ...held, happened: 'A seat was taken' }],
  ['Not observed: WATCH was deaf', { ...held, happened: 'WATCH was deaf' }],
  ['not exercised in this run: some claim', unexercised],
  ['some claim', { ...held, kind: 'always' }],
  ['not exercised in this run: some claim', { ...unexercised, kind: 'always' }],
  ['every call is answered', { ...held, kind: 'always', words: 'every call is answered' }],
  ['A read 1 after 1.5 ms', { kind: 'always', words: 'every call is answered' }],
  ['A read 1 after 1.5 ms', { kind: 'eventually' }],
  ['some claim', { kind: 'always', sentence: '' }],
  ['The run was cut off', { kind: 'always', claim: 'run-is-bounded' }],
  ['some claim?', { outcome: 'unknown', premises: 0 }],
  ['a seat was taken?', { outcome: 'unknown', happened: 'A seat was taken' }],
])('says “%s”', (words, change) => {
  expect(describeVerdict(createVerdict(change))).toBe(words);
});

it('omits “Observed:” from the label of a mark', () => {
  expect(formatMarkLabel(createVerdict({ happened: 'a deadlock' }))).toBe('a deadlock');
});

it('appends the verdict’s sentence without repeating the headline', () => {
  const seat = { happened: 'The seat was booked twice', sentence: 'A and B have it.' };
  expect(describeVerdictFully(createVerdict(seat))).toBe(
    'The seat was booked twice. A and B have it.',
  );
  expect(describeVerdictFully(createVerdict({ kind: 'always' }))).toBe(createVerdict({}).sentence);
  const holding = createVerdict({ ...held, kind: 'always', sentence: '4 calls.' });
  expect(splitVerdict(describeVerdict(holding), holding)).toEqual([
    'Holds: some claim.',
    ' 4 calls.',
  ]);
  expect(describeVerdictFully({ ...holding, kind: 'eventually' })).toBe(
    'Holds: some claim. (4 calls.)',
  );
});

it('labels a never claim positively if it holds', () => {
  const seat = { happened: 'A seat was taken', didNotHappen: 'No seat was taken' };
  const holds = { ...held, tone: 'holds' } as const;
  expect(labelVerdict(createVerdict({ ...seat, ...holds }))).toEqual([
    'holds',
    'no seat was taken',
  ]);
  expect(labelVerdict(createVerdict(seat))).toEqual(['happened', 'a seat was taken']);
  expect(labelVerdict(createVerdict(holds))).toEqual(['not observed', 'some claim']);
});

const linearizable = createVerdict({
  claim: 'store-is-linearizable',
  kind: 'always',
  ...held,
  tone: 'holds',
});

it('calls the store correct if it is linearizable and only never claims fail', () => {
  const twice = createVerdict({ claim: 'booked-twice' });
  expect(describeCorrectStore([twice, linearizable])).toBe('The store did nothing wrong');
  expect(describeCorrectStore([linearizable])).toBe(null);
  expect(describeCorrectStore([twice])).toBe(null);
  expect(describeCorrectStore([twice, { ...linearizable, tone: 'untested' }])).toBe(null);
  expect(describeCorrectStore([twice, createVerdict({ kind: 'always' }), linearizable])).toBe(null);
});

it('ends a sentence with a full stop, unless it is a question', () => {
  const verdict = { claim: 'no-errors', kind: 'always', premises: 1, sentence: '' };
  expect(describeAsSentence({ ...verdict, outcome: 'holds' })).toBe('no errors.');
  expect(describeAsSentence({ ...verdict, outcome: 'unknown' })).toBe('no errors?');
});
