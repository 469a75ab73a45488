/**
 * Differential test of the standard stepper against XState. State values, contexts and effects must
 * be equal over random steps of each state machine. `npm run soak` takes 100 times as many steps.
 */
import { expect, it } from 'vitest';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { learnMachines } from '../../../sim-core/testing/learned.ts';
import { walk } from '../../../sim-core/testing/walk.ts';
import { createSpec } from './lesson-runs.ts';

/** Steps per state machine. The lessons of a family share most of their state machines. */
const STEPS = 1000;
const SEEDS = [1, 2, 3];

export function checkSteppers(scenario: Scenario): void {
  it('steppers: agree on random walks of every state machine', () => {
    const specs = scenario.lesson.variants.flatMap(({ id }) =>
      SEEDS.map((seed) => createSpec(scenario, id, seed)),
    );
    const machines = learnMachines(scenario, specs);
    expect(machines.length).toBeGreaterThan(0);
    for (const { walkers } of machines) {
      // The steps are divided among the variants.
      const steps = Math.ceil(STEPS / walkers.length);
      for (const walker of walkers) {
        const { changes, divergence } = walk(walker, steps, 2012);
        expect(divergence, walker.name).toBeNull();
        expect(changes, walker.name).toBeGreaterThan(steps / 50);
      }
    }
  });
}
