/**
 * Challenge grading. The graders are loaded on first use. A grade may include a run that shows why
 * the attempt is wrong. That run is sent to the page like any other, although its scenario may not
 * be a lesson.
 */
import { loadScenariosFor } from '../../scenarios/load.ts';
import { SYSTEMS } from '../../scenarios/systems.ts';
import { ok, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import type { Settings } from '../../sim-core/spec/spec.ts';
import type { AttemptResult, FailingRun } from '../../sim-core/teaching/challenge.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';
import { buildRunPayload } from './run-payload.ts';

type GradeRequest = Extract<WorkerRequest, { type: 'grade' }>;

/** Scenario of the latest run that came with a grade, or null if that scenario is a lesson. */
let gradedScenario: Scenario | null = null;

export async function gradeAttempt({ id, attempt }: GradeRequest): Promise<WorkerResponse> {
  const { gradeSubmission } = await import('../../scenarios/challenges/load.ts');
  return toGradeResponse(id, await gradeSubmission(attempt));
}

export function toGradeResponse(id: number, graded: Result<AttemptResult>): WorkerResponse {
  if (!graded.ok) return { type: 'inputError', id, error: graded.error };
  const { shownBy, ...grade } = graded.value;
  const run = shownBy ? showFailingRun(shownBy) : ok(null);
  if (!run.ok) return { type: 'inputError', id, error: run.error };
  return { type: 'grade', id, grade: { ...grade, shownBy: run.value } };
}

/** Returns the scenarios to search for this id, including that of the latest graded run. */
export async function loadScenarios(
  id: string,
  parameters?: Settings,
): Promise<readonly Scenario[]> {
  return gradedScenario?.lesson.id === id ? [gradedScenario] : loadScenariosFor(id, parameters);
}

function showFailingRun({ scenario, spec }: FailingRun): Result<RunPayload> {
  const [family = ''] = scenario.lesson.id.split('/');
  gradedScenario = Object.hasOwn(SYSTEMS, family) ? null : scenario;
  return buildRunPayload([scenario], spec);
}
