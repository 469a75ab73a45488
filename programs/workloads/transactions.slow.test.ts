/** Programs that a weak isolation level does not reject, or that Maelstrom accepts. */
import { expect, it } from 'vitest';
import { testNode } from '../testing/test-node.ts';

const WEAK = { workload: 'txn-rw-register', consistencyModels: 'read-uncommitted', timeLimit: 5 };

it.each([
  [
    'registers.mjs forget',
    { nodeCount: 2, testCount: 2 },
    'unknown',
    'another transaction’s write',
  ],
  ['registers.mjs', { nodeCount: 2, testCount: 2 }, 'unknown', 'another node’s write'],
  // Some of these runs are too short to test anything.
  ['registers.mjs', { nodeCount: 1, testCount: 20, timeLimit: 0.5 }, 'holds', 'satisfies'],
])('%s with %j: %s', async (program, options, outcome, part) => {
  const report = await testNode(program, { ...WEAK, ...options });
  expect(report).toMatchObject({ outcome, sentence: expect.stringContaining(part), warnings: [] });
});

it('rejects dirty writes at the weakest level', async () => {
  const options = { ...WEAK, nodeCount: 1, concurrency: 10, rate: 100, timeLimit: 0.3 };
  expect(await testNode('registers.mjs interleave', options)).toMatchObject({
    outcome: 'violated',
    type: 'internal',
    sentence: expect.stringContaining('Maelstrom and Elle miss this'),
  });
});
