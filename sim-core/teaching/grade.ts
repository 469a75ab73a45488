/**
 * Grading of challenge attempts. An attempt may come from a file or a link, so it is validated
 * against the challenge before anything runs.
 */
import * as z from 'zod/mini';
import { suggest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import { ok, err, type Result } from '../base/result.ts';
import { MAX_LINK_LENGTH } from '../spec/link-fields.ts';
import { ANSWER_FLAGS, type ChallengeAnswer } from './answer.ts';
import type {
  Attempt,
  Challenge,
  ChallengeCard,
  AttemptResult,
  Guess,
  Option,
  PlayMode,
} from './challenge.ts';

/** @param challenges must include the challenge that was attempted */
export function gradeAttempt(
  challenges: readonly Challenge[],
  input: unknown,
): Result<AttemptResult> {
  const cards = challenges.map(({ card }) => card);
  const checked = checkAttempt(cards, input);
  if (!checked.ok) return checked;
  const { hints = 0, ...attempt } = checked.value;
  const challenge = challenges.find(({ card }) => card.id === attempt.challenge);
  const graded = challenge?.grade(attempt) ?? err(NO_ATTEMPT);
  if (!graded.ok || !graded.value.solved || hints > 0) return graded;
  return ok({ ...graded.value, points: graded.value.points + 1 });
}

/** Validates an attempt: every switch is set, every tile exists and every guess is made. */
export function checkAttempt(
  cards: readonly ChallengeCard[],
  input: unknown,
): Result<ChallengeAnswer> {
  const parsed = attempts.safeParse(input);
  if (!parsed.success) return err(NO_ATTEMPT);
  const attempt = parsed.data;
  const card = cards.find(({ id }) => id === attempt.challenge);
  if (!card) return err(describeUnknownChallenge(attempt.challenge, cards));
  const error = validateAttempt(card.play, attempt);
  return error === null ? ok(attempt) : err(`${card.title}: ${error}`);
}

/** Creates a challenge that is solved by arranging tiles. */
export function createTileChallenge(
  card: ChallengeCard,
  grade: (tiles: readonly string[]) => AttemptResult,
): Challenge {
  return {
    card,
    grade: (attempt) => ('tiles' in attempt ? ok(grade(attempt.tiles)) : err(NO_ATTEMPT)),
  };
}

/** Creates a challenge that is solved by setting switches. */
export function createSwitchChallenge(
  card: ChallengeCard,
  grade: (switches: { readonly [id: string]: string }) => AttemptResult,
): Challenge {
  return {
    card,
    grade: (attempt) => ('switches' in attempt ? ok(grade(attempt.switches)) : err(NO_ATTEMPT)),
  };
}

/**
 * Returns the grade of a solved challenge, with the idea that it demonstrates.
 * @param steps the number of steps used; par or fewer earns two extra points
 */
export function gradeSolved(
  { par }: Pick<ChallengeCard, 'par'>,
  steps: number,
  { sentence, idea }: { readonly sentence: string; readonly idea: string },
): AttemptResult {
  return { solved: true, points: steps <= par ? 5 : 3, sentence, hint: null, idea, shownBy: null };
}

/** Returns the grade of an unsolved challenge, with a hint. */
export function gradeUnsolved(
  sentence: string,
  hint: string,
  shownBy: AttemptResult['shownBy'] = null,
): AttemptResult {
  return { solved: false, points: 0, sentence, hint, idea: null, shownBy };
}

const NO_ATTEMPT =
  'An attempt needs a “challenge” and, depending on the challenge, a “link”, “switches”, ' +
  '“tiles” or “guesses”.';

const MAX_ID_LENGTH = 64;
const MAX_ITEMS = 32;
const id = z.string().check(z.maxLength(MAX_ID_LENGTH));
const ids = z.array(id).check(z.maxLength(MAX_ITEMS));
const byId = <Value extends z.core.SomeType>(value: Value) => z.record(id, value);

const about = {
  challenge: id,
  hints: z.exactOptional(z.int().check(z.minimum(0))),
  course: z.exactOptional(z.string()),
  stepId: z.exactOptional(z.string()),
  isPractice: z.exactOptional(z.boolean()),
  flag: z.exactOptional(z.enum(ANSWER_FLAGS)),
};

const attempts = z.union([
  z.strictObject({ ...about, link: z.string().check(z.maxLength(2 * MAX_LINK_LENGTH)) }),
  z.strictObject({ ...about, switches: byId(id) }),
  z.strictObject({ ...about, tiles: ids }),
  z.strictObject({ ...about, guesses: byId(z.union([z.number(), id, ids])) }),
]);

function describeUnknownChallenge(written: string, cards: readonly ChallengeCard[]): string {
  const known = cards.map((card) => card.id);

  return `Unknown challenge ${quoted(written)}. ${suggest(written, known)}`;
}

/** Returns the reason why an attempt does not fit the challenge, or null if it fits. */
function validateAttempt(play: PlayMode, attempt: Attempt): string | null {
  switch (play.by) {
    case 'hand':
      return 'link' in attempt
        ? null
        : 'this challenge is solved by editing a run, so submit the run’s link.';
    case 'switches':
      if (!('switches' in attempt)) return 'this challenge is solved by setting switches.';
      return validateEach(play.switches, attempt.switches, ({ title, options }, set) => {
        return isOption(options, set) ? null : `“${title}” cannot be ${quoted(set)}.`;
      });
    case 'tiles':
      return 'tiles' in attempt
        ? validateTiles(play.tiles, attempt.tiles)
        : 'this challenge is solved by putting steps in order.';
    case 'guess':
      if (!('guesses' in attempt)) return 'this challenge is solved by predicting.';
      return validateEach(play.guesses, attempt.guesses, validateGuess);
  }
}

/** Checks that every expected id has a valid value and that there are no other ids. */
function validateEach<One extends { readonly id: string }, Value>(
  expected: readonly One[],
  given: { readonly [id: string]: Value },
  validate: (one: One, value: Value) => string | null,
): string | null {
  const unknown = Object.keys(given).find((name) => !expected.some((one) => one.id === name));
  if (unknown !== undefined)
    return `unknown field ${quoted(unknown)}. ${suggest(
      unknown,
      expected.map((one) => one.id),
    )}`;
  for (const one of expected) {
    const value = Object.hasOwn(given, one.id) ? given[one.id] : undefined;
    const error = value === undefined ? `${quoted(one.id)} is missing.` : validate(one, value);
    if (error !== null) return error;
  }
  return null;
}

function validateTiles(tiles: readonly Option[], chosen: readonly string[]): string | null {
  const unknown = chosen.find((tile) => !isOption(tiles, tile));
  if (unknown !== undefined)
    return `unknown step ${quoted(unknown)}. ${suggest(
      unknown,
      tiles.map((tile) => tile.id),
    )}`;
  const twice = chosen.find((tile, index) => chosen.indexOf(tile) !== index);
  return twice === undefined ? null : `the step ${quoted(twice)} can be used only once.`;
}

function validateGuess(guess: Guess, given: number | string | readonly string[]): string | null {
  if (guess.of === 'number') {
    const { least, most, unit } = guess;
    const fits = Number.isInteger(given) && Number(given) >= least && Number(given) <= most;
    return fits ? null : `a guess should be a whole number from ${least} to ${most} ${unit}.`;
  }
  if (guess.of === 'one') {
    const fits = typeof given === 'string' && isOption(guess.options, given);
    return fits ? null : `${quoted(given)} is not one of the options.`;
  }
  const fits =
    typeof given === 'object' &&
    new Set(given).size === given.length &&
    given.every((one) => isOption(guess.options, one));
  return fits ? null : 'an answer is not one of the options, or is ticked twice.';
}

function isOption(options: readonly Option[], given: string): boolean {
  return options.some((option) => option.id === given);
}
