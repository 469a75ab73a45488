/** The runs that all engines must agree on: every variant, over a few seeds. */
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';

export const SEEDS = 20;

/** One variant's runs: seeds 1 to `SEEDS`, with default parameters. */
export interface VariantRuns {
  readonly scenario: string;
  readonly variant: string;
  readonly specs: readonly RunSpec[];
}

/** A run's spec, fingerprint and event count. */
export interface RunFingerprint {
  readonly spec: RunSpec;
  readonly fingerprint: string;
  readonly events: number;
}

export function listVariantRuns(scenarios: readonly Scenario[]): VariantRuns[] {
  return scenarios.flatMap(({ lesson }) =>
    lesson.variants.map(({ id: variant }) => ({
      scenario: lesson.id,
      variant,
      specs: Array.from({ length: SEEDS }, (_, index) => ({
        scenario: lesson.id,
        variant,
        parameters: {},
        seed: index + 1,
        interventions: [],
      })),
    })),
  );
}
