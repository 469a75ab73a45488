/**
 * Grading of a rule that a player has built. The rule is first tested with many seeds. If they all
 * pass, its interleavings are enumerated, because some incorrect rules pass every seed.
 */
import { count } from '../base/text/format.ts';
import type { Verdict } from '../checkers/claims/claim.ts';
import { checkInterleavings } from '../explore/exhaustive/check-interleavings.ts';
import { memoizeStepper } from '../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../kernel/parts/stepper.ts';
import { buildCluster, runCluster } from '../run/run.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { Settings } from '../spec/spec.ts';
import type { ChallengeCard, AttemptResult, FailingRun } from './challenge.ts';
import { gradeUnsolved, gradeSolved } from './grade.ts';

/** Feedback texts of a challenge. */
export interface Feedback<Answer> {
  /** Hints for common wrong answers. The first match is used. */
  readonly known: readonly KnownAnswer<Answer>[];
  /** Fallback hint. */
  readonly hint: string;
  readonly idea: string;
}

interface KnownAnswer<Answer> {
  readonly like: (answer: Answer) => boolean;
  readonly hint: string;
}

/** The runs to try. Limits are counts and never times, so every machine gives the same grade. */
export interface Trial {
  readonly scenario: Scenario;
  readonly variant: string;
  readonly parameters?: Settings;
  /**
   * A variant with long message delays, in which rare interleavings are common. Defaults to
   * `variant`.
   */
  readonly late?: string;
  /** True if the interleavings of the minimal model are enumerated. */
  readonly hasOrders: boolean;
}

interface TrialResult {
  readonly seeds: FailureCount;
  /** Null if no interleavings were tried. */
  readonly orders: (FailureCount & { readonly complete: boolean }) | null;
  /** Null if the rule is correct or no failing run is known. */
  readonly worst: Failure | null;
}

interface FailureCount {
  readonly wrong: number;
  readonly of: number;
}

/**
 * The shortest known failing run and its verdict. If several claims are violated, the one that the
 * scenario lists first takes priority.
 */
interface Failure {
  readonly shownBy: FailingRun;
  readonly verdict: Verdict;
}

/** @param steps the number of steps in the answer, to compare with par */
export function gradeRule<Answer>(
  card: ChallengeCard,
  { answer, steps }: { readonly answer: Answer; readonly steps: number },
  trial: Trial,
  { known, hint, idea }: Feedback<Answer>,
): AttemptResult {
  const result = tryRule(trial);
  const sentence = describeResult(result);
  const isRight = result.seeds.wrong === 0 && (result.orders?.wrong ?? 0) === 0;
  if (isRight) return gradeSolved(card, steps, { sentence, idea });
  const knownAnswer = known.find((one) => one.like(answer));
  return gradeUnsolved(sentence, knownAnswer?.hint ?? hint, result.worst?.shownBy);
}

/** About as many seeds as a thorough test suite would run. */
const SEEDS = 200;
/** Number of seeds to try for an example run, once enumeration has found a failing interleaving. */
const LATE_SEEDS = 400;
/** More than the number of interleavings of any challenge's minimal model. */
const MAX_INTERLEAVINGS = 3000;

function tryRule(trial: Trial): TrialResult {
  const { scenario, variant, late = variant, hasOrders } = trial;
  const sampled = trySeeds(trial, variant, SEEDS);
  if (sampled.worst || !hasOrders) return { ...sampled, orders: null };
  const { orders: of, wrong, complete } = checkInterleavings(scenario, variant, MAX_INTERLEAVINGS);
  const worst = wrong > 0 ? trySeeds(trial, late, LATE_SEEDS).worst : null;
  return { seeds: sampled.seeds, orders: { wrong, of, complete }, worst };
}

function trySeeds(
  { scenario, parameters = {} }: Trial,
  variant: string,
  of: number,
): Omit<TrialResult, 'orders'> {
  const baseSpec = { scenario: scenario.lesson.id, variant, parameters, interventions: [] };
  const cluster = buildCluster(scenario, baseSpec);
  const stepper = memoizeStepper(standardStepper());
  let wrong = 0;
  let least = [Infinity, Infinity] as const;
  let worst: Failure | null = null;
  for (let seed = 1; seed <= of; seed++) {
    const spec = { ...baseSpec, seed };
    const { verdicts, events } = runCluster(cluster, spec, { stepper, skipFingerprint: true });
    const index = verdicts.findIndex(({ outcome }) => outcome !== 'holds');
    const verdict = verdicts[index];
    if (!verdict) continue;
    wrong++;
    const [first, fewest] = least;
    if (index > first || (index === first && events >= fewest)) continue;
    least = [index, events];
    worst = { shownBy: { scenario, spec }, verdict };
  }
  return { seeds: { wrong, of }, worst };
}

function describeResult({ seeds, orders, worst }: TrialResult): string {
  if (seeds.wrong > 0) return `${describeFailedRuns(seeds)} ${worst?.verdict.sentence}`;
  const runs = `${count(seeds.of, 'run')} passed`;
  if (!orders) return `${runs}.`;
  if (orders.wrong === 0) {
    return `${runs}, and so did ${orders.complete ? 'all ' : ''}${orders.of} interleavings.`;
  }
  return `${runs}. ${describeFailedOrders(orders)} ${worst?.verdict.sentence ?? ''}`.trim();
}

function describeFailedRuns({ wrong, of }: FailureCount): string {
  if (wrong === of) return `All ${of} runs failed.`;
  return `${wrong} of ${of} runs failed.`;
}

function describeFailedOrders({ wrong, of }: FailureCount): string {
  const oneIn = Math.round(of / wrong);
  return oneIn === 1 ? 'Most interleavings fail.' : `One interleaving in ${oneIn} fails.`;
}
