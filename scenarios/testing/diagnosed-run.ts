/** A run with its diagnoses, for tests. */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { diagnose } from '../../sim-core/run/assumptions/diagnose.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { runCluster } from '../../sim-core/run/run.ts';
import type { PartialSpec } from '../../sim-core/spec/spec.ts';
import { unwrap } from '../live/testing/play.ts';

export function runDiagnosed(
  scenarios: readonly Scenario[],
  spec: Omit<PartialSpec, 'parameters'>,
) {
  const prepared = unwrap(prepareRun(scenarios, { parameters: {}, ...spec }));
  const result = runCluster(prepared.cluster, prepared.spec);
  const { verdicts } = result;
  return {
    verdicts: Object.fromEntries(verdicts.map((verdict) => [verdict.claim, verdict])),
    violated: verdicts.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim),
    diagnoses: diagnose(prepared, result),
  };
}
