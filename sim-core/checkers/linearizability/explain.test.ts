/** Descriptions of operations. An operation without a response has no result to mention. */
import { expect, it } from 'vitest';
import { describeOperation, describePast } from './explain.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { MODELS } from '../models/all.ts';

const entry = MODELS.find(({ name }) => name === 'entry-store')!;
const createOperation = (change: Partial<HistoryOperation>): HistoryOperation => {
  const response = { outcome: 'ok', value: null, error: '', request: 'A:1' } as const;
  const when = { begun: 1, ended: 2, point: 2 } as const;
  return {
    node: 'A',
    key: 'car',
    name: 'get',
    args: { alias: 'car' },
    ...response,
    ...when,
    ...change,
  } as HistoryOperation;
};
const missing = { outcome: 'fail', error: 'alias_not_found' } as const;
const swap = { content: 'from D, from B', comparand: 'from D' };

it.each<[string, string, Partial<HistoryOperation>]>([
  ['A got roadster', 'get of roadster', { value: 'roadster' }],
  ["A's get found nothing (alias_not_found)", 'get (alias_not_found: no such key)', missing],
  ["A's get failed (timeout)", 'get (timeout)', { outcome: 'fail', error: 'timeout' }],
  [
    'A called get_remove (outcome unknown)',
    'get_remove (outcome unknown)',
    { name: 'get_remove', outcome: 'info' },
  ],
  [
    'A swapped "from D" → "from D, from B"',
    'compare_and_swap("from D" → "from D, from B")',
    { name: 'compare_and_swap', args: swap, value: 'from D' },
  ],
  [
    "A's get_stream found nothing (out_of_bounds)",
    'get_stream (out_of_bounds)',
    { name: 'get_stream', args: { offset: 9 }, outcome: 'fail', error: 'out_of_bounds' },
  ],
])('describes an operation as “%s” and as “%s”', (past, noun, change) => {
  expect(describePast(entry, createOperation(change))).toBe(past);
  expect(describeOperation(entry, createOperation(change))).toBe(noun);
});
