import { expect, test } from 'vitest';
import { describeRaisedTimers } from './guided-text.ts';

test('a raised timer has the same name as in the budgets', () => {
  const exhaustive = { timeouts: { 'trip/86400000ms': 1 } };
  expect(describeRaisedTimers({ timeouts: {} }, exhaustive)).toBe(
    'It let trip/1 day fire any number of times.',
  );
});
