/**
 * Minimal counterexample of a failing run. Shrinking first finds a short run. A state search then
 * tries all runs with fewer steps. The search finds a shorter run, proves that none exists within
 * its budgets, or gives up.
 */
import { lowerFirst, count, formatNumber } from '../../base/text/format.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { isLiveSpec } from '../../lesson/live.ts';
import { buildCluster, run } from '../../run/run.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec, Step } from '../../spec/spec.ts';
import { findSteps, withSteps } from '../../spec/steps.ts';
import { startShrinking, type ShrinkOptions, type ShrinkTask } from './shrink.ts';
import { findSafeVariants } from './safe-variants.ts';
import { hasSameCause } from './same-cause.ts';
import { keepsClocks } from './trials.ts';
import { DEFAULT_STATES, type MinimizeReport, type SearchReport } from '../../reports/search.ts';
import type { Search } from '../exhaustive/search.ts';
import { findUnbudgetedFaults, searchShorter } from '../exhaustive/shorter.ts';
import { keepReadingsPossible } from './minimize-timed.ts';
import { describeBudgets } from '../../lesson/words/describe-budgets.ts';

export interface MinimizeOptions extends ShrinkOptions {
  /**
   * Approximate state limit of the search. Defaults to `DEFAULT_STATES`, and 0 skips the search.
   */
  readonly states?: number;
  /** Memory limit of the search. */
  readonly mostBytes?: number;
}

export interface MinimizeTask {
  /** Works for a few milliseconds. Returns false when done. */
  advance(): boolean;
  report(): MinimizeReport;
}

const STATES_PER_ADVANCE = 500;

/** Returns the same errors as `startShrinking`. */
export function startMinimizing(
  scenario: Scenario,
  spec: RunSpec,
  options: MinimizeOptions = {},
): Result<MinimizeTask> {
  if (findSteps(spec)?.loop !== undefined)
    return err('A lasso cannot be shrunk, because removing a step would break its loop.');
  const started = startShrinking(scenario, spec, options);
  if (!started.ok) return started;
  return ok(keepReadingsPossible(scenario, spec, new Minimizer(scenario, started.value, options)));
}

type Conclusion = Pick<MinimizeReport, 'shorter'> & Partial<MinimizeReport>;

class Minimizer implements MinimizeTask {
  private search: Search | null = null;
  private conclusion: Conclusion | null = null;

  constructor(
    private readonly scenario: Scenario,
    private readonly shrinking: ShrinkTask,
    private readonly options: MinimizeOptions,
  ) {}

  advance(): boolean {
    const { scenario, shrinking, search, options } = this;
    const { states = DEFAULT_STATES } = options;
    if (this.conclusion) return false;
    if (search) {
      if (search.advance(STATES_PER_ADVANCE) && search.report().states < states) return true;
      this.conclusion = conclude(scenario, shrinking, search.report());
    } else if (!shrinking.advance()) {
      const { spec, claim, limit } = shrinking.report();
      if (limit !== null) this.conclusion = { shorter: limit };
      else if (isLiveSpec(spec)) this.conclusion = { shorter: `${MAY_BE_SHORTER} ${NOT_SEARCHED}` };
      else if (states === 0)
        this.conclusion = { shorter: 'The search for a shorter run was skipped.' };
      else this.search = searchShorter(scenario, spec, claim, options);
    }
    return this.conclusion === null;
  }

  report(): MinimizeReport {
    const { shrinking, search, conclusion } = this;
    return {
      ...shrinking.report(),
      stage: conclusion ? 'done' : search ? 'searching' : 'shrinking',
      search: search?.report() ?? null,
      isProven: false,
      isGivenUp: false,
      shorter: '',
      ...conclusion,
    };
  }
}

function conclude(scenario: Scenario, shrinking: ShrinkTask, search: SearchReport): Conclusion {
  const shrunk = shrinking.report();
  const { reach, depth, states, budgets, hasReadings } = search;
  const finding = search.findings.find(({ claim }) => claim === shrunk.claim);
  if (finding?.outcome === 'not judged')
    return {
      shorter: `${MAY_BE_SHORTER} Model checking does not apply: ${lowerFirst(finding.why)}`,
    };
  const tried = `${formatNumber(states)} states`;
  const readings = hasReadings
    ? ' Only one value was tried for each clock reading and random choice.'
    : '';
  const faults = shrunk.steps.flatMap((step) => ('fault' in step ? [step.fault] : []));
  const otherFaults =
    findUnbudgetedFaults(faults).length > 0 ? ', plus the other faults of this run' : '';
  const within = `within these budgets: ${describeBudgets(budgets)}${otherFaults}.${readings}`;
  if (finding?.outcome === 'violated')
    return acceptShorter(scenario, shrinking, finding.steps, within);
  if (reach === 'all' || reach === 'depth') {
    return {
      isProven: true,
      shorter: `No shorter run exists ${within} The search covered ${tried}.`,
    };
  }
  const none = `No counterexample has ${count(depth, 'step')} or fewer ${within}`;
  const stop = reach === 'memory' ? 'ran out of memory' : 'gave up';
  return {
    isGivenUp: true,
    shorter: `${MAY_BE_SHORTER} The search ${stop} after ${tried}. ${none}`,
  };
}

const MAY_BE_SHORTER = 'There may be a shorter run.';
const NOT_SEARCHED = 'Model checking does not apply to a live run.';

/** Accepts the search's untimed counterexample only if it shows the same failure in a timed run. */
function acceptShorter(
  scenario: Scenario,
  shrinking: ShrinkTask,
  steps: readonly Step[],
  within: string,
): Conclusion {
  const { spec: original, claim, steps: shrunkSteps } = shrinking.report();
  const spec = withSteps(original, steps, findSteps(original)?.smallest ? { smallest: true } : {});
  const { verdicts, events, notApplied } = run(scenario, spec);
  const found = `The search found a sequence of ${count(steps.length, 'step')}`;
  // A crash while a node starts adds a step, but does not add to the depth of the search.
  if (steps.length >= shrunkSteps.length) {
    return { shorter: `${MAY_BE_SHORTER} ${found}, which is no shorter.` };
  }
  const isViolated = verdicts.some((one) => one.claim === claim && one.outcome === 'violated');
  if (!isViolated || notApplied.some((one) => one.do === 'steps')) {
    return {
      shorter: `${MAY_BE_SHORTER} ${found}, but it does not violate the claim in a timed run.`,
    };
  }
  const [before = {}, after = {}] = [run(scenario, original).verdicts, verdicts].map((all) =>
    all.find((one) => one.claim === claim),
  );
  if (!hasSameCause(before, after) || !shrinking.keepsRace({ spec, events })) {
    return { shorter: `${MAY_BE_SHORTER} ${found}, but that is a different failure.` };
  }
  if (!keepsClocks(buildCluster(scenario, original), original, steps)) {
    return { shorter: `${MAY_BE_SHORTER} ${found}, but its clocks are not the declared ones.` };
  }
  const safeVariant = findSafeVariants(scenario, original, claim).find(({ passes }) => {
    return passes(original) && !passes(spec);
  });
  if (safeVariant) {
    const reason = `it also violates the claim in the variant ${safeVariant.variant}`;
    return { shorter: `${found}, but that is a different failure: ${reason}.` };
  }
  const shorter = `The search found this run, and no shorter one exists ${within}`;
  return { spec, steps, events, keptEvents: [], isProven: true, shorter };
}
