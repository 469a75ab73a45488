/** The class job on a course with sketches. */
import { expect, test } from 'vitest';
import { SEMESTER } from '../../scenarios/courses/semester.ts';
import { writePack } from '../../sim-core/teaching/pack.ts';
import { writeAnswers } from '../../sim-core/teaching/submission.ts';
import { toItems } from '../downloads/testing/submissions.ts';
import { gradeClass } from './grade-class.ts';
import { writeGradebook } from './gradebook.ts';
import { toJsonReport } from './json-report.ts';
import { describeMissedCells } from './sketch-summary.ts';
import { describeColumn, describeScore, labelMark } from './summary.ts';

const TEXTS = ['P: a>m\nQ: b<m\nask: lamport', 'P: a\nQ: b\nask: lamport'];
const PACK = {
  id: 'time',
  title: 'Time',
  steps: [
    { question: 'who', ask: 'Who?', choices: ['P', 'Q'] },
    {
      sketch: 'set',
      title: 'Stamps',
      generate: { kind: 'diagram', level: 1, count: 2, seed: 0, texts: TEXTS },
    },
  ],
  solutions: { who: { choice: 0 } },
};

const WHO = { question: 'time/who', choice: 0, text: 'P' };

function stamp(number, b, text = TEXTS[number - 1]) {
  return { sketch: 'time/set', number, text, replies: { 'lamport a': '1', 'lamport b': b } };
}

const handIn = (name, ...answers) => writeAnswers({ name, pack: 'time', answers });

function grade(files, subject = { pack: PACK }) {
  const lessons = [{ id: 'store/client-order', title: 'Order', variants: [], parameters: [] }];
  return gradeClass(toItems(files), subject, {
    library: { lessons, challenges: [], load: async () => [] },
    advice: { forPack: 'Name the pack.' },
    onProgress() {},
  });
}

const CLASS = {
  'ada.json': handIn('Ada', WHO, stamp(1, '2'), stamp(2, '1')),
  'bob.json': handIn('Bob', WHO, stamp(1, '1'), stamp(2, '1')),
  'cy.json': handIn('Cy', stamp(1, '3')),
  'di.json': handIn('Di', WHO),
};

test('the points include partial credit, and “Right” counts whole answers', async () => {
  const graded = await grade(CLASS);
  expect(graded.students.map((one) => [describeScore(one), labelMark(one.marks[1])])).toEqual([
    ['2 of 2', 'right'],
    ['1.75 of 2', 'partly right'],
    ['0.25 of 2', 'partly right'],
    ['1 of 2', 'not answered'],
  ]);
  expect(describeColumn(graded, 1)).toBe('1 of 3 right, mean 67%');
  const rows = writeGradebook(graded).trim().split('\r\n');
  expect(rows.map((row) => row.split(',').slice(3, 8).join())).toEqual([
    'Right,Out of,Points,1. Who?,2. Stamps',
    '2,2,2,1,1',
    '1,2,1.75,1,0.75',
    '0,2,0.25,,0.25',
    '1,2,1,1,',
  ]);
});

test('an answer from 0.4.0 to a sketch that it misread counts, with a flag', async () => {
  const text = 'A:  |-W(x)1-|\n读者甲:       |-R(x)0-|\nask: linearizable';
  const pack = { id: 'time', title: 'Time', steps: [{ sketch: 'wide', rows: text }] };
  const say = (name, linearizable, fields = {}) =>
    handIn(name, { sketch: 'time/wide', number: 1, text, replies: { linearizable }, ...fields });
  const files = {
    'ada.json': say('Ada', 'yes'),
    'bob.json': say('Bob', 'no'),
    'cy.json': say('Cy', 'yes', { reading: 2 }),
    'di.json': say('Di', 'no', { reading: 2 }),
  };
  const { students } = await grade(files, { pack });
  const flag = expect.stringMatching(/^Question 1: Lightcone 0\.4\.0 misread .* both count/);
  expect(students.map(({ marks, flags }) => [marks[0].mark, flags])).toEqual([
    ['right', [flag]],
    ['right', [flag]],
    ['wrong', []],
    ['right', []],
  ]);
});

test('the reports name the cells that the class got wrong', async () => {
  const graded = await grade(CLASS);
  expect(describeMissedCells(graded)).toMatchObject([
    { who: '2 of 3 wrong', words: 'Question 2, sketch 1. Lamport stamp of b: 2' },
  ]);
  const { students, missed, commonest } = toJsonReport(graded);
  expect(missed).toMatchObject([{ question: 2, sketch: 1, cell: 'lamport b', students: 2, of: 3 }]);
  expect(commonest).toEqual([]);
  expect(students[2]).toMatchObject({
    right: 0,
    points: 0.25,
    marks: [null, 'wrong'],
    credits: [null, 0.25],
    said: [null, '1 of 2 cells; not answered'],
    sketches: [null, [{ right: 1, of: 2, wrong: [{ said: '3', right: '2' }] }, null]],
  });
});

test('another text is flagged, with the number of students who share it', async () => {
  const earlier = 'P: a b\nask: lamport';
  const easy = 'P: a\nask: lamport';
  const { students } = await grade({
    'ada.json': handIn('Ada', stamp(1, '2', earlier)),
    'bob.json': handIn('Bob', stamp(1, '2', earlier)),
    'cy.json': handIn('Cy', stamp(1, '', easy), stamp(2, '', easy)),
    'di.json': handIn('Di', stamp(1, '2')),
  });
  expect(students.map(({ marks }) => marks[1].credit)).toEqual([0.5, 0.5, 0.5, 0.5]);
  expect(students.map(({ flags }) => flags.join(' '))).toEqual([
    expect.stringMatching(/^Question 2, sketch 1: .* 1 other student .* marked as submitted\.$/),
    expect.stringContaining('1 other student'),
    expect.stringMatching(/sketch 1: .* no other student .* sketch 2: .* counts as zero\.$/),
    '',
  ]);
});

test('the sketches of a set may come in separate submissions', async () => {
  const files = { 'a.json': handIn('Ada', stamp(1, '2')), 'b.json': handIn('Ada', stamp(2, '1')) };
  expect((await grade(files)).students).toMatchObject([
    { marks: [null, { credit: 1 }], flags: [] },
  ]);
});

test('a student’s copy of the course does not supply the sketches', async () => {
  const files = {
    'Ada Lovelace_1_assignsubmission_file/answers.json': handIn('Ada', stamp(1, '2')),
    'Ada Lovelace_1_assignsubmission_file/course.json': writePack(PACK, 'without'),
  };
  const [{ marks }] = (await grade(files, { known: [] })).students;
  expect(marks).toMatchObject([{ mark: 'unread', reason: expect.stringMatching(/Name the pack/) }]);
});

test('a built-in course counts a step with sketches only once it is handed in', async () => {
  const run = { variant: 'any', seed: 1, parameters: {}, choice: 0, sure: 'sure' };
  const lesson = { lesson: 'store/client-order', ...run };
  const { sketch, rows } = SEMESTER.steps.find((step) => 'rows' in step);
  const answer = { sketch: `semester/${sketch}`, number: 1, text: rows, replies: {} };
  const released = await grade({ 'a.json': handIn('Ada', lesson) }, { pack: SEMESTER });
  expect(released.asked.map(({ id }) => id)).toEqual([lesson.lesson]);
  expect(writeGradebook(released)).not.toContain('Points');
  const { asked } = await grade({ 'a.json': handIn('Ada', lesson, answer) }, { pack: SEMESTER });
  expect(asked.map(({ id }) => id)).toEqual([lesson.lesson, answer.sketch]);
});
