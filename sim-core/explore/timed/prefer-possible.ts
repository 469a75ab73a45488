/**
 * The replacement of a counterexample that no timed run confirms. A claim's first violation ends
 * the growth of its budgets, and may so hide a real one that is longer, or that needs more faults.
 */
import { MAX_GROWN_BUDGET, type Budgets } from '../../lesson/budgets.ts';
import type { DerivedModel } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { Finding, Growth } from '../../reports/search.ts';
import { toFoundSpec } from './readings.ts';
import { searchZones, type ZoneOptions } from './zone-search.ts';

/** For each size of the budgets, in memoized steps. */
const WORK = 150_000;

/** `budgets` are those before they grew. */
type GrownSearch = Pick<ZoneOptions, 'budgets' | 'seed'> & Pick<Growth, 'fixed'>;

/** Returns the finding itself, unless it needs a replacement and one is found. */
export function preferPossible(model: MinimalModel, finding: Finding, grown: GrownSearch): Finding {
  const { derived } = model;
  const { seed } = grown;
  const claim = model.claims.find(({ name }) => name === finding.claim);
  if (!derived || !claim || finding.outcome !== 'violated' || finding.timed) return finding;
  if (finding.error || derived.confirm(claim, toFoundSpec(seed, finding))) return finding;
  for (const budgets of listBudgets(derived, grown)) {
    const options = { claims: [claim.name], budgets, seed, work: WORK };
    const found = searchZones(derived, options).get(claim.name);
    if (!found || 'why' in found) continue;
    return { claim: claim.name, outcome: 'violated', ...found, foundWithin: budgets };
  }
  return finding;
}

/** The declared times limit the timers, so those need no default budgets. */
function listBudgets(derived: DerivedModel, { budgets, fixed }: GrownSearch): Budgets[] {
  const isKept = (timer: string) => fixed.includes(timer) || !derived.hasDefaultBudget(timer);
  const kept = Object.entries(budgets.timeouts).filter(([timer]) => isKept(timer));
  const growing = (['losses', 'duplicates'] as const).filter(
    (fault) => derived.hasOnlyRate(fault) && !fixed.includes(fault),
  );
  return Array.from({ length: growing.length > 0 ? MAX_GROWN_BUDGET : 1 }, (_, index) => ({
    ...budgets,
    ...Object.fromEntries(growing.map((fault) => [fault, index + 1])),
    timeouts: Object.fromEntries(kept),
  }));
}
