import { expect, it } from 'vitest';
import { findSymmetricGroups } from './symmetry.ts';

const nodes = ['A', 'B', 'C'].map((name) => ({
  name,
  parts: [{ name: 'voter', timers: { retry: {} } }],
}));
const model = { nodes, symmetric: [['A', 'B', 'C']] };

it.each([
  [{ timeouts: { '*': 1 } }, [['A', 'B', 'C']]],
  [{ timeouts: { '*': 1, 'A/voter/retry': 2 } }, [['B', 'C']]],
  [{ timeouts: {}, crashes: 1, mortal: ['B'] }, [['A', 'C']]],
])('only nodes with equal budgets are symmetric: %j', (budgets, groups) => {
  expect(findSymmetricGroups(model, { crashes: 0, ...budgets })).toEqual(groups);
});
