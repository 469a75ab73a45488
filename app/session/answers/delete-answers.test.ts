/** Tests of deleting one course's answers, of its Undo, and of the flag on a repeated answer. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { CARDS } from '../../../scenarios/cards.ts';
import { readAnswers } from '../../../sim-core/teaching/read-answers.ts';
import { writeAnswers } from '../../../sim-core/teaching/submission.ts';
import { chooseDeleted, getCourseAnswers } from '../../routes/teach/progress.ts';
import { restoreAnswers } from '../../routes/teach/restore-answers.ts';
import { installStorage } from '../../testing/fake-storage.ts';
import { resetState } from '../../ui/page/state.ts';
import { notePrediction, noteText } from './give-answers.ts';
import { notebook, studentName, updateAnswers } from './notebook.ts';
import { deleteAnswers, joinsTexts, undoDeletion } from './delete-answers.ts';

const lesson = 'store/counter';
const { seed, variants } = CARDS.find(({ id }) => id === lesson);
const RELEASED = { lesson, variant: variants[0].id, seed, parameters: {}, choice: 0, sure: 'sure' };
const WRONG = { ...RELEASED, course: 'a' };
const RIGHT = { ...WRONG, choice: 1 };
const [A, B] = ['a', 'b'].map((id) => {
  return { id, title: id, steps: [{ lesson }, { question: 'why', ask: 'Why?' }] };
});

beforeEach(() => void installStorage(notebook, studentName));

afterEach(() => {
  resetState();
  vi.unstubAllGlobals();
});

const remove = (pack) => deleteAnswers(pack?.id ?? null, (all) => chooseDeleted(pack, [A, B], all));
const list = (pack) => getCourseAnswers(pack, notebook.getState().answers);

function undoAfterReload() {
  resetState();
  notebook.sync();
  undoDeletion(notebook.getState().deletions.at(-1));
}

test('deleting affects one course, and can be undone after a reload', () => {
  const others = [
    { ...WRONG, course: 'b' },
    { question: 'b/why', text: 'Theirs' },
    { ...RELEASED, isPractice: true },
  ];
  const own = [WRONG, { question: 'a/why', text: 'Mine' }];
  updateAnswers(() => [...own, ...others]);
  studentName.update(() => 'Ada');
  remove(A);
  expect([notebook.getState().answers, studentName.getState()]).toEqual([others, 'Ada']);
  undoAfterReload();
  expect([list(A), list(B), notebook.getState().deletions]).toEqual([own, others.slice(0, 2), []]);
});

test.each([A, null])('an answer of an earlier release stays in its other courses', (pack) => {
  updateAnswers(() => [RELEASED]);
  remove(pack);
  expect([list(A).length, list(B).length]).toEqual([pack ? 0 : 1, 1]);
  undoAfterReload();
  expect(notebook.getState().answers).toEqual([RELEASED]);
});

test('the name goes with the last answer, and comes back with it', () => {
  notePrediction(WRONG);
  studentName.update(() => 'Ada');
  remove(A);
  expect(studentName.getState()).toBe('');
  undoAfterReload();
  expect(studentName.getState()).toBe('Ada');
});

test.each([WRONG, RELEASED])('an answer after a deleted one is handed in with a flag', (first) => {
  updateAnswers(() => [first]);
  remove(A);
  notePrediction(RIGHT);
  const handed = readAnswers(writeAnswers({ answers: list(A) })).value.handed;
  expect(handed.answers).toEqual([{ ...RIGHT, flag: 'repeated' }]);
  notePrediction({ ...RIGHT, course: 'c' });
  expect(notebook.getState().answers.at(-1).flag).toBeUndefined();
});

test('Undo brings back the first prediction, and keeps both free texts', () => {
  notePrediction(WRONG);
  noteText('a/why', '', 'First');
  remove(A);
  notePrediction(RIGHT);
  noteText('a/why', '', 'Second');
  noteText('a/why', 'Second', 'Second try');
  expect(list(A).map(({ flag }) => flag)).toEqual(['repeated', 'repeated']);
  const { deletions, answers } = notebook.getState();
  expect([joinsTexts(deletions[0], answers), joinsTexts(deletions[0], [RIGHT])]).toEqual([
    true,
    false,
  ]);
  undoAfterReload();
  const joined = { question: 'a/why', text: 'First Second try', flag: 'repeated' };
  expect(list(A)).toEqual([WRONG, joined]);
});

test.each([
  [WRONG, undefined],
  [RIGHT, 'repeated'],
])('a file restores a deleted answer, and flags another in its place', (restored, flag) => {
  notePrediction(WRONG);
  remove(A);
  restoreAnswers({ answers: [restored] }, async () => null);
  expect(list(A).map((one) => one.flag)).toEqual([flag]);
});
