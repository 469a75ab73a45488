/** A counterexample with everything that the page needs to display it. */
import { assert } from '../../sim-core/base/assert.ts';
import { generateTest } from '../../sim-core/jobs/generate-test.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { findTiming, replayExample } from '../../sim-core/run/steps/example.ts';
import { findSteps } from '../../sim-core/spec/steps.ts';
import { MAX_STEPS } from '../../sim-core/spec/intervention-schema.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { CounterexampleRun } from './job-messages.ts';
import { buildRunPayload } from './run-payload.ts';

export function buildCounterexample(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
): CounterexampleRun {
  const run = buildRunPayload([scenario], spec);
  assert(run.ok, 'the steps of a counterexample must be runnable');
  const length = findSteps(spec)?.steps.length ?? MAX_STEPS;
  const { trace, steps } = replayExample(scenario, { claim, spec }, length + 1);
  return {
    claim,
    run: run.value,
    steps: steps.slice(0, length),
    until: steps[length]?.event ?? trace.length,
    ...findTiming(scenario, { claim, spec }),
    test: generateTest(scenario, spec, claim),
  };
}
