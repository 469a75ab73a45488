/** Selection of the configuration to search for a lesson. */
import { builtOf } from '../../run/run.ts';
import type { Scenario, Smallest } from '../../run/scenario.ts';
import type { RunSpec } from '../../run/spec.ts';

export interface Configuration {
  readonly config: Smallest;
  /** False if the variant has no minimal model. Its state space is then unlikely to be finite. */
  readonly isSmallest: boolean;
}

/**
 * Returns the variant's minimal model, or else the lesson's own cluster. A scripted fault may then
 * occur at any time after its trigger.
 */
export function configurationOf(
  scenario: Scenario,
  { variant, parameters }: Pick<RunSpec, 'variant' | 'parameters'>,
): Configuration {
  const smallest = scenario.smallest?.(variant);
  if (smallest) return { config: smallest, isSmallest: true };
  const config = { ...builtOf(scenario, { variant, parameters }), disabled: [] };
  return { config, isSmallest: false };
}
