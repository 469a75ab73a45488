/**
 * The test of a proof that relies on long timers. If one of them can meet another wait by chance,
 * the model leaves out real runs. A short search of timed runs, which starts from those, looks for
 * violations there.
 */
import type { DerivedModel } from '../../lesson/derived-model.ts';
import type { Cluster, MinimalModel } from '../../lesson/scenario.ts';
import type { TimedSteps } from '../../run/timed/example.ts';
import { Dice } from '../guided/dice.ts';
import { TimedSearch } from './search.ts';

/** In memoized steps, for the known runs and again for the search. */
const WORK = 60_000;

/** A search reports its findings many times, and is repeated with larger budgets. */
const results = new WeakMap<Cluster, ReadonlyMap<string, TimedSteps>>();

/** Returns a timed run that violates the claim, if the model leaves out runs and one is found. */
export function findOvertakingViolation(config: MinimalModel, claim: string): TimedSteps | null {
  const { derived } = config;
  if (!derived) return null;
  const found = results.get(derived.timed) ?? searchTimedRuns(config, derived);
  results.set(derived.timed, found);
  return found.get(claim) ?? null;
}

function searchTimedRuns(config: MinimalModel, derived: DerivedModel): Map<string, TimedSteps> {
  const found = new Map<string, TimedSteps>();
  const known = derived.listOvertakingRuns();
  if (known.length === 0) return found;
  const claims = config.claims.filter(({ predicate }) => predicate?.when !== 'at rest');
  let limit = WORK;
  const search = new TimedSearch({ ...config, derived }, claims, new Dice(1, 1), (claim, steps) => {
    found.set(claim, steps);
    // Shrinking has used up work that the other claims need.
    limit = search.work + WORK;
  });
  for (const run of known) if (search.work < limit) search.takeRun(run);
  limit = search.work + WORK;
  for (const runs = search.takeRuns(); search.work < limit && !runs.next().done;);
  return found;
}
