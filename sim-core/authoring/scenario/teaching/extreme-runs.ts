/**
 * Runs in which most random draws take their lowest or highest value. They keep the declared times
 * and faults, but a rare delay, loss or crash is common in them. No seed gives such a run, so its
 * example is a list of steps.
 */
import type { Choices } from '../../../base/random/choices.ts';
import type { Computation } from '../../../base/computation.ts';
import { keyedRng } from '../../../base/random/rng.ts';
import { standardStepper } from '../../../kernel/parts/stepper.ts';
import type { Possibility } from '../../../lesson/question.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import { extractSteps } from '../../../run/steps/extract-steps.ts';
import { runCluster } from '../../../run/run.ts';
import { withSteps } from '../../../spec/steps.ts';
import type { RunSpec } from '../../../spec/spec.ts';
import { openTrace } from '../../../trace/trace.ts';
import type { Build } from '../../program/program.ts';
import { BARE_SPEC, createOutcomeCluster, hasOutcome, playRun, priceRun } from './sample.ts';

const MAX_RUNS = 200;
const MAX_EVENTS = 8000;

/** The link of a longer run would be unwieldy. */
const MAX_STEPS = 500;

/** Returns an example for each wanted outcome that it finds. */
export function* findExtremeRuns(
  build: Build,
  wanted: readonly number[],
): Computation<ReadonlyMap<number, Possibility>, never> {
  const found = new Map<number, Possibility>();
  const cluster = createOutcomeCluster(build);
  const stepper = standardStepper();
  let events = 0;
  for (let seed = 1; seed <= MAX_RUNS && events < MAX_EVENTS; seed++) {
    const open = wanted.filter((outcome) => !found.has(outcome));
    if (open.length === 0) break;
    const spec = { ...BARE_SPEC, seed };
    const run = playRun(build, cluster, spec, { stepper, rng: createExtremeRng(seed) });
    events += priceRun(build, run);
    const example = open.some((outcome) => hasOutcome(run, outcome)) && toStepSpec(cluster, spec);
    if (example) {
      const repeated = playRun(build, cluster, example);
      events += 2 * priceRun(build, repeated);
      for (const outcome of open.filter((one) => hasOutcome(run, one) && hasOutcome(repeated, one)))
        found.set(outcome, { isPossible: true, seed, interventions: example.interventions });
    }
    yield { text: () => 'Working out the answers: unlikely runs' };
  }
  return found;
}

/** The runs differ in their shares of lowest draws, which are also the losses and the crashes. */
function createExtremeRng(seed: number): Choices {
  const rng = keyedRng(seed);
  const lowest = 1 + (seed % 4);
  return {
    u32(domain, key, counter) {
      const draw = rng.u32(domain, key, counter);
      return draw % 8 < lowest ? 0 : draw % 8 < 6 ? 0xffff_ffff : draw;
    },
  };
}

function toStepSpec(cluster: Cluster, spec: RunSpec): RunSpec | null {
  const options = { record: true, skipFingerprint: true, rng: createExtremeRng(spec.seed) };
  const data = runCluster({ ...cluster, claims: [] }, spec, options).trace;
  if (!data) return null;
  const trace = openTrace(data);
  const steps = extractSteps(trace).map(({ step, event }) => ({ ...step, at: trace.at(event) }));
  return steps.length > MAX_STEPS ? null : withSteps(spec, steps, { goesOn: true });
}
