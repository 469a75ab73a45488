/**
 * Predict it: how runs will end is guessed before they are made. The truth is found by running them
 * while the player waits, always the same ones, and never looked up.
 */
import { assert } from '../base/assert.ts';
import { ok, wrong } from '../base/result.ts';
import { tryEveryOrder } from '../explore/every-order.ts';
import { seedPlayer } from '../explore/often.ts';
import { parseLink } from '../run/link.ts';
import type { Played } from '../run/played.ts';
import { findScenario } from '../run/prepare.ts';
import { resolveSpec } from '../run/resolve.ts';
import type { Scenario } from '../run/scenario.ts';
import type { LooseSpec } from '../run/schema.ts';
import type { Challenge, ChallengeCard, Graded, Guess, Play } from './challenge.ts';
import { notYet, solved } from './grade.ts';

/** All but the scenarios that it runs. */
export interface Prediction {
  readonly card: ChallengeCard & { readonly play: Extract<Play, { readonly by: 'guess' }> };
  /** How the truth is found, for each guess by its id. */
  readonly truths: { readonly [guess: string]: Truth };
  /** What people believe: the first of these that the guesses are like. */
  readonly known: readonly KnownGuess[];
  /** For all others. */
  readonly hint: string;
  readonly idea: string;
}

interface KnownGuess {
  readonly like: (guesses: Guesses) => boolean;
  readonly hint: string;
}

type Guesses = { readonly [id: string]: number | string | readonly string[] };

export type Truth = {
  /** Said when all is solved: "The counter loses an update in *2* of 100 runs." */
  readonly says: (truth: string) => string;
} &
  /** What most runs of this link say, with seeds from 1 on: the id of an option. */
  (
    | {
        readonly of: 'most runs';
        readonly link: string;
        readonly runs: number;
        readonly tell: (run: Played) => string;
      }
    /** In how many of a hundred runs of this link the claim is violated. */
    | {
        readonly of: 'a hundred runs';
        readonly link: string;
        readonly violated: string;
        /** What is too high or too low: "The counter". */
        readonly name: string;
      }
    /** In which variants the claim can be violated: their ids are the options. */
    | {
        readonly of: 'every order';
        readonly scenario: string;
        readonly violated: string;
        /** Links whose messages matter to their receiver alone, so that late or soon is all one. */
        readonly prompt: readonly string[];
      }
  );

/** @param scenarios all that its truths name */
export function predicted(prediction: Prediction, scenarios: readonly Scenario[]): Challenge {
  const { card, truths } = prediction;
  /** What has been found is true of the next attempt, too. */
  const found = new Map<string, Found>();
  const find = (guess: Guess): Found => {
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
        : wrong('This challenge is solved by predicting.'),
  };
}

/** The scenarios that have to be loaded for it. */
export function scenariosFor({ truths }: Prediction): readonly string[] {
  return Object.values(truths).map((truth) => {
    return truth.of === 'every order' ? truth.scenario : specOf(truth.link).scenario;
  });
}

/** So many of a hundred, or the options that are right. */
type Found = number | readonly string[];

function findTruth(guess: Guess, truth: Truth, scenarios: readonly Scenario[]): Found {
  if (truth.of === 'a hundred runs') return shareOf(truth.link, truth.violated, scenarios);
  if (truth.of === 'most runs') return [mostOften(truth, scenarios)];
  return breakable(guess, truth, scenarios);
}

function gradeGuesses(
  { card, truths, known, hint, idea }: Prediction,
  guesses: Guesses,
  find: (guess: Guess) => Found,
): Graded {
  const answers = card.play.guesses.map((guess) => {
    return compare(guess, find(guess), { given: guesses[guess.id], truth: truths[guess.id] });
  });
  if (answers.every(({ isRight }) => isRight)) {
    const steps = answers.every(({ isClose }) => isClose) ? card.par : card.par + 1;
    return solved(card, steps, { sentence: answers.map(({ says }) => says).join(' '), idea });
  }
  const tried = known.find(({ like }) => like(guesses));
  return notYet(wrongWords(answers), tried?.hint ?? hint);
}

interface Compared {
  readonly isRight: boolean;
  /** Of a number: it is nearer than it has to be. */
  readonly isClose: boolean;
  /** The truth. */
  readonly says: string;
  /** How it differs, without giving the truth away; null where there is no more to say. */
  readonly differs: string | null;
}

interface Given {
  readonly given: Guesses[string] | undefined;
  readonly truth: Truth | undefined;
}

function compare(guess: Guess, found: Found, { given, truth }: Given): Compared {
  const says = truth?.says(`${found}`) ?? '';
  if (typeof found === 'number') {
    const off = Number(given) - found;
    const near = guess.of === 'number' ? (guess.near ?? 0) : 0;
    const isRight = Math.abs(off) <= near;
    const name = truth && 'name' in truth ? truth.name : guess.ask;
    return {
      isRight,
      isClose: Math.abs(off) <= near / 2,
      says: `${says} ${guessedWords(Math.abs(off))}`,
      differs: `${name}: ${isRight ? 'near enough' : offWords(off, near)}.`,
    };
  }
  const ticked = typeof given === 'object' ? given : [String(given)];
  const missed = found.filter((one) => !ticked.includes(one)).length;
  const tooMuch = ticked.filter((one) => !found.includes(one)).length;
  const differs = guess.of === 'some' ? tickedWords(missed, tooMuch) : null;
  return { isRight: missed + tooMuch === 0, isClose: true, says, differs };
}

function wrongWords(answers: readonly Compared[]): string {
  const differences = answers.flatMap(({ differs }) => differs ?? []);
  if (differences.length > 0) return differences.join(' ');
  const right = answers.filter(({ isRight }) => isRight).length;
  if (right === 1) return `One of your ${answers.length} answers is right.`;
  if (right > 1) return `${right} of your ${answers.length} answers are right.`;
  return answers.length > 1 ? 'None of your answers is right.' : 'That is not what happens.';
}

function tickedWords(missed: number, tooMuch: number): string {
  const sentences = [
    ...(missed > 0 ? [`${missed === 1 ? 'One is' : `${missed} are`} missing.`] : []),
    ...(tooMuch > 0
      ? [`${tooMuch === 1 ? 'One too many is' : `${tooMuch} too many are`} ticked.`]
      : []),
  ];
  return sentences.join(' ');
}

function offWords(off: number, near: number): string {
  return `${Math.abs(off) > 3 * near ? 'far too' : 'too'} ${off > 0 ? 'high' : 'low'}`;
}

function guessedWords(off: number): string {
  return off === 0 ? 'That is just what you guessed.' : `Your guess was ${off} off.`;
}

const HUNDRED = Array.from({ length: 100 }, (_, place) => place + 1);

function shareOf(link: string, claim: string, scenarios: readonly Scenario[]): number {
  const play = playerOf(link, scenarios);
  return HUNDRED.filter((seed) => {
    return play(seed)?.verdicts.some((one) => one.claim === claim && one.outcome === 'violated');
  }).length;
}

type MostRuns = Extract<Truth, { readonly of: 'most runs' }>;

function mostOften({ link, runs, tell }: MostRuns, scenarios: readonly Scenario[]): string {
  const play = playerOf(link, scenarios);
  const counts = new Map<string, number>();
  for (const seed of HUNDRED.slice(0, runs)) {
    const run = play(seed);
    if (run) counts.set(tell(run), (counts.get(tell(run)) ?? 0) + 1);
  }
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0] ?? '';
}

function playerOf(link: string, scenarios: readonly Scenario[]) {
  const scenario = findScenario(specOf(link).scenario, scenarios);
  assert(scenario.ok, `${link} leads to a lesson`);
  const spec = resolveSpec(specOf(link), scenario.value.lesson);
  assert(spec.ok, `${link} can be followed`);
  return seedPlayer(scenario.value, spec.value);
}

function specOf(link: string): LooseSpec {
  const parsed = parseLink(link);
  assert(parsed.ok, `${link} can be read`);
  return parsed.value.spec;
}

type EveryOrder = Extract<Truth, { readonly of: 'every order' }>;

/** The options that are variants in which the claim is violated in some order. */
function breakable(
  guess: Guess,
  truth: EveryOrder,
  scenarios: readonly Scenario[],
): readonly string[] {
  const scenario = findScenario(truth.scenario, scenarios);
  assert(scenario.ok && guess.of !== 'number', `${truth.scenario} is a lesson with such variants`);
  const judged = onlyAsked(scenario.value, truth);
  const isBroken = (variant: string, most: number) => {
    const { violated, complete } = tryEveryOrder(judged, variant, most);
    assert(complete || most < MOST_ORDERS, `all orders of ${variant} can be tried`);
    return (violated[truth.violated] ?? 0) > 0;
  };
  return guess.options
    .map(({ id }) => id)
    .filter((variant) => [FIRST_ORDERS, MOST_ORDERS].some((most) => isBroken(variant, most)));
}

/** What can go wrong often does so soon. */
const FIRST_ORDERS = 30;
const MOST_ORDERS = 1000;

/** To judge a run by every claim takes longer than to make it. */
function onlyAsked(scenario: Scenario, { violated, prompt }: EveryOrder): Scenario {
  return {
    ...scenario,
    smallest: (variant) => {
      const built = scenario.smallest?.(variant);
      if (!built) return null;
      const claims = built.claims.filter(({ name }) => name === violated);
      return { ...built, claims, prompt: [...(built.prompt ?? []), ...prompt] };
    },
  };
}
