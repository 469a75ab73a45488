/** Sampled outcomes: each question has the right form, and the stored samples are current. */
import { expect, it } from 'vitest';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { listAskedSpecs, listSampleSeeds, sampleQuestion } from '../stored/outcomes.ts';
import { findQuestion } from '../../../sim-core/explore/seeds/outcome-rates.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { FEW_SEEDS, PREDICTION_SEEDS, type LessonRuns } from './lesson-runs.ts';

const MAX_WHY_NOT_LENGTH = 110;

export function checkOutcomes(scenario: Scenario, runs: LessonRuns): void {
  const sampled = scenario.question?.sampled;
  const getRunner = ({ variant, parameters }: RunSpec) => runs.getRunner(variant, parameters);
  const isFull = isDeep(scenario.lesson.id);

  if (sampled && isFull) {
    it('outcomes: equal the stored ones (`npm run update`)', () => {
      const { outcomes, mistakes } = sampleQuestion(scenario, undefined, getRunner);
      expect(mistakes).toEqual([]);
      expect(sampled).toEqual(outcomes);
    });
  } else if (sampled) {
    it('outcomes: the first seeds give the stored examples (`npm run update`)', () => {
      const { outcomes, mistakes } = sampleQuestion(scenario, FEW_SEEDS, getRunner);
      expect(mistakes).toEqual([]);
      expect(Object.keys(sampled)).toEqual(Object.keys(outcomes));
      const tried = listSampleSeeds(scenario, FEW_SEEDS);
      for (const [variant, stored] of Object.entries(sampled)) {
        const early = stored?.seeds.map((seed) =>
          seed !== null && tried.includes(seed) ? seed : null,
        );
        expect(outcomes[variant]?.seeds, variant).toEqual(early);
      }
    });
  } else {
    it('outcomes: the seed cannot change the answer to a prediction', () => {
      const size = isFull ? PREDICTION_SEEDS.others : FEW_SEEDS;
      const { counts } = sampleQuestion(scenario, size, getRunner);
      const uncertain = Object.entries(counts).filter(([, all]) => all.filter(Boolean).length > 1);
      expect(uncertain).toEqual([]);
    });
  }

  it('outcomes: shows each possible outcome in a run, and explains each impossible one', () => {
    const claims = scenario.lesson.claims.filter(({ kind }) => kind !== 'eventually');
    for (const spec of listAskedSpecs(scenario)) {
      const { order, choices, possibilities } = findQuestion(scenario, spec)!;
      expect(new Set(order).size).toBe(order.length);
      expect(order.length).toBeGreaterThan(possibilities ? 2 : 1);
      expect(order.length).toBeLessThan(6);
      possibilities?.forEach((possibility, choice) => {
        const { text, whyNot, violates } = choices[choice]!;
        const name = `${spec.variant}: ${text}`;
        if (violates) expect(claims.map((claim) => claim.name)).toContain(violates);
        if (possibility.isPossible) {
          expect(order, name).toContain(choice);
          const example = findQuestion(scenario, { ...spec, seed: possibility.seed });
          expect(example?.answer.right, name).toBe(choice);
        } else if (order.includes(choice)) {
          expect(whyNot, name).toMatch(/\.$/);
          expect(whyNot!.length, whyNot).toBeLessThanOrEqual(MAX_WHY_NOT_LENGTH);
        }
      });
    }
  });
}
