/** Grading of one source against one assignment. The terminal and the page both call this. */
import { loadAssets } from '../quickjs/assets.ts';
import { DEFAULT_LIMITS, loadIsolatedProgram } from '../quickjs/load.ts';
import { loadBuiltIn } from '../scenarios/assignments/all.ts';
import { selectRoles } from '../sim-core/authoring/program/combine.ts';
import type { Program } from '../sim-core/authoring/program/program.ts';
import { createScenario } from '../sim-core/authoring/scenario/create-scenario.ts';
import { listsKeys } from '../sim-core/authoring/scenario/faithful/lists-keys.ts';
import { readTokens } from '../sim-core/authoring/scenario/source-tokens.ts';
import { finish, type ProgressListener } from '../sim-core/base/computation.ts';
import { ok, type Result } from '../sim-core/base/result.ts';
import { packCode } from '../sim-core/spec/protocol-code.ts';
import { leaveUnmarked } from '../sim-core/teaching/code-grade.ts';
import { gradeCode } from '../sim-core/teaching/grading/grade-code.ts';
import type { ExplainedGrade, LoadedAssignment } from '../sim-core/teaching/grading/grade-code.ts';
import type { AssignmentOrigin, GradeTask } from './task.ts';

/** The result has a `counterexample` that is not plain data. Drop it before posting the rest. */
export async function gradeSource(
  { assignment, source, isTrusted = false, options }: GradeTask,
  onProgress?: ProgressListener,
): Promise<ExplainedGrade> {
  const loaded = await loadAssignment(assignment);
  if (!loaded.ok) return leaveUnmarked(`The assignment has an error. ${loaded.error}`);
  const submission = await loadProgram(source, isTrusted);
  return finish(gradeCode(loaded.value, submission, packCode(source), options), onProgress);
}

/** Each submission loads its own copy, so that no mark depends on the submissions before it. */
export async function loadAssignment(origin: AssignmentOrigin): Promise<Result<LoadedAssignment>> {
  const program =
    'id' in origin
      ? ok(loadBuiltIn(origin.id))
      : await loadProgram(origin.source, origin.isTrusted);
  if (!program.ok) return program;
  const scenario = createScenario(program.value, null);
  if (!scenario.ok) return scenario;
  const { lesson, checkLongTimers } = scenario.value;
  const longTimers = checkLongTimers?.(lesson.variants[0]?.id ?? '');
  if (longTimers?.ok === false) return longTimers;
  const build = program.value.build({ variant: null, parameters: {} });
  const named = 'roles' in origin ? origin.roles : [];
  const roles = build.ok ? selectRoles(build.value.declaration, named) : build;
  if (!roles.ok) return roles;
  const seesOrder = 'source' in origin && listsKeys(readTokens(packCode(origin.source)));
  return ok({ program: program.value, roles: roles.value, listsKeys: seesOrder });
}

async function loadProgram(source: string, isTrusted: boolean): Promise<Result<Program>> {
  if (isTrusted) {
    const { loadTrustedProgram, whyQuickJS } =
      await import('../sim-core/authoring/source/load-trusted.ts');
    if (whyQuickJS(source) === null) return loadTrustedProgram(source);
  }
  // The grader has its own budget.
  return loadIsolatedProgram(await loadAssets(), source, { ...DEFAULT_LIMITS, total: Infinity });
}
