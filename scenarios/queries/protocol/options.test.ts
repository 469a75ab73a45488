/** Tests that invalid FlowMachine options throw a readable error instead of hanging. */
import { expect, it } from 'vitest';
import { flowMachine, query } from './index.ts';
import { findCycle } from './nodes/queries.ts';

const SOON = { low: 1, high: 2 };
const BASE_OPTIONS = { redis: 'Redis', database: 'FlowDB', queries: {}, users: {} };

it.each([
  [{ queries: { Q: query(SOON, 'Q') } }, 'queries have no dependency cycle, but Q needs Q'],
  [
    { queries: { A: query(SOON, 'B'), B: query(SOON, 'C'), C: query(SOON, 'B') } },
    'queries have no dependency cycle, but B needs C, and C needs B',
  ],
  [{ threads: 0 }, 'A has at least one thread and one connection'],
  [{ connections: 0 }, 'A has at least one thread and one connection'],
  [{ lease: 0 }, 'the lease of A is positive'],
])('%o: %s', (options, message) => {
  expect(() => flowMachine('A', { ...BASE_OPTIONS, ...options })).toThrow(
    `Broken invariant: ${message}`,
  );
});

it('does not treat a diamond dependency as a cycle', () => {
  const queries = { A: query(SOON, 'B', 'C'), B: query(SOON, 'D'), C: query(SOON, 'D') };
  expect(findCycle({ ...queries, D: query(SOON) })).toBe(null);
});
