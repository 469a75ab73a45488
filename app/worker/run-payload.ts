/** The run that a worker sends to the page. In development, its shared data is frozen. */
import { err, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { runForDisplay, type RunPayload } from '../../sim-core/run/display-run.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';

export function buildRunPayload(
  scenarios: readonly Scenario[],
  spec: RunSpec,
  asks = false,
  mayGoOn = false,
): Result<RunPayload> {
  const run = runForDisplay(scenarios, spec, { asks, mayGoOn, isFrozen: import.meta.env.DEV });
  return run.ok && asks && lacksOwnQuestion(run.value) ? err(NO_QUESTION) : run;
}

const NO_QUESTION =
  'Its question cannot be asked. The first run must reach the question’s stop and end with one ' +
  'of its outcomes, and no outcome’s condition may fail in any run.';

/** True if a user's lesson would open on the answer in place of its question. */
function lacksOwnQuestion({ lesson, spec, question }: RunPayload): boolean {
  const isPlain = spec.interventions.length === 0 && spec.ends === undefined;
  const isFirst = spec.variant === lesson.variants[0]?.id && spec.seed === lesson.seed;
  const isDefault = isPlain && isFirst && Object.keys(spec.parameters).length === 0;
  return lesson.hasQuestion === true && isDefault && question === null;
}
