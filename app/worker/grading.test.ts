/** Tests of the worker's responses to challenge attempts. */
import { expect, it } from 'vitest';
import { ok } from '../../sim-core/base/result.ts';
import { gradeUnsolved } from '../../sim-core/teaching/grade.ts';
import { scenario as putVersusUpdate } from '../../scenarios/store/lessons/put-versus-update/scenario.ts';
import { describeMachines } from './machines.ts';
import { loadScenarios, gradeAttempt, toGradeResponse } from './grading.ts';

const SPEC = {
  scenario: 'challenges/mine',
  variant: 'both-update',
  parameters: {},
  seed: 1,
  interventions: [],
};

it('grades a submitted attempt', async () => {
  const link = '#/store/last-seat?variant=look-think-update&seed=1';
  const attempt = { challenge: 'make/lost-booking', link };
  expect(await gradeAttempt({ type: 'grade', id: 7, attempt })).toMatchObject({
    type: 'grade',
    id: 7,
    grade: { solved: false, points: 0, shownBy: null },
  });
});

it('returns an error for an unknown challenge', async () => {
  const response = await gradeAttempt({
    type: 'grade',
    id: 7,
    attempt: { challenge: 'mine', tiles: [] },
  });
  expect(response).toMatchObject({ type: 'inputError', id: 7 });
  expect(response.error).toMatch(/^Unknown challenge “mine”/);
});

it('shows a run that is not from a lesson and serves requests about it', async () => {
  const lesson = { ...putVersusUpdate.lesson, id: SPEC.scenario, title: 'Mine' };
  const shownBy = { scenario: { ...putVersusUpdate, lesson }, spec: SPEC };
  const response = toGradeResponse(7, ok(gradeUnsolved('It went wrong.', 'Why?', shownBy)));
  expect(response.grade).toMatchObject({ sentence: 'It went wrong.', hint: 'Why?' });
  expect(response.grade.shownBy).toMatchObject({ spec: SPEC, lesson: { title: 'Mine' } });
  expect(response.grade.shownBy.trace.length).toBeGreaterThan(20);
  const machines = describeMachines(await loadScenarios(SPEC.scenario), {
    type: 'machines',
    id: 8,
    spec: SPEC,
  });
  expect(machines).toMatchObject({ type: 'machines', id: 8 });
});

it('does not replace a lesson with the scenario of a graded run', async () => {
  const spec = { ...SPEC, scenario: putVersusUpdate.lesson.id };
  const shownBy = { scenario: { ...putVersusUpdate }, spec };
  expect(toGradeResponse(7, ok(gradeUnsolved('It went wrong.', 'Why?', shownBy))).type).toBe(
    'grade',
  );
  expect(await loadScenarios(spec.scenario)).not.toContain(shownBy.scenario);
});
