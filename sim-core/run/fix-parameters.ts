/**
 * Fixed parameters, as `--param` gives them to a search. A protocol's model otherwise has the
 * `explore` values, so a fixed value counts even if it is the default.
 */
import { coerceInteger } from '../base/text/fields.ts';
import { ok, type Result } from '../base/result.ts';
import { isModelId } from '../spec/model-id.ts';
import { resolveSpec } from '../lesson/resolve.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { Settings } from '../spec/spec.ts';

/** Validates the values as a run does. Returns the scenario whose seeds and models have them. */
export function fixParameters(scenario: Scenario, given: Settings): Result<Scenario> {
  if (Object.keys(given).length === 0) return ok(scenario);
  const { lesson } = scenario;
  const spec = resolveSpec({ scenario: lesson.id, parameters: given, interventions: [] }, lesson);
  if (!spec.ok) return spec;
  if (!scenario.withParameters) return ok({ ...scenario, fixed: spec.value.parameters });
  const numbers = Object.entries(given).map(([name, one]) => [name, Number(coerceInteger(one))]);
  const built = scenario.withParameters(Object.fromEntries(numbers));
  return built.ok ? ok({ ...scenario, ...built.value }) : built;
}

/** Returns null unless a search of the variant would ignore the fixed parameters. */
export function whyModelIgnoresFixed(scenario: Scenario, variant: string): string | null {
  const { lesson, fixed = {}, withParameters } = scenario;
  if (Object.keys(fixed).length === 0 || withParameters || isModelId(lesson.id)) return null;
  if (!scenario.minimalModel?.(variant)) return null;
  return `The minimal model of ${lesson.id} has no parameters. Use check to run seeds with them.`;
}
