/** A guided search of one variant of a user's protocol, as a task of `check`. */
import type { Computation } from '../../base/computation.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { getSearchSeed } from '../../lesson/search-seed.ts';
import type { GuidedSearchResult } from '../../reports/guided.ts';
import { getModel } from '../exhaustive/search-protocol.ts';
import type { GuidedTask } from './plan.ts';
import { searchGuided } from './search.ts';
import { listTargets } from './targets.ts';

export interface VariantSearchResult extends GuidedSearchResult {
  readonly unusedHandlers?: readonly string[];
}

export function* searchVariant(
  scenario: Scenario,
  variant: string,
  task: GuidedTask & { readonly claims: readonly string[] },
): Computation<VariantSearchResult, never> {
  const targets = listTargets(scenario, variant, task.claims);
  const options = { ...targets, seed: getSearchSeed(scenario.lesson), searchSeed: 1 };
  const model = getModel(scenario, variant);
  const searching = searchGuided(model, options, task);
  for (let next = searching.next(); ; next = searching.next()) {
    if (next.done)
      return { ...next.value, unusedHandlers: model.derived?.listUnusedHandlers() ?? [] };
    const { text } = next.value;
    yield { text: () => `in ${variant}, ${text?.()}` };
  }
}
