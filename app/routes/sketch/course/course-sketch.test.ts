/** Tests of a sketch as a step of the open course, and of its stored answer. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readSketchLink } from '../../../../sim-core/sketches/notation/link.ts';
import { readAnswers } from '../../../../sim-core/teaching/read-answers.ts';
import { writeAnswers } from '../../../../sim-core/teaching/submission.ts';
import { course, leaveCourse } from '../../../session/course.ts';
import { enterCourse } from '../../../session/courses/enter-course.ts';
import { listStopsAfter } from '../../../session/courses/presented-stops.ts';
import { notebook } from '../../../session/answers/notebook.ts';
import { installStorage, type FakeStorage } from '../../../testing/fake-storage.ts';
import { findCourseSketch } from './course-sketch.ts';

const TEXTS = ['P: a + b', 'P: c'];
const generate = { kind: 'diagram', level: 1, count: 2, seed: 0, texts: TEXTS };
const PACK = {
  id: 'mine',
  title: 'Mine',
  steps: [
    { lesson: 'store/counter' },
    { sketch: 'set', title: 'Stamps', generate },
    { question: 'why', ask: 'Why?' },
    { lesson: 'store/aba' },
  ],
};

let storage: FakeStorage;

beforeEach(() => {
  storage = installStorage(notebook);
  enterCourse(PACK);
});

afterEach(() => {
  leaveCourse();
  vi.unstubAllGlobals();
});

function open(number: number, text = TEXTS[number - 1]) {
  const link = { step: 'mine/set', number, text };
  return findCourseSketch(link, course.getState().open, notebook.getState().answers);
}

test('a set leads from the lesson before it, through its sketches, to the next step', () => {
  const spec = { scenario: 'store/counter', parameters: {}, interventions: [] };
  const [{ href }, ...later] = listStopsAfter(spec);
  expect(later).toEqual([]);
  expect(readSketchLink(href.split('?')[1])).toMatchObject({
    number: 1,
    ask: true,
    text: TEXTS[0],
  });
  expect(open(1)).toMatchObject({ title: 'Stamps: 1 of 2', previous: '#/store/counter' });
  expect(open(1).next.href).toBe('#/sketch?step=mine%2Fset&number=2&ask=1&text=P:+c');
  // The question keeps the number that it has without the sketches.
  expect(open(2)).toMatchObject({ previous: href, next: { href: '#/teach?course=mine&step=2' } });
});

test('a link with another text or number is not the course’s step', () => {
  expect([open(1, TEXTS[1]), open(3, TEXTS[0]), open(0, TEXTS[0])]).toEqual([null, null, null]);
});

test('the first Check of each sketch counts, also if it was in another tab', () => {
  const stale = open(2);
  const elsewhere = { sketch: 'mine/set', number: 2, text: TEXTS[1], replies: { set: ['m'] } };
  const damaged = { ...elsewhere, number: 1, replies: { set: 7 } };
  storage.setItem('lightcone.answers', JSON.stringify({ answers: [elsewhere, damaged] }));
  stale.save({ set: [] });
  open(1).save({ stamp: '1' });
  open(1).save({ stamp: '2' });
  expect([open(1).replies, open(2).replies]).toEqual([{ stamp: '1' }, { set: ['m'] }]);
  expect(notebook.getState().unreadable).toEqual([damaged]);
});

test('a corrected text is asked again, and its answer replaces the earlier one', () => {
  open(1).save({ stamp: '1' });
  enterCourse({ ...PACK, steps: [{ sketch: 'set', rows: 'P: z' }] });
  expect(open(1, 'P: z').replies).toBeNull();
  open(1, 'P: z').save({ stamp: '2' });
  expect(notebook.getState().answers).toMatchObject([{ text: 'P: z', replies: { stamp: '2' } }]);
});

test('an overlong reply leaves the submission readable', () => {
  open(1).save({ stamp: '1'.repeat(5000) });
  expect(readAnswers(writeAnswers({ answers: notebook.getState().answers })).ok).toBe(true);
});
