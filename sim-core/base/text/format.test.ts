import { expect, it } from 'vitest';
import { mergeVerbs } from './format.ts';

it('omits a verb only directly after the same verb', () => {
  expect(mergeVerbs(['holds 1', 'holds 2', 'is empty', 'holds 3'])).toEqual([
    'holds 1',
    '2',
    'is empty',
    'holds 3',
  ]);
});
