/** Tests of storing and removing courses, and of matching answers to their steps. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LessonAnswer } from '../../../sim-core/teaching/answer.ts';
import { writePack, type Pack } from '../../../sim-core/teaching/pack.ts';
import { COURSE_RULES } from '../../session/courses/rules.ts';
import { course, leaveCourse } from '../../session/course.ts';
import { enterCourse } from '../../session/courses/enter-course.ts';
import { installStorage, type FakeStorage } from '../../testing/fake-storage.ts';
import { SAMPLE, shownSample } from '../../testing/sample-run.ts';
import {
  findSolvedCopy,
  storePack,
  packFiles,
  packs,
  removePack,
  undoRemoval,
} from '../../session/courses/packs.ts';
import { getCourseAnswers, isAnswered } from './progress.ts';

const { applyCourseHiding } = COURSE_RULES;
const { scenario: lesson, variant } = SAMPLE;
const PACK: Pack = { id: 'mine', title: 'Mine', steps: [{ lesson, hide: ['text', 'verdicts'] }] };

let storage: FakeStorage;

beforeEach(() => {
  storage = installStorage(packFiles);
});

afterEach(() => {
  leaveCourse();
  vi.unstubAllGlobals();
});

const openedIds = () => packs.getState().opened.map(({ id }) => id);
const storedFiles = () => JSON.parse(storage.getItem('lightcone.packs')!) as unknown[];

test('adding a course drops no other, however many there are and whatever they hold', () => {
  const files = Array.from({ length: 30 }, (_, n) =>
    writePack({ ...PACK, id: `p${n}` }, 'without'),
  );
  const others = [...files, '{"format":"lightcone-pack","version":2}', { future: true }];
  storage.setItem('lightcone.packs', JSON.stringify(others));
  storePack(PACK);
  expect(openedIds()).toHaveLength(31);
  expect(storedFiles().slice(1)).toEqual(others);
});

test('undoing a removal keeps what another tab added and removed since', () => {
  storePack({ ...PACK, id: 'old' });
  storePack(PACK);
  removePack(PACK);
  storage.setItem(
    'lightcone.packs',
    JSON.stringify([writePack({ ...PACK, id: 'new' }, 'without')]),
  );
  undoRemoval();
  expect(openedIds().toSorted()).toEqual(['mine', 'new']);
});

const QUESTIONS = ['who', 'why'].map((question) => ({ question, ask: `${question}?` }));
const STUDENTS: Pack = { ...PACK, steps: QUESTIONS };
const TEACHERS: Pack = { ...STUDENTS, solutions: { who: { text: 'A' }, why: { text: 'B' } } };

test.each<[string, Pack]>([
  ['no solutions', STUDENTS],
  ['no solutions and other steps', PACK],
  ['some of the solutions', { ...STUDENTS, solutions: { who: { text: 'A' } } }],
])('a copy with %s is shown, and the teacher’s copy stays stored', (_, copy) => {
  storePack(TEACHERS);
  storePack(copy);
  storePack(copy);
  expect(storedFiles()).toHaveLength(2);
  expect(packs.getState().opened).toEqual([copy]);
  expect(findSolvedCopy(copy, storedFiles())).toEqual(TEACHERS);
  removePack(copy);
  expect(packs.getState().opened).toEqual([TEACHERS]);
  undoRemoval();
  expect(packs.getState().opened).toEqual([copy]);
  storePack(TEACHERS);
  expect(storedFiles()).toEqual([writePack(TEACHERS, 'with solutions')]);
});

test('a teacher’s newer copy without one of the questions replaces the older copy', () => {
  const newer = { ...PACK, steps: QUESTIONS.slice(1), solutions: { why: { text: 'C' } } };
  storePack(TEACHERS);
  storePack(newer);
  expect(storedFiles()).toEqual([writePack(newer, 'with solutions')]);
});

test('removing a course unhides its lessons and leaves another course open', () => {
  const other = { ...PACK, id: 'other' };
  storePack(other);
  storePack(PACK);
  enterCourse(PACK);
  const shown = shownSample(SAMPLE);
  expect(applyCourseHiding(shown).verdicts).toEqual([]);
  removePack(other);
  expect(course.getState().open?.id).toBe('mine');
  removePack(PACK);
  expect(applyCourseHiding(shown)).toBe(shown);
});

test('a tab leaves its course when another tab removes that course, and only then', () => {
  const removeElsewhere = (id: string) => {
    const kept = storedFiles().filter((file) => JSON.parse(file as string).id !== id);
    storage.setItem('lightcone.packs', JSON.stringify(kept));
    packFiles.sync();
  };
  storePack({ ...PACK, id: 'other' });
  storePack(PACK);
  enterCourse(PACK);
  removeElsewhere('other');
  expect(openedIds()).toEqual(['mine']);
  expect(course.getState().open?.id).toBe('mine');
  removeElsewhere('mine');
  expect(course.getState().open).toBeNull();
});

test('an answer belongs to one step, even if the course repeats its lesson', () => {
  const answer = (seed: number, choice = 0): LessonAnswer => {
    return { lesson, variant, seed, parameters: {}, choice, sure: 'guess' };
  };
  const steps = [
    { lesson, seed: 1 },
    { lesson, seed: 2 },
    { lesson, variant: 'both-put' },
  ];
  const pack = { ...PACK, steps };
  const ticks = (answers: readonly LessonAnswer[]) => {
    return steps.map((step) => isAnswered(step, pack, answers));
  };
  expect(ticks([answer(1)])).toEqual([true, false, false]);
  expect(ticks([answer(2)])).toEqual([false, true, false]);
  expect(ticks([answer(3)])).toEqual([false, false, false]);
  expect(ticks([{ ...answer(2), variant: 'both-put' }])).toEqual([false, false, true]);
  const both = [answer(1), answer(2)];
  expect(getCourseAnswers(pack, [...both, answer(3)])).toEqual(both);
  // A question may have its own parameters, and a step without a seed accepts any seed.
  const once = { ...PACK, steps: [{ lesson }] };
  expect(isAnswered({ lesson }, once, [{ ...answer(3), parameters: { think: 5 } }])).toBe(true);
});
