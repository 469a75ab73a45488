import { expect, test } from 'vitest';
import { judgeHistory } from './judging.ts';

test('the result says when nothing was checked', () => {
  expect(judgeHistory({ model: 'register', events: [] }, {})).toMatchObject({
    verdict: 'linearizable',
    exercised: false,
    warnings: ['Nothing was checked: the history has no operations.'],
  });
});

test('the result has the warning about a misspelt error', () => {
  const events = [
    { process: 0, type: 'invoke', operation: 'enqueue', key: 1, args: { value: 1 } },
    { process: 0, type: 'ok', error: null, time: 1_714_644_000_123_456_789n },
    { process: 0, type: 'invoke', operation: 'dequeue', key: 1 },
    { process: 0, type: 'fail', error: 'emty' },
  ] as const;
  expect(judgeHistory({ model: 'queue', events }, {}).warnings[0]).toContain('mean “empty”?');
});
