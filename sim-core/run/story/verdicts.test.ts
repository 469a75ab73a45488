import { expect, it } from 'vitest';
import { describeTurn, omitValues, stateVerdict } from './verdicts.ts';

const trace = { data: { guide: { happened: { stale: 'A client read a stale value' } } } };

function state(sentence, outcome = 'violated', contrast = '') {
  const verdict = { claim: 'stale', kind: 'never', tone: outcome, outcome, sentence };
  return stateVerdict(trace, verdict, contrast);
}

it('joins a headline, a checker’s sentences and a contrast into one sentence', () => {
  expect(state('C wrote 2. Then B read 1.', 'violated', 'without your edit, it does not')).toBe(
    'A client read a stale value: C wrote 2; then B read 1; without your edit, it does not.',
  );
});

it('keeps the full stops of a quotation', () => {
  expect(state('B read “They hide. They flee.”.')).toBe(
    'A client read a stale value: B read “They hide. They flee.”.',
  );
});

it('leaves out the advice about an undecided claim', () => {
  expect(state('The run ended too soon. The claim holds if it continues.', 'unknown')).toBe(
    'The claim “stale” is undecided: the run ended too soon.',
  );
});

it('leaves out a long list of values, but not an author’s sentence that looks like one', () => {
  const sentence = `“c” is false: ${'a.n = 1, '.repeat(30)}and more.`;
  expect(omitValues({ sentence, headline: '“c” is false' }).sentence).toBe(
    'The claim “c” is false.',
  );
  expect(omitValues({ sentence }).sentence).toBe(sentence);
});

it('names a violated claim once, even if its name is a word of the sentence', () => {
  const sentence = 'The order is wrong.';
  const now = { claim: 'order', kind: 'always', outcome: 'violated', tone: 'violated', sentence };
  const turn = describeTurn(trace, now, { outcome: 'holds', premises: 1 }, 'your edit');
  expect(stateVerdict(trace, now, turn)).toBe(
    'The claim “order” is violated: the order is wrong; without your edit, the claim holds.',
  );
});
