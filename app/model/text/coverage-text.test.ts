import { expect, it } from 'vitest';
import type { ClaimKind } from '../../../sim-core/checkers/claims/claim.ts';
import { NO_FAULTS } from '../../../sim-core/lesson/budgets.ts';
import type { Coverage } from '../../../sim-core/lesson/coverage.ts';
import { describeCheckedClaim } from './coverage-text.ts';

const budgets = NO_FAULTS;
const exhaustive: Coverage = { on: 'all states', states: 75_574, budgets };
const bounded: Coverage = { on: 'depth', depth: 12, states: 900, budgets };
const sampled: Coverage = { on: 'seeds', seeds: 200, why: '' };

it.each<[string, Coverage, ClaimKind]>([
  ['never happens (model-checked, 75,574 states)', exhaustive, 'never'],
  ['always holds (model-checked, 75,574 states)', exhaustive, 'always'],
  ['not found up to depth 12', bounded, 'never'],
  ['no violation found up to depth 12', bounded, 'always'],
  ['never happened (sampled, 200 seeds)', sampled, 'never'],
  ['always held (sampled, 200 seeds)', sampled, 'eventually'],
  ['never happened (sampled, 1 seed)', { ...sampled, seeds: 1 }, 'never'],
])('says “%s”', (text, coverage, kind) => {
  expect(describeCheckedClaim(coverage, kind)).toBe(text);
});

it('states an exemption in place of “always”', () => {
  expect(describeCheckedClaim(exhaustive, 'eventually', 'crashed clients are exempt')).toBe(
    'holds, but crashed clients are exempt (model-checked, 75,574 states)',
  );
});
