import { expect, test } from 'vitest';
import { countRequired } from './required-count.ts';
import { parseCondition } from './condition.ts';

const PEERS = { worker: ['worker_1', 'worker_2', 'worker_3', 'worker_4'], master: ['master_1'] };

test.each([
  ['worker:update:60%', 3],
  ['worker:update:10', 10],
  ['*:update:100%', 5],
  [['worker:update:2', 'master:stop:1', 'AND'], 3],
  [['worker:update:100%', 'master:stop:1', 'OR'], 1],
  [['worker:update:-1', 'AND'], 0],
  [['OR'], 0],
])('%s requires %s', (event, required) => {
  expect(countRequired(parseCondition(event).value, PEERS)).toBe(required);
});
