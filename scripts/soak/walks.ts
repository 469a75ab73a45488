/** Random walks of every state machine of every scenario, in batches of steps. */
import { assert } from '../../sim-core/base/assert.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { learnedCharts } from '../../sim-core/testing/learned.ts';
import { walk, type Parting } from '../../sim-core/testing/walk.ts';
import { pickWith } from './pick.ts';
import { randomSpec } from './random-spec.ts';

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
  next(): { readonly machine: string; readonly parting: Parting } | null;
}

/** Steps per batch. The reference stepper's results are memoized within a batch. */
const STRETCH = 10_000;

/** Number of random runs per scenario from which the state machines' inputs are learned. */
const RUNS_HEARD = 60;

/** Returns each variant's default spec, followed by random specs. */
export function specsToHear(scenario: Scenario, seed: number): RunSpec[] {
  const { id, variants } = scenario.lesson;
  const plain = variants.map(({ id: variant }) => {
    return { scenario: id, variant, parameters: {}, seed, interventions: [] };
  });
  const odd = Array.from({ length: RUNS_HEARD }, (_, n) =>
    randomSpec(scenario, pickWith(seed, `heard ${n}`)),
  );
  return [...plain, ...odd];
}

/** @param heard the runs of each scenario from which its machines' inputs are learned */
export function startWalks(heard: ReadonlyMap<Scenario, readonly RunSpec[]>, seed: number): Walks {
  const charts = [...heard]
    .flatMap(([scenario, specs]) => learnedCharts(scenario, specs))
    .map((chart) => ({ ...chart, steps: 0, turn: 0 }));
  const behind = () => charts.reduce((least, one) => (one.steps < least.steps ? one : least));
  return {
    machines: charts.length,
    minSteps: () => behind().steps,
    steps: () => charts.reduce((sum, { steps }) => sum + steps, 0),
    next() {
      const chart = behind();
      const walker = chart.walkers[chart.turn++ % chart.walkers.length];
      assert(walker !== undefined, 'a state machine belongs to a variant');
      const { divergence } = walk(walker, STRETCH, seed + chart.steps);
      chart.steps += STRETCH;
      return divergence && { machine: walker.name, parting: divergence };
    },
  };
}
