/** The claims that a guided search of a variant looks for, and the findings that end it. */
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { isObservation } from '../../lesson/observation.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { SearchReport } from '../../reports/search.ts';
import { getModel } from '../exhaustive/search-protocol.ts';
import { isModelCheckable } from '../states/findings.ts';

export interface Targets {
  readonly claims: readonly string[];
  /** The claims that should hold. One violation of these ends the search. */
  readonly expectedToHold: readonly string[];
  /** The claims whose violation is no bug, such as a possibility that is reached. */
  readonly observations?: readonly string[];
}

/** @param wanted defaults to all claims that do not depend on elapsed time */
export function listTargets(
  scenario: Scenario,
  variant: string,
  wanted?: readonly string[],
): Targets {
  const expect = scenario.lesson.variants.find(({ id }) => id === variant)?.expect ?? {};
  const claims = getModel(scenario, variant)
    .claims.filter((claim) => wanted !== undefined || isModelCheckable(claim))
    .map(({ name }) => name)
    .filter((name) => wanted?.includes(name) ?? true);
  const observed = claims.filter((name) => isObservation(scenario.lesson, variant, name));
  // A search reports an open operation only if no fault explains it.
  const shouldHold = (name: string): boolean =>
    (name === CALLS_RETURN && observed.includes(name)) || (expect[name]?.is ?? 'holds') === 'holds';
  const observations = observed.filter((name) => !shouldHold(name));
  return { claims, expectedToHold: claims.filter(shouldHold), observations };
}

export function isSettled(targets: Targets, found: readonly string[]): boolean {
  return found.some((claim) => targets.expectedToHold.includes(claim)) || isDone(targets, found);
}

/** After a bug, Lightcone's own claims keep no search going if they should hold. */
function isDone({ claims, expectedToHold, observations }: Targets, found: readonly string[]) {
  const hasBug = claims.some((claim) => found.includes(claim) && !observations?.includes(claim));
  const isMinor = (claim: string): boolean =>
    (claim === NO_ERRORS || claim === CALLS_RETURN) && expectedToHold.includes(claim);
  return claims.every((claim) => found.includes(claim) || (hasBug && isMinor(claim)));
}

/**
 * Lists the claims that an exhaustive search has left open, because it stopped early or because a
 * default budget of a timer ended some runs early. It omits those that no search can judge. If a
 * node reads a clock, all claims are open, and timed runs can judge them.
 */
export function listOpenClaims(
  scenario: Scenario,
  variant: string,
  report: SearchReport,
): string[] {
  const all = report.readsClock && report.findings.map(({ claim }) => claim);
  const targets = listTargets(scenario, variant, all);
  const found = report.findings.flatMap(({ claim, outcome }) =>
    outcome === 'violated' ? claim : [],
  );
  const isComplete = report.reach === 'all' && !report.isCutOff;
  // The search has left out the timed runs in which a long timer meets another wait.
  const keepsLongTimers = (): boolean => {
    const result = scenario.checkLongTimers?.(variant);
    return !result?.ok || result.value;
  };
  if (isComplete && !all && keepsLongTimers()) return [];
  const hopeless = report.findings.flatMap((one) =>
    one.outcome === 'not judged' && one.hasNoDepth && !one.isPartial ? one.claim : [],
  );
  const claims = targets.claims.filter((claim) => all || !hopeless.includes(claim));
  if (isDone({ ...targets, claims }, found)) return [];
  return claims.filter((claim) => !found.includes(claim));
}
