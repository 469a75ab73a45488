/**
 * The class job on a pack with code. `cli/commands/grade.slow.test.ts` has lessons and questions.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { SYLLABUS } from '../../scenarios/courses/syllabus.ts';
import { loadScenariosFor } from '../../scenarios/load.ts';
import { leaveUnmarked } from '../../sim-core/teaching/code-grade.ts';
import { writePack } from '../../sim-core/teaching/pack.ts';
import { toStudentsCopy } from '../../sim-core/teaching/students-copy.ts';
import { writeAnswers } from '../../sim-core/teaching/submission.ts';
import { toItems } from '../downloads/testing/submissions.ts';
import { gradeSource } from '../grade-source.ts';
import { shareTasks } from '../share-tasks.ts';
import { gradeClass } from './grade-class.ts';
import { writeGradebook } from './gradebook.ts';
import { toJsonReport } from './json-report.ts';
import { describePasses } from './summary.ts';

/** Ruling out the impossible outcome would take seconds. */
const SOLUTION = readFileSync('examples/lesson.ts', 'utf8').replace(/^ *'0': {[^}]*},\n/m, '');
const STARTER = toStudentsCopy(SOLUTION).value;
const FORGETFUL = SOLUTION.replace('me.state.seen.add(id);', '');

const PACK = {
  id: 'bank',
  title: 'Banking',
  steps: [
    { protocol: 'twice', title: 'Twice', source: STARTER, view: { ask: true } },
    { protocol: 'figure', title: 'Only a run', source: STARTER },
    { assignment: 'once', title: 'Once', source: STARTER },
  ],
  solutions: { once: { source: SOLUTION } },
};

const RUN = { variant: 'forgets-requests', seed: 1, parameters: {}, sure: 'sure' };
const tick = (possible, texts) => ({ protocol: 'bank/twice', ...RUN, possible, texts });
const handIn = (name, ...answers) => writeAnswers({ name, pack: 'bank', answers });

async function run(files, subject = { pack: PACK }, grade = gradeSource) {
  const tasks = [];
  const progress = [];
  const start = () => ({ grade: (task) => (tasks.push(task), grade(task)), close() {} });
  const graded = await gradeClass(toItems(files), subject, {
    library: { lessons: CATALOGUE, challenges: [], load: loadScenariosFor },
    gradeAll: shareTasks(1, start),
    options: { seeds: 20, states: 0 },
    isTrusted: false,
    advice: { forCode: '', forAnswers: '', forPack: '' },
    readStarter: async () => '',
    reproduce: () => null,
    onProgress: ({ text }) => progress.push(text),
  });
  const marks = graded.students.map((one) => one.marks.map((marked) => marked?.mark ?? null));
  return { graded, marks, tasks, progress };
}

test('flags answers that were handed in for another course with the same title', async () => {
  const { graded } = await run({
    'Ada.json': handIn('Ada', tick([0, 1])),
    'Ben.json': writeAnswers({ name: 'Ben', pack: 'bank-2', answers: [tick([0])] }),
  });
  expect(graded.students.map(({ flags }) => flags)).toEqual([
    [],
    [expect.stringContaining('handed in for the course “bank-2”, and this course is “bank”')],
  ]);
});

test('marks a pack’s lesson and assignment, with code in or beside the answers', async () => {
  const { graded, marks, tasks, progress } = await run({
    'Ada/answers.json': handIn('Ada', tick([0, 1]), { assignment: 'bank/once', source: SOLUTION }),
    // The choices had another order when Bob answered.
    'Bob/answers.json': handIn('Bob', tick([2, 1], ['20', '10'])),
    'Bob/once.ts': SOLUTION,
    'Cy/answers.json': handIn('Cy', tick([0]), { assignment: 'bank/once', source: FORGETFUL }),
    'Di/answers.json': handIn('Di', { ...tick([0]), variant: 'gone' }),
  });
  expect(graded.asked.map(({ id }) => id)).toEqual(['bank/twice', 'bank/once']);
  expect(marks).toEqual([
    ['right', 'right'],
    ['right', 'right'],
    ['wrong', 'wrong'],
    ['unread', null],
  ]);
  const assignment = { source: SOLUTION, isTrusted: false };
  expect(tasks).toMatchObject([SOLUTION, FORGETFUL].map((source) => ({ assignment, source })));
  expect(progress).toContainEqual(expect.stringMatching(/^Grading code: 2 of 3 students/));
  expect(graded.commonest).toMatchObject([{ marked: { said: '10', right: '10; 20' }, sure: 1 }]);
  expect(describePasses(graded, 1)).toMatch(/“applied at most once”.* in 20 random runs\.$/i);
  const [header, , , cy, di] = writeGradebook(graded).split('\r\n');
  expect(header).toMatch(/,Source,Saved,Not marked,Flags,Notes$/);
  expect(cy).toContain('Question 2 fails applied-at-most-once');
  expect(di).toMatch(
    /^Di,,,0,2,not marked,,.*Question 1 is not marked: The lesson has no variant “gone”/,
  );
});

test('a pack in a student’s upload does not replace the course', async () => {
  const own = { ...PACK, title: 'Edited', solutions: undefined };
  const files = {
    'Ada_1_assignsubmission_file/answers.json': handIn('Ada'),
    'Ada_1_assignsubmission_file/course.json': writePack(own, 'without'),
  };
  expect((await run(files, { known: [{ ...PACK, steps: [] }] })).graded.title).toBe('Banking');
  expect((await run(files, { known: [] })).graded.title).toBeNull();
});

test('only code without an assignment needs one', async () => {
  const needs = async (files) => (await run(files, { known: [] })).graded.needsAssignment;
  expect(await needs({ 'ada.ts': FORGETFUL })).toBe(true);
  expect(await needs({ 'ada.json': '{' })).toBe(false);
});

test('code that gets no mark has the reason in its row', async () => {
  const subject = { assignment: { source: SOLUTION, isTrusted: true } };
  const { graded } = await run({ 'ada.ts': FORGETFUL }, subject, async () =>
    leaveUnmarked('Slow.'),
  );
  expect(writeGradebook(graded)).toMatch(/Not marked,Flags,Notes\r\n.*,0,1,not marked,.*: Slow\./);
  expect(toJsonReport(graded).students).toMatchObject([
    { of: 1, marks: ['unread'], failure: null, reasons: ['Slow.'] },
  ]);
});

test('a built-in course has no column for an assignment that nobody handed in', async () => {
  const answer = { ...RUN, lesson: 'classics/paxos', choice: 0 };
  const steps = [{ lesson: answer.lesson }, { assignment: 'paxos' }];
  const files = { 'ada.json': handIn('Ada', answer) };
  const listColumns = async (id) =>
    (await run(files, { pack: { ...SYLLABUS, id, steps } })).graded.asked.map((one) => one.id);
  expect(await listColumns('syllabus')).toEqual(['classics/paxos']);
  expect(await listColumns('mine')).toEqual(['classics/paxos', 'paxos']);
});
