import { expect, it } from 'vitest';
import { joinLabels } from './label-groups.ts';

it.each([
  [['request 2', 'request 3'], 'request 2, then 3'],
  [['task 1', 'task 2', 'task 3', 'task 4'], 'task 1, …, then 4'],
  [['put x=1', 'put x=2'], 'put x=1, then x=2'],
  [['task 1', 'stop 2'], 'task 1, then stop 2'],
  [['not leader', 'not found'], 'not leader, then not found'],
  [['ack', 'ack'], 'ack ×2'],
])('joins the labels %j', (labels, joined) => {
  expect(joinLabels(labels)).toBe(joined);
});
