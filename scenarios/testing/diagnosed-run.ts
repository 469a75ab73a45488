/** A run with its diagnoses, for tests. */
import type { Intervention } from '../../sim-core/kernel/schedule/interventions.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { diagnose } from '../../sim-core/run/assumptions/diagnose.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { runCluster } from '../../sim-core/run/run.ts';
import type { PartialSpec } from '../../sim-core/spec/spec.ts';
import { SCENARIOS } from '../all.ts';
import { SCENARIOS as LIVE } from '../live-scenarios.ts';
import { unwrap } from '../shared/live/testing/play.ts';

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

/** @param name a lesson, a variant and perhaps a seed: "raft/handing-over transfer 7" */
export function runEdits(name: string, ...interventions: readonly Intervention[]) {
  const [scenario = '', variant = '', seed] = name.split(' ');
  const spec = { scenario, variant, interventions, ...(seed && { seed: Number(seed) }) };
  return runDiagnosed([...SCENARIOS, ...LIVE], spec);
}

/** Returns the sentences of the edited run's verdicts and diagnoses, one on each line. */
export function explainEdits(name: string, ...interventions: readonly Intervention[]): string {
  const { verdicts, diagnoses } = runEdits(name, ...interventions);
  return [...Object.values(verdicts), ...diagnoses].map(({ sentence }) => sentence).join('\n');
}
