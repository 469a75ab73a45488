/**
 * Differential test of the standard stepper against XState. State values, contexts and effects must
 * be equal over random steps of each state machine. `npm run soak` takes 100 times as many steps.
 */
import { describe, expect, it } from 'vitest';
import { learnMachines } from '../sim-core/testing/learned.ts';
import { walk } from '../sim-core/testing/walk.ts';
import { SCENARIOS } from './all.ts';

/** Steps per state machine. The lessons of a family share most of their state machines. */
const STEPS = 1000;
const SEEDS = [1, 2, 3];

describe.each(SCENARIOS)('$lesson.id', (scenario) => {
  const { id, variants } = scenario.lesson;
  const specs = variants.flatMap(({ id: variant }) =>
    SEEDS.map((seed) => ({ scenario: id, variant, parameters: {}, seed, interventions: [] })),
  );

  it.each(learnMachines(scenario, specs))('$name', ({ walkers }) => {
    // The steps are divided among the variants.
    const steps = Math.ceil(STEPS / walkers.length);
    for (const walker of walkers) {
      const { changes, divergence } = walk(walker, steps, 2012);
      expect(divergence).toBeNull();
      expect(changes).toBeGreaterThan(steps / 50);
    }
  });
});
