/** Example runs, which show the outcome of a claim and have a link. */
import { getDetails } from '../base/result.ts';
import type { ExampleRun } from '../lesson/check-row.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { writeLink } from '../spec/link.ts';
import type { RunSpec } from '../spec/spec.ts';
import { ENGINE_FORMAT } from '../trace/fingerprint.ts';
import { run } from './run.ts';

export function toSeedSpec({ lesson }: Scenario, variant: string, seed: number): RunSpec {
  const { id: scenario, code } = lesson;
  const spec = { scenario, variant, parameters: {}, seed, interventions: [] };
  return { ...spec, ...(code !== undefined && { code }) };
}

export function runExample(scenario: Scenario, spec: RunSpec, claim: string): ExampleRun {
  const { verdicts, fingerprint } = run(scenario, spec);
  const verdict = verdicts.find((one) => one.claim === claim);
  return {
    seed: spec.interventions.length === 0 ? spec.seed : null,
    sentence: verdict?.sentence ?? '',
    ...getDetails(verdict),
    link: writeLink({ spec, view: { claim }, fingerprint, format: ENGINE_FORMAT }),
  };
}
