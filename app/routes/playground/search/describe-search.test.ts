/** The summary of a search claims no more than its rows. */
import { expect, test } from 'vitest';
import type { CheckRow } from '../../../../sim-core/lesson/check-row.ts';
import { describeSearch } from './describe-search.ts';

const proof = { outcome: 'holds', isComplete: true };

function describeRow(change: object) {
  // The summary reads only these fields.
  const row = { claim: 'one-leader', runs: 200, violated: 0, search: proof, ...change } as CheckRow;
  return describeSearch([row]);
}

test.each([{ violated: 1 }, { search: { outcome: 'violated' } }])('%j is a violation', (change) => {
  const example = { sentence: 'Two lead.', link: '#/run' };
  const sentence = 'The search found a violation in this code. Two lead.';
  expect(describeRow({ ...change, example })).toEqual({ sentence, link: '#/run' });
  expect(describeRow({ ...change, example, observation: true }).link).toBeUndefined();
});

test.each([
  { search: undefined },
  { search: { ...proof, isComplete: false } },
  { search: { ...proof, outcome: 'not judged' } },
  { unchecked: 'not exercised' },
])('%j is no proof', (change) => {
  expect(describeRow(change).sentence).toContain('could not decide “one leader”');
  expect(describeRow({}).sentence).toContain('nor did model checking');
});
