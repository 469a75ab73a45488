import { expect, test } from 'vitest';
import { DOCUMENTED, DEFAULT_RULES } from './register-table.ts';
import { dryRun } from './dry-run.ts';

const PEERS = { worker: ['worker_1', 'worker_2', 'worker_3', 'worker_4', 'worker_5'] };
const MESSAGES = ['worker_1', 'worker_1', 'worker_1', 'worker_2', 'worker_4', 'worker_5'].map(
  (source) => ({ source, tag: 'update' }),
);

function tryCondition(text, rules = DEFAULT_RULES) {
  return dryRun(text, MESSAGES, PEERS, rules);
}

test('60% of five is three messages, even if all are from one worker', () => {
  const { value } = tryCondition('worker:update:60%');
  expect(value.warning).toBe('');
  expect(value.batches.map(({ at }) => at)).toEqual([2, 5]);
  expect(value.batches[0].messages.map(({ source }) => source)).toEqual(Array(3).fill('worker_1'));
});

test.each([
  ['worker:update:2/3', '“2/3” is neither a whole number nor a percentage. MARO rejects it: '],
  ['worker:update', '“worker:update” does not have three parts, as in source:tag:amount. MARO '],
  ['()', '“()” is empty: it must end with an operator. MARO fails with IndexError.'],
  [
    'a:b:1 and c:d:1',
    '“and” is not an operator: a tuple must end with AND, &&, OR or ||. MARO rejects it: ',
  ],
  ['(a:b:1', 'A ) is missing. Python would raise SyntaxError.'],
])('rejects %s and names the offending part', (text, message) => {
  expect(tryCondition(text).error).toContain(message);
});

test.each([
  ['workers:update:2', '“workers” is not a type of peer; the only type is worker. MARO accepts it'],
  ['worker :update:2', '“worker ” is not a type of peer; the only type is worker. Spaces matter.'],
  ['worker_1:update:2', 'fails on the first message: KeyError.'],
  ['worker:update:10%', '“worker:update:10%” requires 0 messages: it is always ready, and never'],
  ['worker:Update:2', 'No message here has the tag “Update”, only “update”'],
  ['worker: update:2', 'No message here has the tag “ update”, only “update”'],
])('accepts %s and explains why it does not work', (text, message) => {
  expect(tryCondition(text).value).toMatchObject({ batches: [] });
  expect(tryCondition(text).value.warning).toContain(message);
});

test('the documented rules allow a condition to name single workers', () => {
  const both = 'worker_1:update:1 AND worker_2:update:1';
  expect(tryCondition(both, DOCUMENTED).value.batches.map(({ at }) => at)).toEqual([3]);
});
