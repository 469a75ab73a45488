import { expect, it } from 'vitest';
import { NO_FAULTS } from '../../../../sim-core/lesson/budgets.ts';
import type { ModelSummary } from '../../../../sim-core/reports/search.ts';
import { createSwarmRequest } from './swarm-requests.ts';

const SPEC = { scenario: 'raft/election', variant: '', parameters: {}, seed: 1, interventions: [] };

const MODEL: ModelSummary = {
  variant: 'fixed',
  isMinimalModel: true,
  nodes: ['S1', 'S2'],
  budgets: { ...NO_FAULTS, timeouts: { 'S1/raft/wait': 1, 'S2/raft/wait': 1, '*': 0 } },
  disabled: [],
  whenIdle: [],
  hasSymmetry: false,
  hasScript: false,
  observations: [],
  doubts: {},
  leftOut: {},
  claims: [{ name: 'safe', kind: 'always' }],
};

it.each([
  [{ 'timeouts.S1/raft/wait': 3 }, { timeouts: { 'S1/raft/wait': 3 } }],
  [{ 'timeouts.S1/raft/wait': Infinity }, { timeouts: { 'S1/raft/wait': 99 } }],
  [{ timeouts: 0 }, { timeouts: { '*': 0 } }],
  [{ crashes: 0 }, { crashes: 0, timeouts: {} }],
])('passes only the limits that the link sets: %o', (values, budgets) => {
  const { options } = createSwarmRequest(SPEC, MODEL, values, 'safe');
  expect(options.budgets).toEqual(budgets);
});
