/** Grades one submission of code. The page and `grade` both use this. */
import { combinePrograms } from '../../authoring/program/combine.ts';
import type { Program } from '../../authoring/program/program.ts';
import { restrictSubmission, type Restriction } from '../../authoring/program/restrict.ts';
import { createScenario } from '../../authoring/scenario/create-scenario.ts';
import type { Computation } from '../../base/computation.ts';
import type { Result } from '../../base/result.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { MinimizeReport } from '../../reports/search.ts';
import { findFailure, type Effort, type Failure } from './find-failure.ts';
import { shrinkProtocol } from '../../explore/shrink-protocol.ts';
import { replayExample } from '../../run/example.ts';

export interface CodeTask extends Effort {
  readonly program: Program;
  readonly roles: readonly string[];
  /** A built-in assignment has one. It also requires a complete search, and shrinks failures. */
  readonly restriction?: Restriction;
}

export interface CodeGrade {
  /** Null if the submission passes. */
  readonly failure: Failure | null;
  readonly counterexample?: { readonly scenario: Scenario; readonly report: MinimizeReport };
}

/** A sandbox's fuel for about 500 steps per seed and one per state. */
export function computeFuel({ seeds, states }: Effort): number {
  return 2e9 + 1e5 * (500 * seeds + states);
}

/** @param code the submission's packed source, for the links of its runs */
export function* gradeCode(
  task: CodeTask,
  submission: Result<Program>,
  code: string,
): Computation<CodeGrade> {
  if (!submission.ok) return reject(submission.error);
  const { program, roles, restriction } = task;
  const own = restriction
    ? restrictSubmission(program, submission.value, restriction)
    : submission.value;
  try {
    const scenario = createScenario(combinePrograms(program, own, roles), code);
    if (!scenario.ok) return reject(scenario.error);
    const failure = yield* findFailure(scenario.value, task, restriction !== undefined);
    return failure && restriction
      ? yield* shrinkFailure(scenario.value, failure, task)
      : { failure };
  } catch (error) {
    // The rest of the class must still be graded.
    return reject(`Lightcone could not finish this check, so check it by hand. ${String(error)}`);
  }
}

function reject(sentence: string): CodeGrade {
  return { failure: { claim: null, sentence, seed: null } };
}

function* shrinkFailure(
  scenario: Scenario,
  failure: Failure,
  { states }: Effort,
): Computation<CodeGrade> {
  const { claim } = failure;
  if (claim === null || failure.isMissing) return { failure };
  const shrunk = yield* shrinkProtocol(scenario, { claim, states, seeds: 3 });
  if (!shrunk.ok || shrunk.value === null) return { failure };
  const report = shrunk.value;
  const { verdict, sentences: steps } = replayExample(scenario, report, report.steps.length);
  const { sentence } = verdict.outcome === 'violated' ? verdict : failure;
  return {
    failure: { ...failure, sentence, steps, shorter: report.shorter },
    counterexample: { scenario, report },
  };
}
