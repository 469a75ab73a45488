/** The run that a worker sends to the page. In development, its shared data is frozen. */
import type { Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { runForDisplay, type RunPayload } from '../../sim-core/run/display/display-run.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';

export function buildRunPayload(
  scenarios: readonly Scenario[],
  spec: RunSpec,
  asks = false,
  mayGoOn = false,
): Result<RunPayload> {
  return runForDisplay(scenarios, spec, { asks, mayGoOn, isFrozen: import.meta.env.DEV });
}
