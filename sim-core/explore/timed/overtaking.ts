/**
 * The test of a proof that relies on long timers. If one of them can fire before another wait is
 * over, the model leaves out real runs. The proof stands only if a search with zones covers those.
 * If that search is cut short, timed runs may still find a violation.
 */
import type { Budgets } from '../../lesson/budgets.ts';
import type { DerivedModel, LimitsMet } from '../../lesson/derived-model.ts';
import type { Cluster, MinimalModel } from '../../lesson/scenario.ts';
import type { TimedSteps } from '../../run/steps/timed-example.ts';
import { Dice } from '../states/dice.ts';
import { TimedSearch } from './search.ts';
import { TOO_MANY_ZONES, type ZoneFinding } from './zone-findings.ts';
import { searchZones, type ZoneOptions } from './zone-search.ts';

/** In memoized steps. The timed runs get theirs for the known runs, and again for the search. */
const WORK = { zones: 4_000_000, beyondBudgets: 100_000, runs: 60_000 };

export interface Proof extends Pick<LimitsMet, 'budgets' | 'usedUp'> {
  readonly seed: number;
  /** The claims that the model's search has not found violated. */
  readonly openClaims: readonly string[];
}

/** A search reports its findings many times, and is repeated with larger budgets. */
const ofZones = new WeakMap<Cluster, Map<string, ZoneFinding | null>>();
const ofRuns = new WeakMap<Cluster, ReadonlyMap<string, TimedSteps>>();

/** Returns null if the proof also covers the runs in which a long timer fires early. */
export function testLongTimers(
  config: MinimalModel,
  claim: string,
  proof: Proof,
): ZoneFinding | null {
  const { derived, whenIdle = [] } = config;
  if (!derived || whenIdle.length === 0) return null;
  const search = (usedUp: readonly string[], work: number): ZoneFinding | null => {
    const budgets = liftDefaultTimers(derived, proof.budgets, usedUp);
    return findInZones(derived, claim, {
      claims: proof.openClaims,
      budgets,
      seed: proof.seed,
      work,
    });
  };
  // A timer that has used up its default budget may make the zones endless without it.
  const isBounded = proof.usedUp.some((budget) => derived.hasDefaultBudget(budget));
  const first = search([], isBounded ? WORK.beyondBudgets : WORK.zones);
  if (!first || 'steps' in first) return first;
  const inRuns = ofRuns.get(derived.timed) ?? searchTimedRuns(config, derived);
  ofRuns.set(derived.timed, inRuns);
  const isRetried = isBounded && first === TOO_MANY_ZONES;
  return inRuns.get(claim) ?? (isRetried ? search(proof.usedUp, WORK.zones) : first);
}

/** @param kept the timers (`node/part/timer`) whose default budgets stay */
function liftDefaultTimers(
  derived: DerivedModel,
  budgets: Budgets,
  kept: readonly string[],
): Budgets {
  const timeouts = Object.entries(budgets.timeouts).filter(
    ([timer]) =>
      !derived.hasDefaultBudget(timer) || kept.some((one) => `/${one}`.endsWith(`/${timer}`)),
  );
  return { ...budgets, timeouts: Object.fromEntries(timeouts) };
}

function findInZones(
  derived: DerivedModel,
  claim: string,
  options: ZoneOptions,
): ZoneFinding | null {
  const known = ofZones.get(derived.timed) ?? new Map<string, ZoneFinding | null>();
  ofZones.set(derived.timed, known);
  const toKey = (name: string): string => JSON.stringify([name, options.budgets, options.work]);
  if (!known.has(toKey(claim))) {
    const found = searchZones(derived, options);
    for (const name of [claim, ...options.claims]) known.set(toKey(name), found.get(name) ?? null);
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
