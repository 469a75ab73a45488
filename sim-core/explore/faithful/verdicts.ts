/** Warns of each verdict that plain TypeScript would not give, and withdraws its proof. */
import { NO_ERRORS } from '../../base/no-errors.ts';
import { withLine } from '../../base/result.ts';
import type { Step } from '../../kernel/interventions.ts';
import { isObservationInSearch } from '../../lesson/observation.ts';
import { DEADLOCK, type Scenario } from '../../lesson/scenario.ts';
import type { Cause } from '../../lesson/semantics.ts';
import { getSearchSeed } from '../../lesson/search-seed.ts';
import type { Finding, SearchReport } from '../../reports/search.ts';
import { toSeedSpec } from '../../run/example.ts';
import { withSteps } from '../../run/steps.ts';
import type { FaithfulSearch, SeedDifference } from './runs.ts';
import { withdrawFindings } from '../doubts.ts';
import { getModel, withModelSteps, type FoundSteps } from '../search-protocol.ts';
import { NO_RUNS, type Tally } from '../tally.ts';

/** The ordinary and the faithful results of one variant. */
interface BothResults {
  readonly tally: Tally;
  readonly differences: readonly SeedDifference[];
  readonly search: SearchReport | null;
  /** The violations that guided searches have found. */
  readonly violations: readonly FoundSteps[];
  /** Those of the faithful guided searches. */
  readonly faithfulViolations?: readonly FoundSteps[];
  readonly faithful: FaithfulSearch | null;
}

/** For a search without seeds. Each finding that is withdrawn has the text of its warning. */
export function withdrawProofs(
  scenario: Scenario,
  variant: string,
  search: SearchReport,
  faithful: FaithfulSearch | null,
): SearchReport {
  const results = { tally: NO_RUNS, differences: [], search, violations: [], faithful };
  return (faithful && compareVerdicts(scenario, variant, results, true).search) ?? search;
}

/**
 * Returns the warnings by claim.
 * @param warnsOfProofs true to put a claim's warning in its finding too
 */
export function compareVerdicts(
  scenario: Scenario,
  variant: string,
  results: BothResults,
  warnsOfProofs = false,
): { warnings: ReadonlyMap<string, string>; search: SearchReport | null } {
  const { tally, search, faithful } = results;
  const claims = [...Object.keys(tally.claims), ...(search?.findings ?? []).map((f) => f.claim)];
  const warnings = new Map<string, string>();
  for (const claim of new Set(claims)) {
    const difference = claim !== DEADLOCK && findDifference(scenario, variant, results, claim);
    if (!difference) continue;
    warnings.set(
      claim,
      toWarning(claim, difference, isObservationInSearch(scenario.lesson, variant, claim)),
    );
  }
  const findDoubt = (claim: string): string | null => {
    const warning = warnings.get(claim);
    if (warning !== undefined) return warnsOfProofs ? warning : SEE_WARNING;
    // The built-in claim is no reason to trust a protocol whose runs differ.
    if (claim === NO_ERRORS && warnings.size > 0) return RUNS_DIFFER;
    return faithful && search?.reach === 'all' ? findFaithfulGap(faithful, claim) : null;
  };
  return { warnings, search: search && withdrawFindings(search, findDoubt) };
}

const SEE_WARNING = 'Plain TypeScript gives another verdict, as the warning explains.';
const RUNS_DIFFER = 'The protocol behaves differently in plain TypeScript.';

/** Returns why the faithful search does not repeat a proof, or null if it does. */
function findFaithfulGap({ line, report }: FaithfulSearch, claim: string): string | null {
  const finding = getFinding(report, claim);
  if (finding?.outcome === 'holds' && report.reach === 'all') return null;
  const problem =
    'Lightcone stores sorted copies, and the code may depend on an order or a reference.';
  const reason =
    finding?.outcome === 'not judged'
      ? `In plain TypeScript, the claim is not checked. ${finding.why}`
      : 'The search that keeps them, as plain TypeScript does, stopped early.';
  return withLine(line, `${problem} ${reason}`).error;
}

interface Difference extends Cause {
  /** True if only plain TypeScript violates the claim. */
  readonly isHidden: boolean;
}

/** The causes of at most this many seeds are examined for a claim. */
const MAX_SEEDS = 5;

function findDifference(
  scenario: Scenario,
  variant: string,
  { tally, differences, search, violations, faithful, faithfulViolations = [] }: BothResults,
  claim: string,
): Difference | null {
  const seeds = differences.filter((one) => one.claim === claim).sort((a, b) => a.seed - b.seed);
  const times = tally.claims[claim]?.violated.times ?? 0;
  const faithfulTimes = seeds.reduce((sum, { isHidden }) => sum + (isHidden ? 1 : -1), times);
  const steps = violations.find((one) => one.claim === claim)?.steps ?? getSteps(search, claim);
  const isFound = times > 0 || steps !== null;
  const exhaustive = getSteps(faithful?.report, claim);
  const faithfulSteps =
    exhaustive ?? faithfulViolations.find((one) => one.claim === claim)?.steps ?? null;
  // Seeds have other parameters, so their violations do not excuse a wrong proof.
  const isRefuted = exhaustive !== null && isProven(search, claim);
  const isHidden = faithfulTimes > 0 || faithfulSteps !== null;
  if (isHidden === isFound && !isRefuted) return null;
  const path = isHidden ? faithfulSteps : steps;
  const seedSpecs = seeds
    .slice(0, MAX_SEEDS)
    .map(({ seed }) => toSeedSpec(scenario, variant, seed));
  const start = toSeedSpec(scenario, variant, search?.seed ?? getSearchSeed(scenario.lesson));
  // The other run may have work left after the same steps, which matters to a claim about the end.
  const specs = path
    ? [
        withModelSteps(start, getModel(scenario, variant), { claim, steps: path }),
        withSteps(start, path, { ...SMALLEST, goesOn: true }),
      ]
    : seedSpecs;
  const isAboutEnd = scenario.lesson.claims.some(
    (c) => c.name === claim && c.kind === 'eventually',
  );
  for (const spec of path && !isAboutEnd ? specs.slice(0, 1) : specs) {
    const cause = scenario.semantics?.findCause(spec, claim);
    if (cause) return { ...cause, isHidden };
  }
  const isCertain = isRefuted || (!isHidden && steps !== null && isProven(faithful?.report, claim));
  return isCertain ? { ...UNKNOWN_CAUSE, line: faithful?.line ?? 0, isHidden } : null;
}

const SMALLEST = { smallest: true } as const;

const UNKNOWN_CAUSE = {
  subject: 'an order or a reference',
  explanation: 'Lightcone stores states and messages as sorted copies.',
  advice: 'Keep orders in arrays, and compare ids instead of objects.',
};

function getFinding(report: SearchReport | null | undefined, claim: string): Finding | undefined {
  return report?.findings.find((one) => one.claim === claim);
}

function getSteps(report: SearchReport | null | undefined, claim: string): readonly Step[] | null {
  const finding = getFinding(report, claim);
  return finding?.outcome === 'violated' ? finding.steps : null;
}

function isProven(report: SearchReport | null | undefined, claim: string): boolean {
  return report?.reach === 'all' && getFinding(report, claim)?.outcome === 'holds';
}

function toWarning(claim: string, difference: Difference, isPossibility: boolean): string {
  const { line, subject, explanation, advice, isHidden } = difference;
  const verb = isPossibility ? 'reaches' : 'violates';
  const plain = `In plain TypeScript, ${isHidden ? 'a run' : 'no run that was tried'} ${verb} it.`;
  const dependence = `The verdict of ${claim} depends on ${subject}.`;
  return withLine(line, `${dependence} ${plain} ${explanation} ${advice}`).error;
}
