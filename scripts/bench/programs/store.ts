/**
 * Kernel benchmark on tiny runs: `store/put-versus-update` over many seeds, including start-up
 * cost. An event is an executed entry of the event queue.
 */
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import {
  referenceStepper,
  standardStepper,
  type Stepper,
} from '../../../sim-core/kernel/parts/stepper.ts';
import { runWorld } from '../../../sim-core/kernel/run-world.ts';
import { BOUNDS } from '../../../sim-core/kernel/world/world.ts';
import { getParameters, run } from '../../../sim-core/run/run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { scenario as putVersusUpdate } from '../../../scenarios/store/lessons/put-versus-update/scenario.ts';
import type { Figures } from '../measure/figure.ts';
import { measureSpeeds, type SeedRunner } from '../measure/rounds.ts';

const SPEC: RunSpec = {
  scenario: putVersusUpdate.lesson.id,
  variant: 'both-update',
  parameters: {},
  seed: 1,
  interventions: [],
};

export function benchStore(): Figures {
  return measureSpeeds({
    'kernel.store.standard.eventsPerSecond': plainRunner(standardStepper()),
    'kernel.store.reference.eventsPerSecond': plainRunner(referenceStepper()),
    'kernel.store.recorded.eventsPerSecond': runRecorded,
  });
}

function plainRunner(stepper: Stepper): SeedRunner {
  const { nodes, network, script } = putVersusUpdate.build(
    SPEC.variant,
    getParameters(putVersusUpdate, SPEC),
  );
  const fixed = { nodes, network, script, interventions: [], bounds: BOUNDS };
  return (seed) =>
    runWorld({ ...fixed, choices: keyedRng(seed), stepper, recorder: null }).happened;
}

/** Runs as the page does, with a trace, a fingerprint and claims. */
function runRecorded(seed: number): number {
  return run(putVersusUpdate, { ...SPEC, seed }, { record: true }).happened;
}
