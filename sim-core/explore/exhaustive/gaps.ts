/** Gaps of a search of a derived model: the reasons why a claim is *not checked*. */
import type { Claim, Verdict } from '../../checkers/claims/claim.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import type { Gap, LimitsMet } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import { testLongTimers, type Proof } from '../timed/overtaking.ts';
import { checkReadings } from '../timed/readings.ts';
import { judgeStarvation } from '../timed/spent-timers.ts';
import type { ClaimStatus, FoundRun } from '../states/findings.ts';
import type { Reach } from '../../reports/search.ts';
import { needsScriptLimit, SCRIPT_LIMIT, staysWithinLimit } from '../states/script-limit.ts';

const UNFINISHED: Gap = {
  why: 'No violation was found, but the search has not finished.',
  isDeclared: false,
  isPartial: true,
};

const NONE_ENDED = 'This claim depends on how a run ends, and the search has not got that far.';

const UNTIMED_ONLY =
  'The search ignores time and found a violation, but the same steps do not violate the claim ' +
  'in a timed run. The code depends on time, or keeps data outside me.state.';

const IMPOSSIBLE_READINGS =
  'A node reads a clock, and the search ignores time. No run within the declared times confirms ' +
  'what it found.';

/** The search that the statuses come from. */
export interface SearchExtent extends LimitsMet, Proof {
  readonly reach: Reach;
}

/** Returns the status with its gap, if it has one. */
export function addGap(
  config: MinimalModel,
  plain: ClaimStatus,
  extent: SearchExtent,
): ClaimStatus {
  const claim = config.claims.find(({ name }) => name === plain.claim);
  if (!config.derived || !claim) return plain;
  // Only a claim about a history has a premise. Any code that runs exercises the others.
  const isExercised = !claim.historyModel && !claim.isIdleInSearch;
  const exercise = isExercised && { hasSeenEvent: true, hasMetPremise: true };
  const judge = (steps: readonly Step[]) => judgeInTime(config, claim, steps, extent.seed);
  const findPossible = (found: FoundRun) =>
    extent.hasReadings ? checkReadings(config, claim, extent.seed, found) : {};
  const isUnreal =
    plain.error && (judge(plain.error.steps)?.code !== 'claim-error' || !findPossible(plain.error));
  const status = { ...plain, ...exercise, ...(isUnreal && { error: undefined }) };
  if (extent.hasFullScript && staysWithinLimit(config)) {
    const isReal = status.violation && !needsScriptLimit(config, extent.seed, status.violation);
    if (!isReal) return { ...status, violation: null, gap: SCRIPT_LIMIT };
  }
  const starved = status.violation && judgeStarvation(config, claim, status.violation, extent);
  if (starved && 'why' in starved) return { ...status, violation: null, gap: starved };
  if (starved) return { ...status, violation: { moves: [], ...starved } };
  if (status.violation) {
    const { steps, continuation } = status.violation;
    // Real runs have confirmed a continuation already.
    const isRepeated = continuation !== undefined || judge(steps)?.outcome === 'violated';
    const possible = isRepeated && findPossible(status.violation);
    if (possible) return { ...status, violation: { ...status.violation, ...possible } };
    const why = isRepeated ? IMPOSSIBLE_READINGS : UNTIMED_ONLY;
    return { ...status, violation: null, gap: { why, isDeclared: false } };
  }
  const { constraintProblem: why } = extent;
  if (why !== undefined) return { ...status, gap: { why, isDeclared: false } };
  const gap = status.gap ?? findUnfinished(status, extent.reach);
  const acceptsDefaults = config.derived.growsBudgets === true && extent.reach === 'all';
  const found = gap ?? config.derived.findGap(claim.name, { ...extent, acceptsDefaults });
  // A budget is not the cause if the search does not even finish within it.
  const isEarly = found?.isPartial && !found.hasNoDepth && extent.reach === 'under way';
  if (isEarly) return { ...status, gap: UNFINISHED };
  const isProof = extent.reach === 'all' && found?.isDeclared !== false;
  const doubt = isProof && config.derived.findDoubt(claim.name);
  if (doubt) return { ...status, gap: { why: doubt, isDeclared: false } };
  const timed = isProof && testLongTimers(config, claim.name, extent);
  if (timed && 'why' in timed) return { ...status, gap: timed };
  if (timed) return { ...status, violation: { moves: [], ...timed } };
  return found ? { ...status, gap: found } : status;
}

function findUnfinished({ needsRest, restsAfter }: ClaimStatus, reach: Reach): ClaimStatus['gap'] {
  const unjudged = needsRest && restsAfter === null && ({ hasNoDepth: true } as const);
  if (reach === 'under way' && unjudged) return { ...UNFINISHED, ...unjudged, why: NONE_ENDED };
  if (reach !== 'memory' && !(reach === 'depth' && needsRest)) return undefined;
  const why = `No violation was found, but the search stopped at its ${reach} limit.`;
  return { why, isDeclared: false, isPartial: true, ...unjudged };
}

function judgeInTime(
  config: MinimalModel,
  claim: Claim,
  steps: readonly Step[],
  seed: number,
): Verdict | undefined {
  const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
  const cluster = { ...config, claims: [claim] };
  const { verdicts } = runCluster(cluster, withSteps(spec, steps), { skipFingerprint: true });
  return verdicts[0];
}
