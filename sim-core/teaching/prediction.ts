/**
 * "Predict it" challenges. The player guesses the outcome of some runs. The correct answer is not
 * stored. It is computed by executing a fixed set of runs while the player waits.
 */
import { assert } from '../base/assert.ts';
import { ok, err } from '../base/result.ts';
import { checkInterleavings } from '../explore/exhaustive/check-interleavings.ts';
import { createSeedPlayer } from '../explore/seeds/outcome-rates.ts';
import type { RunHistory } from '../lesson/run-history.ts';
import { findScenario } from '../run/prepare.ts';
import { resolveSpec } from '../lesson/resolve.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { parseLink, type PartialSpec } from '../spec/schema.ts';
import type { Challenge, ChallengeCard, AttemptResult, Guess, PlayMode } from './challenge.ts';
import { gradeUnsolved, gradeSolved } from './grade.ts';

/** Definition of a prediction challenge, without its scenarios. */
export interface Prediction {
  readonly card: ChallengeCard & { readonly play: Extract<PlayMode, { readonly by: 'guess' }> };
  /** The method that computes the correct answer, by guess id. */
  readonly truths: { readonly [guess: string]: Truth };
  /** Hints for common misconceptions. The first one that matches the guesses is used. */
  readonly known: readonly KnownGuess[];
  /** Fallback hint. */
  readonly hint: string;
  readonly idea: string;
}

interface KnownGuess {
  readonly like: (guesses: Guesses) => boolean;
  readonly hint: string;
}

type Guesses = { readonly [id: string]: number | string | readonly string[] };

export type Truth = {
  /**
   * Message shown when the challenge is solved: "The counter loses an update in *2* of 100 runs."
   */
  readonly says: (truth: string) => string;
} &
  /** The option id that most runs of this link produce, with seeds from 1 upwards. */
  (
    | {
        readonly of: 'most runs';
        readonly link: string;
        readonly runs: number;
        readonly tell: (run: RunHistory) => string;
      }
    /** The number of runs out of 100 in which the claim is violated. */
    | {
        readonly of: 'a hundred runs';
        readonly link: string;
        readonly violated: string;
        /** Label for feedback such as "The counter: too high." */
        readonly name: string;
      }
    /** The variants in which the claim can be violated. The option ids are variant ids. */
    | {
        readonly of: 'every order';
        readonly scenario: string;
        readonly violated: string;
        /**
         * Network links whose messages affect only their receiver, so their delivery time does not
         * matter.
         */
        readonly eager: readonly string[];
      }
  );

/** @param scenarios must include every scenario that `truths` names */
export function createPredictionChallenge(
  prediction: Prediction,
  scenarios: readonly Scenario[],
): Challenge {
  const { card, truths } = prediction;
  /** Correct answers are cached across attempts. */
  const found = new Map<string, CorrectAnswer>();
  const find = (guess: Guess): CorrectAnswer => {
    const truth = truths[guess.id];
    assert(truth !== undefined, `${card.id} has a truth for ${guess.id}`);
    const known = found.get(guess.id) ?? findTruth(guess, truth, scenarios);
    found.set(guess.id, known);
    return known;
  };
  return {
    card,
    grade: (attempt) =>
      'guesses' in attempt
        ? ok(gradeGuesses(prediction, attempt.guesses, find))
        : err('This challenge is solved by predicting.'),
  };
}

/** Lists the scenarios that a prediction needs. */
export function listScenarios({ truths }: Prediction): readonly string[] {
  return Object.values(truths).map((truth) => {
    return truth.of === 'every order' ? truth.scenario : parseLinkSpec(truth.link).scenario;
  });
}

/** A count out of 100, or the ids of the correct options. */
type CorrectAnswer = number | readonly string[];

function findTruth(guess: Guess, truth: Truth, scenarios: readonly Scenario[]): CorrectAnswer {
  if (truth.of === 'a hundred runs') return countViolations(truth.link, truth.violated, scenarios);
  if (truth.of === 'most runs') return [findCommonestOutcome(truth, scenarios)];
  return findViolatingVariants(guess, truth, scenarios);
}

function gradeGuesses(
  { card, truths, known, hint, idea }: Prediction,
  guesses: Guesses,
  find: (guess: Guess) => CorrectAnswer,
): AttemptResult {
  const answers = card.play.guesses.map((guess) => {
    return compare(guess, find(guess), { given: guesses[guess.id], truth: truths[guess.id] });
  });
  if (answers.every(({ isRight }) => isRight)) {
    const steps = answers.every(({ isClose }) => isClose) ? card.par : card.par + 1;
    return gradeSolved(card, steps, { sentence: answers.map(({ says }) => says).join(' '), idea });
  }
  const tried = known.find(({ like }) => like(guesses));
  return gradeUnsolved(describeWrongAnswers(answers), tried?.hint ?? hint);
}

interface Comparison {
  readonly isRight: boolean;
  /** For a number: true if the guess is within half the tolerance. */
  readonly isClose: boolean;
  /** Message that reveals the correct answer. */
  readonly says: string;
  /** Feedback that does not reveal the correct answer, or null if there is none. */
  readonly differs: string | null;
}

interface GuessContext {
  readonly given: Guesses[string] | undefined;
  readonly truth: Truth | undefined;
}

function compare(guess: Guess, found: CorrectAnswer, { given, truth }: GuessContext): Comparison {
  const says = truth?.says(`${found}`) ?? '';
  if (typeof found === 'number') {
    const off = Number(given) - found;
    const near = guess.of === 'number' ? (guess.near ?? 0) : 0;
    const isRight = Math.abs(off) <= near;
    const name = truth && 'name' in truth ? truth.name : guess.ask;
    return {
      isRight,
      isClose: Math.abs(off) <= near / 2,
      says: `${says} ${describeError(Math.abs(off))}`,
      differs: `${name}: ${isRight ? 'close enough' : describeDirection(off, near)}.`,
    };
  }
  const ticked = typeof given === 'object' ? given : [String(given)];
  const missed = found.filter((one) => !ticked.includes(one)).length;
  const extra = ticked.filter((one) => !found.includes(one)).length;
  const differs = guess.of === 'some' ? describeTicks(missed, extra) : null;
  return { isRight: missed + extra === 0, isClose: true, says, differs };
}

function describeWrongAnswers(answers: readonly Comparison[]): string {
  const differences = answers.flatMap(({ differs }) => differs ?? []);
  if (differences.length > 0) return differences.join(' ');
  const right = answers.filter(({ isRight }) => isRight).length;
  if (right === 1) return `One of your ${answers.length} answers is right.`;
  if (right > 1) return `${right} of your ${answers.length} answers are right.`;
  return answers.length > 1 ? 'None of your answers is right.' : 'That is not what happens.';
}

function describeTicks(missed: number, extra: number): string {
  const sentences = [
    ...(missed > 0 ? [`${missed === 1 ? 'One is' : `${missed} are`} missing.`] : []),
    ...(extra > 0 ? [`${extra === 1 ? 'One too many is' : `${extra} too many are`} ticked.`] : []),
  ];
  return sentences.join(' ');
}

function describeDirection(off: number, near: number): string {
  return `${Math.abs(off) > 3 * near ? 'far too' : 'too'} ${off > 0 ? 'high' : 'low'}`;
}

function describeError(off: number): string {
  return off === 0 ? 'Your guess was exact.' : `Your guess was off by ${off}.`;
}

const SEEDS = Array.from({ length: 100 }, (_, index) => index + 1);

function countViolations(link: string, claim: string, scenarios: readonly Scenario[]): number {
  const play = createPlayer(link, scenarios);
  return SEEDS.filter((seed) => {
    return play(seed)?.verdicts.some((one) => one.claim === claim && one.outcome === 'violated');
  }).length;
}

type MostRuns = Extract<Truth, { readonly of: 'most runs' }>;

function findCommonestOutcome(
  { link, runs, tell }: MostRuns,
  scenarios: readonly Scenario[],
): string {
  const play = createPlayer(link, scenarios);
  const counts = new Map<string, number>();
  for (const seed of SEEDS.slice(0, runs)) {
    const run = play(seed);
    if (run) counts.set(tell(run), (counts.get(tell(run)) ?? 0) + 1);
  }
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0] ?? '';
}

function createPlayer(link: string, scenarios: readonly Scenario[]) {
  const scenario = findScenario(parseLinkSpec(link).scenario, scenarios);
  assert(scenario.ok, `${link} names an existing lesson`);
  const spec = resolveSpec(parseLinkSpec(link), scenario.value.lesson);
  assert(spec.ok, `${link} is valid for its lesson`);
  return createSeedPlayer(scenario.value, spec.value);
}

function parseLinkSpec(link: string): PartialSpec {
  const parsed = parseLink(link);
  assert(parsed.ok, `${link} can be parsed`);
  return parsed.value.spec;
}

type EveryOrder = Extract<Truth, { readonly of: 'every order' }>;

/** Lists the options whose variant violates the claim in some interleaving. */
function findViolatingVariants(
  guess: Guess,
  truth: EveryOrder,
  scenarios: readonly Scenario[],
): readonly string[] {
  const scenario = findScenario(truth.scenario, scenarios);
  assert(
    scenario.ok && guess.of !== 'number',
    `${truth.scenario} is a lesson, and the guess has options`,
  );
  const judged = withSingleClaim(scenario.value, truth);
  const isViolated = (variant: string, limit: number) => {
    const { violated, complete } = checkInterleavings(judged, variant, limit);
    assert(complete || limit < MAX_ORDERS, `all interleavings of ${variant} can be enumerated`);
    return (violated[truth.violated] ?? 0) > 0;
  };
  return guess.options
    .map(({ id }) => id)
    .filter((variant) => [FIRST_ORDERS, MAX_ORDERS].some((limit) => isViolated(variant, limit)));
}

/** A short first search, because violations usually appear early. */
const FIRST_ORDERS = 30;
const MAX_ORDERS = 1000;

/**
 * Keeps only the claim in question, because checking every claim costs more than the run itself.
 */
function withSingleClaim(scenario: Scenario, { violated, eager }: EveryOrder): Scenario {
  return {
    ...scenario,
    minimalModel: (variant) => {
      const cluster = scenario.minimalModel?.(variant);
      if (!cluster) return null;
      const claims = cluster.claims.filter(({ name }) => name === violated);
      return { ...cluster, claims, eager: [...(cluster.eager ?? []), ...eager] };
    },
  };
}
