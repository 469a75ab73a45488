/**
 * Grading of challenge attempts. An attempt may come from a file or a link, so it is validated
 * against the challenge before anything runs.
 */
import * as z from 'zod/mini';
import { suggest } from '../base/nearest.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import { LONGEST_LINK } from '../run/link.ts';
import type { ChallengeAnswer } from './answer.ts';
import type {
  Attempt,
  Challenge,
  ChallengeCard,
  Graded,
  Guess,
  Option,
  Play,
} from './challenge.ts';

/** @param challenges must include the challenge that was attempted */
export function gradeAttempt(challenges: readonly Challenge[], input: unknown): Result<Graded> {
  const cards = challenges.map(({ card }) => card);
  const checked = checkAttempt(cards, input);
  if (!checked.ok) return checked;
  const { hints = 0, ...attempt } = checked.value;
  const challenge = challenges.find(({ card }) => card.id === attempt.challenge);
  const graded = challenge?.grade(attempt) ?? wrong(NO_ATTEMPT);
  if (!graded.ok || !graded.value.solved || hints > 0) return graded;
  return ok({ ...graded.value, points: graded.value.points + 1 });
}

/** Validates an attempt: every switch is set, every tile exists and every guess is made. */
export function checkAttempt(
  cards: readonly ChallengeCard[],
  input: unknown,
): Result<ChallengeAnswer> {
  const parsed = attempts.safeParse(input);
  if (!parsed.success) return wrong(NO_ATTEMPT);
  const attempt = parsed.data;
  const card = cards.find(({ id }) => id === attempt.challenge);
  if (!card) return wrong(unknownChallenge(attempt.challenge, cards));
  const trouble = troubleBetween(card.play, attempt);
  return trouble === null ? ok(attempt) : wrong(`${card.title}: ${trouble}`);
}

/** Creates a challenge that is solved by arranging tiles. */
export function byTiles(
  card: ChallengeCard,
  grade: (tiles: readonly string[]) => Graded,
): Challenge {
  return {
    card,
    grade: (attempt) => ('tiles' in attempt ? ok(grade(attempt.tiles)) : wrong(NO_ATTEMPT)),
  };
}

/** Creates a challenge that is solved by setting switches. */
export function bySwitches(
  card: ChallengeCard,
  grade: (switches: { readonly [id: string]: string }) => Graded,
): Challenge {
  return {
    card,
    grade: (attempt) => ('switches' in attempt ? ok(grade(attempt.switches)) : wrong(NO_ATTEMPT)),
  };
}

/**
 * Returns the grade of a solved challenge, with the idea that it demonstrates.
 * @param steps the number of steps used; par or fewer earns two extra points
 */
export function solved(
  { par }: Pick<ChallengeCard, 'par'>,
  steps: number,
  { sentence, idea }: { readonly sentence: string; readonly idea: string },
): Graded {
  return { solved: true, points: steps <= par ? 5 : 3, sentence, hint: null, idea, shownBy: null };
}

/** Returns the grade of an unsolved challenge, with a hint. */
export function notYet(sentence: string, hint: string, shownBy: Graded['shownBy'] = null): Graded {
  return { solved: false, points: 0, sentence, hint, idea: null, shownBy };
}

const NO_ATTEMPT =
  'An attempt needs a “challenge” and, depending on the challenge, a “link”, “switches”, ' +
  '“tiles” or “guesses”.';

const LONGEST_ID = 64;
const MOST = 32;
const id = z.string().check(z.maxLength(LONGEST_ID));
const ids = z.array(id).check(z.maxLength(MOST));
const byId = <Value extends z.core.SomeType>(value: Value) => z.record(id, value);

const about = { challenge: id, hints: z.exactOptional(z.int().check(z.minimum(0))) };

const attempts = z.union([
  z.strictObject({ ...about, link: z.string().check(z.maxLength(2 * LONGEST_LINK)) }),
  z.strictObject({ ...about, switches: byId(id) }),
  z.strictObject({ ...about, tiles: ids }),
  z.strictObject({ ...about, guesses: byId(z.union([z.number(), id, ids])) }),
]);

function unknownChallenge(written: string, cards: readonly ChallengeCard[]): string {
  const known = cards.map((card) => card.id);

  return `Unknown challenge ${quoted(written)}. ${suggest(written, known)}`;
}

/** Returns the reason why an attempt does not fit the challenge, or null if it fits. */
function troubleBetween(play: Play, attempt: Attempt): string | null {
  switch (play.by) {
    case 'hand':
      return 'link' in attempt
        ? null
        : 'this challenge is solved by editing a run, so submit the run’s link.';
    case 'switches':
      if (!('switches' in attempt)) return 'this challenge is solved by setting switches.';
      return troubleAmong(play.switches, attempt.switches, ({ title, options }, set) => {
        return isOption(options, set) ? null : `“${title}” cannot be ${quoted(set)}.`;
      });
    case 'tiles':
      return 'tiles' in attempt
        ? troubleWithTiles(play.tiles, attempt.tiles)
        : 'this challenge is solved by putting steps in order.';
    case 'guess':
      if (!('guesses' in attempt)) return 'this challenge is solved by predicting.';
      return troubleAmong(play.guesses, attempt.guesses, troubleWithGuess);
  }
}

/** Checks that every expected id has a valid value and that there are no other ids. */
function troubleAmong<One extends { readonly id: string }, Value>(
  asked: readonly One[],
  given: { readonly [id: string]: Value },
  troubleWith: (one: One, value: Value) => string | null,
): string | null {
  const stranger = Object.keys(given).find((name) => !asked.some((one) => one.id === name));
  if (stranger !== undefined)
    return `unknown field ${quoted(stranger)}. ${suggest(
      stranger,
      asked.map((one) => one.id),
    )}`;
  for (const one of asked) {
    const value = Object.hasOwn(given, one.id) ? given[one.id] : undefined;
    const trouble = value === undefined ? `${quoted(one.id)} is missing.` : troubleWith(one, value);
    if (trouble !== null) return trouble;
  }
  return null;
}

function troubleWithTiles(tiles: readonly Option[], laid: readonly string[]): string | null {
  const stranger = laid.find((tile) => !isOption(tiles, tile));
  if (stranger !== undefined)
    return `unknown step ${quoted(stranger)}. ${suggest(
      stranger,
      tiles.map((tile) => tile.id),
    )}`;
  const twice = laid.find((tile, place) => laid.indexOf(tile) !== place);
  return twice === undefined ? null : `the step ${quoted(twice)} can be used only once.`;
}

function troubleWithGuess(guess: Guess, given: number | string | readonly string[]): string | null {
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
