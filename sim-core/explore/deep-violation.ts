/** The guided search for one violation, after an incomplete exhaustive search has found none. */
import type { Computation } from '../base/computation.ts';
import { NO_ERRORS } from '../conventions/no-errors.ts';
import { DEFAULT_CHECK_STATES } from '../lesson/coverage.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { getSearchSeed } from '../lesson/search-seed.ts';
import type { GuidedViolation } from '../reports/guided.ts';
import type { SearchReport } from '../reports/search.ts';
import { planSearchesAfter } from './guided/plan.ts';
import { searchGuided } from './guided/search.ts';
import { listOpenClaims, listTargets } from './guided/targets.ts';
import { getModel, searchProtocol } from './exhaustive/search-protocol.ts';

/**
 * Repeats the guided searches of `check`, and so finds what `check` finds with the same effort.
 * @param search the exhaustive search of the wanted claims
 */
export function* findDeepViolation(
  scenario: Scenario,
  variant: string,
  search: SearchReport,
  { states, effort }: { readonly states: number; readonly effort: number },
): Computation<GuidedViolation | null, never> {
  const model = getModel(scenario, variant);
  const tasks = model.derived ? planSearchesAfter(search, effort) : [];
  const isWanted = (claim: string): boolean => search.findings.some((one) => one.claim === claim);
  const open = listOpenClaims(scenario, variant, search);
  const wanted = open.filter(isWanted);
  if (tasks.length === 0 || wanted.length === 0) return null;
  // The course of a guided search depends on its claims, and `check` omits those that it has found.
  const limit = { states: Math.min(states, DEFAULT_CHECK_STATES) };
  const left = open.every((claim) => isWanted(claim) || claim === NO_ERRORS)
    ? open
    : listOpenClaims(scenario, variant, yield* searchProtocol(scenario, variant, limit));
  const { claims } = listTargets(scenario, variant, [...left, ...wanted]);
  const options = {
    claims,
    expectedToHold: wanted,
    seed: getSearchSeed(scenario.lesson),
    searchSeed: 1,
  };
  const total = tasks.reduce((sum, { work }) => sum + work, 0);
  let done = 0;
  for (const task of tasks) {
    const searching = searchGuided(model, options, task);
    let next = searching.next();
    for (; !next.done; next = searching.next()) {
      const percent = Math.floor((100 * (done + task.work * (next.value.result?.() ?? 0))) / total);
      yield { text: () => `Guided search of ${variant}: ${percent}% done` };
    }
    done += task.work;
    const found = next.value.violations.find(({ claim }) => isWanted(claim));
    if (found) return found;
  }
  return null;
}
