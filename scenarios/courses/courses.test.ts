/** The built-in courses name lessons and variants that exist. */
import { describe, expect, it } from 'vitest';
import { listCells, formatAnswer } from '../../sim-core/sketches/notation/answer-key.ts';
import { listNumberedSteps, writePack } from '../../sim-core/teaching/pack.ts';
import { readPack } from '../../sim-core/teaching/read-pack.ts';
import { completeSketchStep, poseSketch } from '../../sim-core/teaching/sketch-texts.ts';
import { findStepAnswer } from '../../sim-core/teaching/step-answers.ts';
import { getStepId } from '../../sim-core/teaching/step-id.ts';
import { ASSIGNMENTS } from '../assignments/all.ts';
import { CATALOGUE } from '../catalogue.ts';
import { COURSES } from './all.ts';
import { SEMESTER } from './semester.ts';
import { SYLLABUS } from './syllabus.ts';

const LESSON_IDS = CATALOGUE.map(({ id }) => id);

describe.each(COURSES)('$title', (course) => {
  const lessons = course.steps.flatMap((step) => ('lesson' in step ? [step] : []));

  it('lists only existing lessons, each once', () => {
    const names = lessons.map(({ lesson }) => lesson);
    expect(names.filter((name) => !LESSON_IDS.includes(name))).toEqual([]);
    expect(names.length).toBeGreaterThan(8);
    expect(new Set(names).size).toBe(names.length);
  });

  it('names only existing variants', () => {
    for (const { lesson, variant } of lessons) {
      if (variant === undefined) continue;
      const variants = CATALOGUE.find(({ id }) => id === lesson)?.variants ?? [];
      expect(variants.map(({ id }) => id)).toContain(variant);
    }
  });

  it('has a note on every lesson', () => {
    expect(lessons.filter(({ text }) => !text)).toEqual([]);
  });

  it('quotes only current titles of lessons and variants', () => {
    const titles = CATALOGUE.flatMap((one) => [one, ...one.variants]).map(({ title }) => title);
    const quoted = course.steps.flatMap(({ text }) => text?.match(/(?<=“)[^”]+/g) ?? []);
    expect(quoted.filter((title) => !titles.includes(title))).toEqual([]);
  });

  // Links and submissions refer to a step by its number.
  it('keeps its released steps', async () => {
    const steps = listNumberedSteps(course).map(
      ({ text: _text, ...step }) => `${JSON.stringify(step)}\n`,
    );
    await expect(steps.join('')).toMatchFileSnapshot(`testdata/${course.id}.txt`);
  });

  it('round-trips through the pack format', () => {
    expect(readPack(writePack(course, 'with solutions'), completeSketchStep)).toEqual({
      ok: true,
      value: { pack: course, notices: [] },
    });
  });
});

// Compares with a count instead of the catalogue, so that a new lesson needs no edit outside its
// family.
it('has nineteen Raft lessons in the semester course', () => {
  const lessons = COURSES[1]!.steps.flatMap((step) => ('lesson' in step ? [step.lesson] : []));
  expect(lessons.filter((id) => id.startsWith('raft/'))).toHaveLength(19);
});

it('has every classic and every assignment in the fourteen weeks of the syllabus', () => {
  const { steps } = COURSES.find(({ id }) => id === 'syllabus')!;
  const weeks = steps.filter((step) => /^\d/.test(step.heading));
  expect(weeks.map(({ text }) => text.startsWith('Goals: '))).toEqual(Array(14).fill(true));
  expect(steps.map((step) => step.lesson)).toEqual(
    expect.arrayContaining(LESSON_IDS.filter((id) => id.startsWith('classics/'))),
  );
  const assigned = weeks.flatMap(({ text }) => text.match(/(?<=open=).+/) ?? []);
  expect(assigned).toEqual(ASSIGNMENTS.map(({ id }) => id));
  expect(steps.flatMap((step) => step.assignment ?? [])).toEqual(assigned);
});

it.each([
  ['two-puts', { 'concurrent a': 'c, d, g, h, i', 'concurrent b': 'h, i' }],
  ['lagging-replica', { linearizable: 'no', sequential: 'yes', causal: 'yes' }],
  ['next-leader', { 'votes S2': 'S2, S4, S5', 'wins S2': 'yes', 'wins S5': 'no', safe: '3' }],
])('has the manual’s model answer for the sketch %s', (name, answers) => {
  const { rows } = COURSES[1]!.steps.find((step) => step.sketch === name);
  const cells = listCells(poseSketch(rows).value.key);
  const key = Object.fromEntries(cells.map(({ id, answer }) => [id, formatAnswer(answer)]));
  expect(key).toMatchObject(answers);
});

it('has ninety minutes of steps in the single lecture', () => {
  const minutes = COURSES[0]!.steps.map((step) => step.minutes ?? 0);
  expect(minutes.reduce((sum, one) => sum + one, 0)).toBe(90);
});

it.each([SEMESTER, SYLLABUS])('$id counts an answer to its released step on Figure 8', (course) => {
  const lesson = CATALOGUE.find(({ id }) => id === 'raft/figure-8');
  const step = course.steps.find((one) => one.lesson === lesson.id);
  expect(step.variant).toBe(lesson.featured);
  const given = { lesson: lesson.id, variant: 'counts-old-terms', seed: 930, parameters: {} };
  const stepId = getStepId({ lesson: lesson.id });
  for (const answer of [given, { ...given, course: course.id, stepId }])
    expect(findStepAnswer(course, step, lesson, [answer])).toBe(answer);
});
