import { expect, it } from 'vitest';
import { scenario as recovery } from '../../scenarios/raft/recovery/scenario.ts';
import { scenario as truncation } from '../../scenarios/raft/truncation/scenario.ts';
import { promising, strike } from './struck.ts';

const { lesson } = truncation;
const [always, onConflict] = lesson.variants;
const FIVE = onConflict.expect;

/** The first variant, if it says of itself that it keeps these promises. */
function struckWith(variant) {
  const scenario = { ...truncation, lesson: { ...lesson, variants: [variant] } };
  return promising(scenario).map((variant) => strike(scenario, variant, { count: 60, seed: 1 }));
}

it('a promise that no fault may break is kept, in every run that was asked for', () => {
  const [struck] = struckWith(onConflict);
  expect(struck).toMatchObject({ runs: 60, broken: null });
  expect(struck.tested).toBeGreaterThan(20);
  expect(struck.tested).toBeLessThan(60);
});

it('a variant that breaks it is found out, and how', () => {
  const [{ broken }] = struckWith({ ...always, expect: FIVE });
  expect(broken.spec.interventions.length).toBeGreaterThan(0);
  expect(broken.verdicts.map(({ claim }) => claim)).toContain('leader-completeness');
});

it('a variant that promises nothing is not struck', () => {
  expect(struckWith({ ...always, expect: {} })).toEqual([]);
});

it('nor is one whose own script empties a disk', () => {
  const struck = promising(recovery).map(({ id }) => id);
  expect(struck).toEqual(['its-log', 'snapshot-and-log', 'as-a-new-member']);
});
