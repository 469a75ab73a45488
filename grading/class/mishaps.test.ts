/** A class in which everything goes wrong, and the flags and points of its rows. */
import { parse } from 'csv-parse/sync';
import { expect, test } from 'vitest';
import { writePack } from '../../sim-core/teaching/pack.ts';
import { deriveId } from '../../sim-core/teaching/step-id.ts';
import { EMPTY_FOLDER } from '../downloads/readers/input.ts';
import { toItems } from '../downloads/testing/submissions.ts';
import { applyTextCredits, listFreeText } from './free-text.ts';
import { writeGradebook } from './gradebook.ts';
import { toJsonReport } from './json-report.ts';
import { createProgress } from './progress.ts';
import { explain, gradeAnswers, handIn, PUT, RACES, UPDATE } from './testing/grade-answers.ts';

const toRows = (graded) => parse(writeGradebook(graded), { bom: true, columns: true });
const listFlags = async (files) => (await gradeAnswers(toItems(files))).students[0].flags;
const like = (pattern) => expect.stringMatching(pattern);

test('a class of twelve with every mishap gets twelve right rows', async () => {
  const files = {
    'ada/ada.json': handIn('Ada', [PUT, explain('The key exists, "I think".')]),
    'ben/races.json': writePack(RACES, 'without'),
    // The lecturer has corrected a choice since, and has removed a question.
    'cy/cy.json': handIn('Cy', [
      { ...PUT, text: 'ptu' },
      { question: 'races/gone', text: 'Old' },
    ]),
    'dan.json': '',
    'eve.json': handIn('Eve', [PUT]).slice(0, -40),
    'fay.pdf': '%PDF-1.7',
    'gus.json': handIn('Gus', []),
    'hal.json': handIn('Hal', [UPDATE]),
    'hal (1).json': handIn('Hal', [PUT], '04-19'),
    'jo.json': handIn('Jo', [{ ...PUT, flag: 'shown' }]),
    'wei-li.json': handIn('Wei Li', [PUT]),
    'wei-li (1).json': handIn('wei li', [UPDATE], '03-02'),
  };
  const inClass = Object.entries(files).map(([path, text]) => [
    `Races, week 3 (late)/${path}`,
    text,
  ]);
  const empty = { path: 'handed-in/Races, week 3 (late)/ivy', ...EMPTY_FOLDER };
  const [which, ...others] = RACES.steps;
  const pack = { ...RACES, steps: [{ ...which, ids: ['ptu', 'update'].map(deriveId) }, ...others] };
  const rows = toRows(await gradeAnswers([...toItems(Object.fromEntries(inClass)), empty], pack));
  expect(rows.map(({ Name, Right, Flags }) => [Name, Right, Flags])).toEqual([
    ['Ada', '1', ''],
    ['ben', '0', like(/races.json: This is a course’s file/)],
    ['Cy', '1', ''],
    ['Eve', '0', like(/eve.json: .*cannot be read/)],
    ['Gus', '0', like(/gus.json has no answers/)],
    ['Hal', '1', like(/question 1 was changed: .*hal.json, .* has the wrong answer “update”/)],
    ['ivy', '0', like(/This folder is empty/)],
    ['Jo', '1', like(/^Question 1: .* shown the correct answer/)],
    ['wei li (wei-li (1))', '0', like(/^2 rows have this name/)],
    ['Wei Li (wei-li)', '1', like(/^2 rows have this name/)],
    ['(dan)', '0', like(/This file is empty/)],
    ['(fay.pdf)', '0', like(/This is not a text file/)],
  ]);
  expect(new Set(rows.map((row) => row['Out of']))).toEqual(new Set(['3']));
  expect(rows[0]).toMatchObject({ '2. Text': 'The key exists, "I think".', 'Not marked': '1' });
  expect(rows[5].Saved).toBe('2027-03-01 10:15 UTC | 2027-04-19 10:15 UTC');
});

test('a later file hides no flag, and the mark stays', async () => {
  const sketch = { sketch: 'races/clocks', number: 1, text: RACES.steps[2].rows, replies: {} };
  const first = [
    { ...PUT, flag: 'shown' },
    { ...explain('So.'), flag: 'repeated' },
    { ...sketch, flag: 'shown' },
  ];
  const files = {
    'ada/a.json': handIn('Ada', first),
    'ada/b.json': handIn('Ada', [PUT, explain('So.'), sketch], '03-02'),
    'ben/a.json': handIn('Ben', [PUT]),
  };
  const [ada] = toJsonReport(await gradeAnswers(toItems(files))).students;
  expect(ada).toMatchObject({ right: 1, saved: ['2027-03-01T10:15:00Z', '2027-03-02T10:15:00Z'] });
  expect(ada.flags).toEqual([
    'Questions 1 and 3: the student’s browser had shown the correct answer first.',
    'Question 2: the student deleted an answer, and answered again.',
  ]);
});

test('changed replies to a sketch are flagged', async () => {
  const sketch = { sketch: 'races/clocks', number: 1, text: RACES.steps[2].rows };
  const flags = await listFlags({
    'a.json': handIn('Ada', [{ ...sketch, replies: { a: '2' } }]),
    'b.json': handIn('Ada', [{ ...sketch, replies: { a: '1' } }], '03-02'),
  });
  expect(flags).toEqual([like(/count as one student/), like(/question 3 was changed: .*a.json/)]);
});

test('answers to no question of the course are flagged', async () => {
  const flags = await listFlags({
    'a.json': handIn('Ada', [{ question: 'races/gone', text: 'A' }]),
  });
  expect(flags).toEqual(['None of the answers is to a question of this course.']);
});

test('points belong to the question and the text that were marked', async () => {
  const pack = { ...RACES, steps: [...RACES.steps, { question: 'how', ask: 'How?' }] };
  const grade = (text) => {
    const ada = handIn('Ada', [explain(text), { question: 'races/how', text }]);
    return gradeAnswers(toItems({ 'a.json': ada, 'b.json': handIn('Ben', [PUT]) }), pack);
  };
  const graded = await grade('So.');
  const credits = { [listFreeText(graded)[0].texts[0].key]: 0.75 };
  const marked = applyTextCredits(graded, credits);
  expect(toRows(marked)).toMatchObject([
    { Points: '0.75', 'Out of': '4', '2. Why?': '0.75', '2. Text': 'So.', '4. How?': 'not marked' },
    { Points: '1', 'Out of': '4', '2. Why?': '' },
  ]);
  expect(listFreeText(marked)).toEqual(listFreeText(graded));
  expect(toRows(applyTextCredits(await grade('Not so.'), credits))[0].Points).toBe('0');
});

test('an interruption among the answers keeps the rows before it', async () => {
  const stopper = new AbortController();
  const onProgress = ({ text }) => text.includes('1 of 2') && stopper.abort();
  const items = toItems({ 'a.json': handIn('Ada', [PUT]), 'b.json': handIn('Ben', [PUT]) });
  const graded = await gradeAnswers(items, RACES, { onProgress, signal: stopper.signal });
  expect(toRows(graded)).toMatchObject([
    { Name: 'Ada', Points: '1', Flags: '' },
    { Name: 'Ben', Points: 'not graded', Flags: like(/interrupted/) },
  ]);
});

test('the estimate counts only the students of this job', () => {
  let time = 0;
  const describe = createProgress('Grading code', 40, () => time);
  expect(describe(10).text).toBe('Grading code: 10 of 40 students');
  time = 12_000;
  expect(describe(12).text).toBe('Grading code: 12 of 40 students, about 3 minutes left');
  expect(describe(30).text).toBe('Grading code: 30 of 40 students, about 6 seconds left');
});
