/**
 * Grades a rule that a player has made: tries it with many seeds first, and if none of them finds
 * anything wrong, in every order of events. Seeds are what a test would run; some rules pass them
 * all, and are wrong.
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

/** What a challenge says of an attempt, whatever came of it. */
export interface Words<Answer> {
  /** Wrong attempts that people make: the first of these that it is like. */
  readonly known: readonly KnownAnswer<Answer>[];
  /** For all others. */
  readonly hint: string;
  readonly idea: string;
}

interface KnownAnswer<Answer> {
  readonly like: (answer: Answer) => boolean;
  readonly hint: string;
}

/** What is tried. It is counted and never timed, so that every computer says the same. */
export interface Trial {
  readonly scenario: Scenario;
  readonly variant: string;
  readonly parameters?: Settings;
  /** Where messages may be so late that a rare order is not rare; left out: the same. */
  readonly late?: string;
  /** Whether every order of its smallest configuration is tried. */
  readonly hasOrders: boolean;
}

interface Tried {
  readonly seeds: Share;
  /** Null: none was tried. */
  readonly orders: (Share & { readonly complete: boolean }) | null;
  /** Null: nothing is wrong, or no run is known that shows it. */
  readonly worst: Worst | null;
}

interface Share {
  readonly wrong: number;
  readonly of: number;
}

/**
 * The shortest run that is known to go wrong, and what is wrong with it. Where several claims are
 * broken in some runs, the scenario names first what its reader should see first.
 */
interface Worst {
  readonly shownBy: ShownBy;
  readonly verdict: Verdict;
}

/** @param steps what the answer took, to be compared with par */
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

/** As many as a careful test has time for. */
const SEEDS = 200;
/** To find a run for an order that is known to go wrong. */
const LATE_SEEDS = 400;
/** A smallest configuration has fewer orders. */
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
    const { verdicts, events } = runBuilt(built, spec, { stepper, isAnonymous: true });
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
  const runs = `${count(seeds.of, 'run')} were right`;
  if (!orders) return `${runs}.`;
  if (orders.wrong === 0) {
    return `${runs}, and so are ${orders.complete ? 'all ' : ''}${orders.of} orders of events.`;
  }
  return `${runs}. ${breakIt(orders)} ${worst?.verdict.sentence ?? ''}`.trim();
}

function goWrong({ wrong, of }: Share): string {
  if (wrong === of) return `All ${of} runs go wrong.`;
  return `${wrong} of ${of} runs ${wrong === 1 ? 'goes' : 'go'} wrong.`;
}

function breakIt({ wrong, of }: Share): string {
  const each = Math.round(of / wrong);
  return each === 1
    ? 'Most orders of events break it.'
    : `One order of events in ${each} breaks it.`;
}
