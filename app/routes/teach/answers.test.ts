/** Tests of which stored answer counts, across tabs and when a saved file is restored. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LessonAnswer } from '../../../sim-core/teaching/answer.ts';
import { readAnswers } from '../../../sim-core/teaching/read-answers.ts';
import { MAX_ANSWER_LENGTH, writeAnswers } from '../../../sim-core/teaching/submission.ts';
import {
  note,
  noteAttempt,
  noteRateGuess,
  notePrediction,
  noteText,
} from '../../session/answers/give-answers.ts';
import { notebook, studentName } from '../../session/answers/notebook.ts';
import { installStorage, type FakeStorage } from '../../testing/fake-storage.ts';
import { hasConflict, restoreAnswers } from './restore-answers.ts';

const FIRST: LessonAnswer = {
  lesson: 'store/counter',
  variant: 'put',
  seed: 1,
  parameters: {},
  choice: 0,
  sure: 'sure',
};
const SECOND: LessonAnswer = { ...FIRST, choice: 1, sure: 'guess' };
const OTHER_RUN: LessonAnswer = { ...SECOND, seed: 2 };
const WRONG_GUESS = { challenge: 'predict/quorum', guesses: { four: 'yes' } };
const RIGHT_GUESS = { challenge: 'predict/quorum', guesses: { four: 'no' } };
const FAILED = { challenge: 'order/lock', tiles: ['b', 'a'] };
const SOLVED = { challenge: 'order/lock', tiles: ['a', 'b'] };

let storage: FakeStorage;

beforeEach(() => {
  storage = installStorage(notebook, studentName);
});

afterEach(() => {
  installStorage(notebook, studentName);
  vi.unstubAllGlobals();
});

function storeElsewhere(...answers: readonly unknown[]): void {
  storage.setItem('lightcone.answers', JSON.stringify({ answers }));
}

function storedAnswers(): unknown[] {
  return (JSON.parse(storage.getItem('lightcone.answers')!) as { answers: unknown[] }).answers;
}

test('the first prediction and first rate guess count, even from another tab', () => {
  storeElsewhere(FIRST);
  expect(notePrediction(SECOND)).toEqual(FIRST);
  noteRateGuess(SECOND, 40);
  noteRateGuess(SECOND, 90);
  expect(notePrediction(OTHER_RUN)).toBeNull();
  expect(storedAnswers()).toEqual([{ ...FIRST, often: 40 }, OTHER_RUN]);
});

test('a prediction challenge counts once, and other challenges store the best attempt', () => {
  storeElsewhere(WRONG_GUESS, FAILED);
  expect(noteAttempt({ ...RIGHT_GUESS, points: 6 })).toBe(false);
  for (const attempt of [{ ...SOLVED, points: 6 }, { ...SOLVED, points: 3 }, FAILED]) {
    expect(noteAttempt(attempt)).toBe(true);
  }
  expect(storedAnswers()).toEqual([WRONG_GUESS, { ...SOLVED, points: 6 }]);
});

test('unsaved answers are merged with another tab’s when storage has room again', () => {
  storage.isFull = true;
  notePrediction(SECOND);
  noteAttempt({ ...SOLVED, points: 6 });
  noteText('pack/why', '', 'Mine.');
  storage.isFull = false;
  storeElsewhere(FIRST, FAILED, { question: 'pack/why', text: 'Theirs.' });
  notebook.sync();
  expect(storedAnswers()).toEqual([
    FIRST,
    { ...SOLVED, points: 6 },
    { question: 'pack/why', text: 'Theirs. Mine.' },
  ]);
});

test('answers and fields that this version does not know are written back', () => {
  const unknown = [{ essay: 'x' }, null, { lesson: 'store/counter' }];
  storage.setItem('lightcone.answers', JSON.stringify({ streak: 3, answers: unknown }));
  notePrediction(FIRST);
  expect(notebook.getState().answers).toEqual([FIRST]);
  expect(JSON.parse(storage.getItem('lightcone.answers')!)).toEqual({
    streak: 3,
    answers: [...unknown, FIRST],
  });
});

test('restoring adds answers, points and the name, and replaces no prediction', async () => {
  storeElsewhere(FIRST, WRONG_GUESS, FAILED);
  const file = { name: 'Ada', answers: [SECOND, OTHER_RUN, RIGHT_GUESS, SOLVED] };
  const { added, graded } = restoreAnswers(file, async () => 6);
  await graded;
  expect(added).toBe(1);
  expect(storedAnswers()).toEqual([FIRST, WRONG_GUESS, { ...SOLVED, points: 6 }, OTHER_RUN]);
  expect(studentName.getState()).toBe('Ada');
});

test('undoing a restore keeps earlier and later answers', async () => {
  storeElsewhere(FAILED);
  const file = { name: 'Ada', answers: [FIRST, SOLVED, RIGHT_GUESS] };
  const restoration = restoreAnswers(file, async () => 6);
  await restoration.graded;
  note(OTHER_RUN);
  restoration.undo();
  expect(storedAnswers()).toEqual([FAILED, OTHER_RUN]);
  expect(studentName.getState()).toBe('');
});

test('points that arrive after an undo are dropped', async () => {
  storeElsewhere(FAILED);
  const restoration = restoreAnswers({ answers: [SOLVED] }, async () => 6);
  restoration.undo();
  await restoration.graded;
  expect(storedAnswers()).toEqual([FAILED]);
});

test('restoring adds the other sketches of a set, and keeps the first answer to each', () => {
  const first = { sketch: 'mine/set', number: 1, text: 'P: a', replies: { 'lamport a': '2' } };
  const again = { ...first, replies: { 'lamport a': '1' } };
  const second = { ...first, number: 2 };
  storeElsewhere(first);
  const { added, undo } = restoreAnswers({ answers: [again, second] }, async () => null);
  expect([added, notebook.getState().answers]).toEqual([1, [first, second]]);
  expect(hasConflict([first], again)).toBe(true);
  undo();
  expect(notebook.getState().answers).toEqual([first]);
});

test('two tabs’ longest texts in one field can be handed in', () => {
  for (const letter of 'ab') noteText('pack/why', '', letter.repeat(MAX_ANSWER_LENGTH));
  const { answers } = notebook.getState();
  expect(JSON.stringify(answers)).toContain('aa bb');
  const read = readAnswers(writeAnswers({ answers }));
  expect(JSON.stringify(read)).toContain('aa bb');
});
