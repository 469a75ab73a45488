/** A guided search of a user's protocol, and a faithful one if its steps lose information. */
import type { Computation } from '../../base/computation.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { getSearchSeed } from '../../lesson/search-seed.ts';
import type { GuidedSearchResult, GuidedViolation } from '../../reports/guided.ts';
import type { GuidedTask } from '../guided/plan.ts';
import { searchGuided } from '../guided/search.ts';
import { listTargets } from '../guided/targets.ts';
import { getModel } from '../search-protocol.ts';

export interface ComparedSearchResult extends GuidedSearchResult {
  /** What only the faithful search has found. */
  readonly faithfulViolations?: readonly GuidedViolation[];
  readonly unusedHandlers?: readonly string[];
}

/** A faithful step is slower, so the second search gets only a part of the first one's budget. */
const WORK = { least: 10_000, share: 0.03 };

export function* compareGuided(
  scenario: Scenario,
  variant: string,
  task: GuidedTask & { readonly claims: readonly string[] },
): Computation<ComparedSearchResult, never> {
  const { semantics } = scenario;
  const watch = semantics?.watch();
  const work = Math.min(task.work, Math.max(WORK.least, Math.ceil(task.work * WORK.share)));
  let hasEarlyLoss: boolean | undefined;
  const seeProgress = (share: number): void => {
    if (!watch || share * task.work <= work) return;
    // The second search would not get to a later loss. A watch that has seen one costs nothing.
    hasEarlyLoss ??= watch.hasLoss;
    watch.hasLoss = true;
  };
  const first = { place: `in ${variant}`, seeProgress };
  const result = yield* search(watch?.scenario ?? scenario, variant, task, first);
  if (!semantics || !(hasEarlyLoss ?? watch?.hasLoss) || result.isFinal) return result;
  const claims = task.claims.filter((name) => !result.violations.some((v) => v.claim === name));
  const [second, place] = [{ ...task, claims, work }, `in ${variant} as plain TypeScript`];
  const { violations } = yield* search(semantics.faithful, variant, second, { place });
  return violations.length > 0 ? { ...result, faithfulViolations: violations } : result;
}

function* search(
  scenario: Scenario,
  variant: string,
  task: GuidedTask & { readonly claims: readonly string[] },
  { place, seeProgress }: { place: string; seeProgress?: (share: number) => void },
): Computation<ComparedSearchResult, never> {
  const targets = listTargets(scenario, variant, task.claims);
  const options = { ...targets, seed: getSearchSeed(scenario.lesson), searchSeed: 1 };
  const model = getModel(scenario, variant);
  const searching = searchGuided(model, options, task);
  for (let next = searching.next(); ; next = searching.next()) {
    if (next.done)
      return { ...next.value, unusedHandlers: model.derived?.listUnusedHandlers() ?? [] };
    const { text, result } = next.value;
    seeProgress?.(result?.() ?? 0);
    yield { text: () => `${place}, ${text?.()}` };
  }
}
