/**
 * A counterexample's steps under other code, after an edit or in another variant. The run stops
 * after its steps only while they still show a violation. Otherwise it goes on to its end, because
 * a run that stops early would make any change look like a fix.
 */
import { isObservation } from '../../sim-core/lesson/observation.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import { findSteps } from '../../sim-core/spec/steps.ts';
import type { Intervention, RunSpec } from '../../sim-core/spec/spec.ts';

/** Returns the spec to try first. Only a user's protocol changes. */
export function stopAfterSteps(spec: RunSpec): RunSpec {
  if (spec.code === undefined) return spec;
  return changeSteps(spec, ({ goesOn: _goesOn, ...steps }) => steps);
}

/** Returns the spec that continues this run, or null if the run can be shown as it is. */
export function findContinuation({ spec, lesson, verdicts, notApplied }: RunPayload) {
  if (spec.code === undefined || findSteps(spec) === null) return null;
  const isViolated = verdicts.some(({ claim, outcome, code, lasso }) => {
    return lasso || (outcome === 'violated' && !isObservation(lesson, spec.variant, claim, code));
  });
  if (isViolated && notApplied.length === 0) return null;
  return changeSteps(spec, ({ loop: _loop, ...steps }) => ({ ...steps, goesOn: true }));
}

type Steps = Extract<Intervention, { readonly do: 'steps' }>;

function changeSteps(spec: RunSpec, change: (steps: Steps) => Steps): RunSpec {
  const interventions = spec.interventions.map((one) => (one.do === 'steps' ? change(one) : one));
  return { ...spec, interventions };
}
