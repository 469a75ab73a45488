import { expect, it } from 'vitest';
import { scenario as recovery } from '../../scenarios/raft/lessons/recovery/scenario.ts';
import { scenario as truncation } from '../../scenarios/raft/lessons/truncation/scenario.ts';
import { listGuaranteedVariants, runWithFaults } from './fault-runs.ts';

const { lesson } = truncation;
const [always, onConflict] = lesson.variants;
const FIVE = onConflict.expect;

/** Runs a variant of the truncation lesson with random faults, if it has guarantees. */
function runVariant(variant) {
  const scenario = { ...truncation, lesson: { ...lesson, variants: [variant] } };
  return listGuaranteedVariants(scenario).map((variant) =>
    runWithFaults(scenario, variant, { count: 60, seed: 1 }),
  );
}

it('a correct variant keeps its guarantees in all requested runs', () => {
  const [result] = runVariant(onConflict);
  expect(result).toMatchObject({ runs: 60, broken: null });
  expect(result.tested).toBeGreaterThan(20);
  expect(result.tested).toBeLessThan(60);
});

it('a violated guarantee is reported with the faults that caused it', () => {
  const [{ broken }] = runVariant({ ...always, expect: FIVE });
  expect(broken.spec.interventions.length).toBeGreaterThan(0);
  expect(broken.verdicts.map(({ claim }) => claim)).toContain('leader-completeness');
});

it('a variant without guarantees is skipped', () => {
  expect(runVariant({ ...always, expect: {} })).toEqual([]);
});

it('a variant whose own script empties a disk is skipped', () => {
  const result = listGuaranteedVariants(recovery).map(({ id }) => id);
  expect(result).toEqual(['its-log', 'snapshot-and-log', 'as-a-new-member']);
});
