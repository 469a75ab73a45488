/**
 * The last check before an assignment is handed out. Markers can be in the wrong place, so only the
 * grader can tell that the students' copy still has a solution.
 */
import type { CodeGrade } from '../sim-core/teaching/code-grade.ts';
import type { GradeTask } from './task.ts';

const PASSES =
  'The students’ copy passes the grader as it is, so it still has a solution. Put the whole ' +
  'solution between // BEGIN SOLUTION and // END SOLUTION, or add a claim that the copy violates.';

/** Returns the reason not to hand out a students' copy, or null. Its code runs in the sandbox. */
export async function checkStarter(
  starter: string,
  grade: (task: GradeTask) => Promise<CodeGrade | undefined>,
): Promise<string | null> {
  const assignment = { source: starter, isTrusted: false };
  const graded = await grade({ assignment, source: starter, options: { skipsShrinking: true } });
  return graded?.mark === 'right' ? PASSES : null;
}
