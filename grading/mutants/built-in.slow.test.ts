/** The test of the built-in assignments' graders. */
import { expect, test } from 'vitest';
import { ASSIGNMENTS } from '../../scenarios/assignments/all.ts';
import { readAssignment } from '../../scenarios/testing/assignment-answers.ts';
import { chooseShare } from '../../sim-core/testing/depth.ts';
import { gradeSource } from '../grade-source.ts';
import { listProblems } from './report.ts';
import { testGrader } from './test-grader.ts';

async function gradeAll(tasks) {
  const grades = [];
  for (const task of tasks) grades.push(await gradeSource(task));
  return grades;
}

test.each(chooseShare('graders', ASSIGNMENTS))(
  'every mutant of $id fails, or has a reason to pass',
  async ({ id }) => {
    const { value: report } = await testGrader({ id }, readAssignment(id), gradeAll);
    expect(report.survivors.filter(({ mark, reason }) => mark !== 'right' || !reason)).toEqual([]);
    expect(listProblems(report)).toEqual([]);
    expect(report.mutants).toBeGreaterThan(10);
    expect(report.solution.checked.isComplete).toBe(true);
  },
);
