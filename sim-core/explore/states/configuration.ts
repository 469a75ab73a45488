/** Selection of the configuration to search for a lesson. */
import { buildCluster, getParameters } from '../../run/run.ts';
import type { Scenario, MinimalModel } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';

export interface Configuration {
  readonly config: MinimalModel;
  /** False if the variant has no minimal model. Its state space is then unlikely to be finite. */
  readonly isMinimalModel: boolean;
}

/**
 * Returns the variant's minimal model, or else the lesson's own cluster. A scripted fault may then
 * occur at any time after its trigger.
 */
export function getConfiguration(
  scenario: Scenario,
  { variant, parameters }: Pick<RunSpec, 'variant' | 'parameters'>,
): Configuration {
  const model = scenario.smallest?.(variant, getParameters(scenario, { variant, parameters }));
  if (model) return { config: model, isMinimalModel: true };
  const config = { ...buildCluster(scenario, { variant, parameters }), disabled: [] };
  return { config, isMinimalModel: false };
}
