/**
 * Works out the answers to a user's question before its run is served. That can take longer than
 * the page waits for a silent sandbox, so each slice ends with a sign of life.
 */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { getParameters } from '../../sim-core/run/run.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { WorkerResponse } from './messages.ts';
import { inSlices } from './slices.ts';

export function* prepareAnswerKey(
  scenarios: readonly Scenario[],
  requested: RunSpec,
  id: number,
): Generator<WorkerResponse> {
  const prepared = prepareRun(scenarios, requested);
  if (!prepared.ok) return;
  const { scenario, spec } = prepared.value;
  const { findKey, variants = [] } = scenario.question ?? {};
  if (!findKey || !variants.includes(spec.variant) || spec.interventions.length > 0) return;
  const signOfLife = { type: 'job', id, isOver: false, milliseconds: 0 } as const;
  yield* inSlices(findKey(spec.variant, getParameters(scenario, spec)), () => signOfLife);
}
