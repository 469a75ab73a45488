/**
 * Tests of the prediction challenges. The correct answer is computed from runs, and each common
 * misconception has a hint.
 */
import { describe, expect, it } from 'vitest';
import { loadAllChallenges, PREDICT } from './load.ts';

const ATTEMPTS = {
  'predict/slow-people': {
    right: { counter: 2, seat: 95 },
    known: [
      { counter: 3, seat: 3 },
      { counter: 90, seat: 90 },
    ],
    other: { counter: 60, seat: 30 },
  },
  'predict/one-more-server': {
    right: { four: 'no', six: 'no' },
    known: [{ four: 'yes', six: 'yes' }],
    other: { four: 'no', six: 'yes' },
  },
  'predict/only-by-waiting': {
    right: {
      ways: ['both-update', 'a-put-b-update', 'a-update-b-put', 'get-then-compare-and-swap'],
    },
    known: [
      { ways: ['both-update', 'compare-and-swap'] },
      { ways: ['both-update'] },
      { ways: ['both-update', 'a-put-b-update', 'a-update-b-put'] },
    ],
    other: { ways: ['a-put-b-update', 'a-update-b-put', 'get-then-compare-and-swap'] },
  },
  'predict/one-more-client': {
    right: { answered: '2' },
    known: [{ answered: '4' }, { answered: '5' }],
    other: { answered: '0' },
  },
  'predict/sixty-per-cent': {
    right: { five: '3', four: '2', one: 'never' },
    known: [
      { five: '5', four: '2', one: 'never' },
      { five: '3', four: '3', one: '1' },
      { five: '3', four: '2', one: '1' },
    ],
    other: { five: '3', four: '4', one: 'never' },
  },
};

const challenges = await loadAllChallenges();

describe.each(PREDICT.map((one) => [one.card.id, one]))('%s', (id, prediction) => {
  const { right, known, other } = ATTEMPTS[id];
  const gradeGuesses = (guesses) => {
    const { value } = challenges
      .find(({ card }) => card.id === id)
      .grade({ challenge: id, guesses });
    return value;
  };

  it('is solved by the answer that its runs produce', () => {
    expect(gradeGuesses(right)).toMatchObject({ solved: true, points: 5, idea: prediction.idea });
  });

  it('has a distinct hint for each misconception', () => {
    const grades = [...known, other].map(gradeGuesses);
    expect(grades.map(({ solved }) => solved)).toEqual(grades.map(() => false));
    const hints = [...prediction.known.map(({ hint }) => hint), prediction.hint];
    expect(grades.map(({ hint }) => hint)).toEqual(hints);
  });
});

it('accepts a close guess of a rate for fewer points, and reports the error', () => {
  const { grade } = challenges.find(({ card }) => card.id === 'predict/slow-people');
  const guess = (counter, seat) =>
    grade({ challenge: 'predict/slow-people', guesses: { counter, seat } }).value;
  expect(guess(12, 100)).toMatchObject({ solved: true, points: 3 });
  expect(guess(12, 100).sentence).toBe(
    'The counter is wrong in *2* of 100 runs. Your guess was off by 10. ' +
      'The seat is sold twice in *96* of 100 runs. Your guess was off by 4.',
  );
  expect(guess(13, 50).sentence).toBe('The counter: too high. The seat: far too low.');
});
