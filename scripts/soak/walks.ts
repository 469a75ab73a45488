/** Random walks of every state machine of every scenario, in batches of steps. */
import { assert } from '../../sim-core/base/assert.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { learnMachines } from '../../sim-core/testing/learned.ts';
import { walk, type Divergence } from '../../sim-core/testing/walk.ts';
import { createPicker } from '../../scenarios/testing/random/pick.ts';
import { randomSpec } from '../../scenarios/testing/random/random-spec.ts';

export interface Walks {
  /** Number of state machines. */
  readonly machines: number;
  /** Returns the lowest step count of any state machine. */
  minSteps(): number;
  /** Returns the total step count. */
  steps(): number;
  /**
   * Advances the state machine with the fewest steps by one batch. Returns a divergence, or null.
   */
  next(): { readonly machine: string; readonly parting: Divergence } | null;
}

/** Steps per batch. The reference stepper's results are memoized within a batch. */
const BATCH_STEPS = 10_000;

/** Number of random runs per scenario from which the state machines' inputs are learned. */
const TRAINING_RUNS = 60;

/** Returns each variant's default spec, followed by random specs. */
export function listTrainingSpecs(scenario: Scenario, seed: number): RunSpec[] {
  const { id, variants } = scenario.lesson;
  const defaultSpecs = variants.map(({ id: variant }) => {
    return { scenario: id, variant, parameters: {}, seed, interventions: [] };
  });
  const random = Array.from({ length: TRAINING_RUNS }, (_, n) =>
    randomSpec(scenario, createPicker(seed, `heard ${n}`)),
  );
  return [...defaultSpecs, ...random];
}

/** @param training the runs of each scenario from which its machines' inputs are learned */
export function startWalks(
  training: ReadonlyMap<Scenario, readonly RunSpec[]>,
  seed: number,
  stepsEach: number,
): Walks {
  const batchSteps = Math.min(BATCH_STEPS, stepsEach);
  const machines = [...training]
    .flatMap(([scenario, specs]) => learnMachines(scenario, specs))
    .map((machine) => ({ ...machine, steps: 0, turn: 0 }));
  const findLagging = () =>
    machines.reduce((least, one) => (one.steps < least.steps ? one : least));
  return {
    machines: machines.length,
    minSteps: () => findLagging().steps,
    steps: () => machines.reduce((sum, { steps }) => sum + steps, 0),
    next() {
      const machine = findLagging();
      const walker = machine.walkers[machine.turn++ % machine.walkers.length];
      assert(walker !== undefined, 'a state machine belongs to a variant');
      const { divergence } = walk(walker, batchSteps, seed + machine.steps);
      machine.steps += batchSteps;
      return divergence && { machine: walker.name, parting: divergence };
    },
  };
}
