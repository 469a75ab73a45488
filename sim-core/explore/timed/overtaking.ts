/**
 * The test of a proof that relies on long timers. If one of them can fire before another wait is
 * over, the model leaves out real runs. The search of zones looks for violations in those. A search
 * of timed runs, which starts from the known overtakings, follows it.
 */
import type { DerivedModel } from '../../lesson/derived-model.ts';
import type { Cluster, MinimalModel } from '../../lesson/scenario.ts';
import type { TimedSteps } from '../../run/timed/example.ts';
import { Dice } from '../guided/dice.ts';
import { getGuidedBudgets } from '../guided/plan.ts';
import { TimedSearch } from './search.ts';
import { searchZones, type ZoneOptions, type ZoneViolation } from './zone-search.ts';

/** In memoized steps. The timed runs get theirs for the known runs, and again for the search. */
const WORK = { zones: 40_000, runs: 60_000 };

export interface Proof extends Pick<ZoneOptions, 'budgets' | 'seed'> {
  /** The claims that the model's search has not found violated. */
  readonly openClaims: readonly string[];
}

/** A search reports its findings many times, and is repeated with larger budgets. */
const ofZones = new WeakMap<Cluster, Map<string, ZoneViolation | null>>();
const ofRuns = new WeakMap<Cluster, ReadonlyMap<string, TimedSteps>>();

/** Returns a violation of the claim, if the model leaves out runs and one is found among them. */
export function findOvertakingViolation(
  config: MinimalModel,
  claim: string,
  proof: Proof,
): ZoneViolation | null {
  const { derived, whenIdle = [] } = config;
  if (!derived || whenIdle.length === 0) return null;
  const inZones = findInZones({ ...config, derived }, claim, proof);
  if (inZones && inZones !== 'unconfirmed') return inZones;
  const found = ofRuns.get(derived.timed) ?? searchTimedRuns(config, derived);
  ofRuns.set(derived.timed, found);
  return found.get(claim) ?? inZones;
}

function findInZones(
  config: MinimalModel & { readonly derived: DerivedModel },
  claim: string,
  { seed, openClaims: claims, ...proof }: Proof,
): ZoneViolation | null {
  const { derived } = config;
  const known = ofZones.get(derived.timed) ?? new Map<string, ZoneViolation | null>();
  ofZones.set(derived.timed, known);
  const budgets = getGuidedBudgets({ ...config, budgets: proof.budgets });
  const toKey = (name: string): string => JSON.stringify([name, budgets]);
  if (!known.has(toKey(claim))) {
    const found = searchZones(derived, { claims, budgets, seed, work: WORK.zones });
    for (const name of [claim, ...claims]) known.set(toKey(name), found.get(name) ?? null);
  }
  return known.get(toKey(claim)) ?? null;
}

function searchTimedRuns(config: MinimalModel, derived: DerivedModel): Map<string, TimedSteps> {
  const found = new Map<string, TimedSteps>();
  const known = derived.listOvertakingRuns();
  if (known.length === 0) return found;
  const claims = config.claims.filter(({ predicate }) => predicate?.when !== 'at rest');
  let limit = WORK.runs;
  const search = new TimedSearch({ ...config, derived }, claims, new Dice(1, 1), (claim, steps) => {
    found.set(claim, steps);
    // Shrinking has used up work that the other claims need.
    limit = search.work + WORK.runs;
  });
  for (const run of known) if (search.work < limit) search.takeRun(run);
  limit = search.work + WORK.runs;
  for (const runs = search.takeRuns(); search.work < limit && !runs.next().done;);
  return found;
}
