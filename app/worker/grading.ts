/**
 * Challenge grading. The graders are loaded on first use. A run that shows why an attempt is wrong
 * is sent to the page like any other, although its scenario may not be a lesson.
 */
import { scenariosAround } from '../../scenarios/load.ts';
import { LOADERS } from '../../scenarios/loaders.ts';
import { ok, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { Graded, ShownBy } from '../../sim-core/teaching/challenge.ts';
import type { Ask, ShownRun, Tell } from './messages.ts';
import { showRun } from './shown-run.ts';

type GradeAsk = Extract<Ask, { ask: 'grade' }>;

/** Scenario of the latest such run, or null if it is a lesson. */
let shown: Scenario | null = null;

export async function tellGrade({ id, attempt }: GradeAsk): Promise<Tell> {
  const { gradeAnything } = await import('../../scenarios/challenges/load.ts');
  return toldGrade(id, await gradeAnything(attempt));
}

export function toldGrade(id: number, graded: Result<Graded>): Tell {
  if (!graded.ok) return { tell: 'wrong', id, error: graded.error };
  const { shownBy, ...grade } = graded.value;
  const run = shownBy ? show(shownBy) : ok(null);
  if (!run.ok) return { tell: 'wrong', id, error: run.error };
  return { tell: 'grade', id, grade: { ...grade, shownBy: run.value } };
}

/** Returns the scenarios to search for this id, including that of the latest graded run. */
export async function scenariosFor(id: string): Promise<readonly Scenario[]> {
  return shown?.lesson.id === id ? [shown] : scenariosAround(id);
}

function show({ scenario, spec }: ShownBy): Result<ShownRun> {
  const [family = ''] = scenario.lesson.id.split('/');
  shown = Object.hasOwn(LOADERS, family) ? null : scenario;
  return showRun([scenario], spec);
}
