/**
 * Grading of a rule that a player has built. The rule is first tested with many seeds. If they all
 * pass, its interleavings are enumerated, because some incorrect rules pass every seed.
 */
import { count } from '../base/numbers-in-words.ts';
import type { Verdict } from '../checkers/claim.ts';
import { tryEveryOrder } from '../explore/every-order.ts';
import { remembered } from '../kernel/remembered.ts';
import { standardStepper } from '../kernel/stepper.ts';
import { builtOf, runBuilt } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import type { Settings } from '../run/spec.ts';
import type { ChallengeCard, Graded, ShownBy } from './challenge.ts';
import { notYet, solved } from './grade.ts';

/** Feedback texts of a challenge. */
export interface Words<Answer> {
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

interface Tried {
  readonly seeds: Share;
  /** Null if no interleavings were tried. */
  readonly orders: (Share & { readonly complete: boolean }) | null;
  /** Null if the rule is correct or no failing run is known. */
  readonly worst: Worst | null;
}

interface Share {
  readonly wrong: number;
  readonly of: number;
}

/**
 * The shortest known failing run and its verdict. If several claims are violated, the one that the
 * scenario lists first takes priority.
 */
interface Worst {
  readonly shownBy: ShownBy;
  readonly verdict: Verdict;
}

/** @param steps the number of steps in the answer, to compare with par */
export function gradeRule<Answer>(
  card: ChallengeCard,
  { answer, steps }: { readonly answer: Answer; readonly steps: number },
  trial: Trial,
  { known, hint, idea }: Words<Answer>,
): Graded {
  const tried = tryRule(trial);
  const sentence = sentenceOf(tried);
  const isRight = tried.seeds.wrong === 0 && (tried.orders?.wrong ?? 0) === 0;
  if (isRight) return solved(card, steps, { sentence, idea });
  const like = known.find((one) => one.like(answer));
  return notYet(sentence, like?.hint ?? hint, tried.worst?.shownBy);
}

/** About as many seeds as a thorough test suite would run. */
const SEEDS = 200;
/** Seeds to try when searching for a run that shows a known failing interleaving. */
const LATE_SEEDS = 400;
/** More than the number of interleavings of any of these minimal models. */
const MOST_ORDERS = 3000;

function tryRule(trial: Trial): Tried {
  const { scenario, variant, late = variant, hasOrders } = trial;
  const usual = trySeeds(trial, variant, SEEDS);
  if (usual.worst || !hasOrders) return { ...usual, orders: null };
  const { orders: of, wrong, complete } = tryEveryOrder(scenario, variant, MOST_ORDERS);
  const worst = wrong > 0 ? trySeeds(trial, late, LATE_SEEDS).worst : null;
  return { seeds: usual.seeds, orders: { wrong, of, complete }, worst };
}

function trySeeds(
  { scenario, parameters = {} }: Trial,
  variant: string,
  of: number,
): Omit<Tried, 'orders'> {
  const about = { scenario: scenario.lesson.id, variant, parameters, interventions: [] };
  const built = builtOf(scenario, about);
  const stepper = remembered(standardStepper());
  let wrong = 0;
  let least = [Infinity, Infinity] as const;
  let worst: Worst | null = null;
  for (let seed = 1; seed <= of; seed++) {
    const spec = { ...about, seed };
    const { verdicts, events } = runBuilt(built, spec, { stepper, skipFingerprint: true });
    const place = verdicts.findIndex(({ outcome }) => outcome !== 'holds');
    const verdict = verdicts[place];
    if (!verdict) continue;
    wrong++;
    const [first, fewest] = least;
    if (place > first || (place === first && events >= fewest)) continue;
    least = [place, events];
    worst = { shownBy: { scenario, spec }, verdict };
  }
  return { seeds: { wrong, of }, worst };
}

function sentenceOf({ seeds, orders, worst }: Tried): string {
  if (seeds.wrong > 0) return `${goWrong(seeds)} ${worst?.verdict.sentence}`;
  const runs = `${count(seeds.of, 'run')} passed`;
  if (!orders) return `${runs}.`;
  if (orders.wrong === 0) {
    return `${runs}, and so did ${orders.complete ? 'all ' : ''}${orders.of} interleavings.`;
  }
  return `${runs}. ${breakIt(orders)} ${worst?.verdict.sentence ?? ''}`.trim();
}

function goWrong({ wrong, of }: Share): string {
  if (wrong === of) return `All ${of} runs failed.`;
  return `${wrong} of ${of} runs failed.`;
}

function breakIt({ wrong, of }: Share): string {
  const each = Math.round(of / wrong);
  return each === 1 ? 'Most interleavings fail.' : `One interleaving in ${each} fails.`;
}
