/**
 * Grades one submission of code: random runs of the assignment's workload, a model check of its
 * small workload, more random runs, guided searches, and long runs. The first violation ends the
 * checks.
 */
import { combinePrograms } from '../../authoring/program/combine.ts';
import type { Program } from '../../authoring/program/program.ts';
import { restrictSubmission } from '../../authoring/program/restrict.ts';
import { getDefaultDuration } from '../../authoring/runtime/declare/faults.ts';
import { createScenario } from '../../authoring/scenario/create-scenario.ts';
import { createModel } from '../../authoring/scenario/model/model.ts';
import { assert } from '../../base/assert.ts';
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import type { Computation } from '../../base/computation.ts';
import { count } from '../../base/text/format.ts';
import { canonical } from '../../base/json.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { ok, type Problem, type Result } from '../../base/result.ts';
import { getModel } from '../../explore/exhaustive/search-protocol.ts';
import type { MinimalModel, Scenario } from '../../lesson/scenario.ts';
import { toSeedSpec } from '../../run/steps/example.ts';
import { describeChecked, leaveUnmarked } from '../code-grade.ts';
import type { Checked, CodeGrade, Failure, GradeOptions } from '../code-grade.ts';
import { Budget, countSandboxWork, SECOND } from './budget.ts';
import { Checks, type Subject, type Violation } from './checks.ts';
import { explainFailure, listSteps, type Counterexample } from './explain-failure.ts';
import { checkLongRuns } from './long-runs.ts';

export interface LoadedAssignment {
  readonly program: Program;
  /** The roles under test. */
  readonly roles: readonly string[];
  /** False if its code cannot see the order of the keys in a state or a message. */
  readonly listsKeys: boolean;
}

export interface ExplainedGrade extends CodeGrade {
  readonly counterexample?: Counterexample;
}

const FIRST_SEEDS = 100;
/** With fewer runs in the first share, the second share is larger. */
const FEW_SEEDS = 30;
const MAX_SEEDS = 1000;
const MAX_STATES = 100_000;
const WORK_PER_SEARCH = 100_000;
const TIMED_WORK = 300_000;

/** A simulated minute, in microseconds. */
const EXTRA_DURATION = 60_000_000;

/** Code that uses most of the budget itself is not marked with fewer runs. */
const MIN_SEEDS = 10;

/** A missing possibility fails the code only after `FIRST_SEEDS` runs, or this many states. */
const STATES_FOR_POSSIBILITY = 20_000;

/** @param code the submission's packed source, for the links of its runs */
export function* gradeCode(
  assignment: LoadedAssignment,
  submission: Result<Program>,
  code: string,
  options: GradeOptions = {},
): Computation<ExplainedGrade> {
  if (!submission.ok) return reject(submission);
  const budget = new Budget();
  const given = budget.watch(assignment.program);
  const build = given.build({ variant: null, parameters: {} });
  if (!build.ok) return leaveUnmarked(`The assignment has an error. ${build.error}`);
  const own = restrictSubmission(build.value.declaration, budget.watch(submission.value));
  const program = combinePrograms(given, own, assignment.roles, assignment.listsKeys);
  try {
    const scenario = createScenario(program, code);
    if (!scenario.ok) return reject(scenario);
    const undone = failOnUndoneChange(scenario.value, budget);
    if (undone) return undone;
    const { subject, checks, ...first } = yield* runFirstSeeds(
      program,
      scenario.value,
      budget,
      options,
    );
    const violation =
      first.violation ??
      (yield* checkStatesAndRuns(checks, budget, options)) ??
      (yield* checkDeeply(subject, checks, options));
    const isSlow = 2 * countSandboxWork(submission.value) > budget.spent;
    if (violation) return yield* explain(subject, violation, options);
    const grade = conclude(subject, checks, options, isSlow ? MIN_SEEDS : 1);
    if (!grade.checked) return grade;
    const long = yield* checkLongRuns(subject, checks, options);
    if (long.violation) return yield* explain(subject, long.violation, options);
    if (long.doubt) return leaveUnmarked(long.doubt);
    return pass({ ...grade.checked, longRun: long.size });
  } catch (error) {
    // The rest of the class must still be graded.
    return leaveUnmarked(`Lightcone could not finish this check. ${String(error)}`);
  }
}

/** Such code does not run as it is written, so its other failures would mislead. */
function failOnUndoneChange(scenario: Scenario, budget: Budget): CodeGrade | null {
  const before = budget.spent;
  const undone = scenario.findUndoneChange?.(scenario.lesson.variants[0]?.id ?? '', MIN_SEEDS);
  if (undone && !budget.isExhausted) return reject(undone, NO_ERRORS, undone.seed);
  budget.grant(budget.spent - before);
  return null;
}

function toSubject(program: Program, scenario: Scenario, budget: Budget): Subject {
  let model: MinimalModel | undefined;
  const createLargeModel = (): MinimalModel => {
    const build = program.build({ variant: null, parameters: {} });
    assert(build.ok, 'the default variant of a scenario can be built');
    return createModel(build.value, null);
  };
  return { scenario, budget, getLargeModel: () => (model ??= createLargeModel()) };
}

/**
 * The default duration is no rule of the assignment. If it cuts off a run that would end well, as
 * with a long timeout, the checks start again with longer runs.
 */
function* runFirstSeeds(
  program: Program,
  scenario: Scenario,
  budget: Budget,
  { seeds }: GradeOptions,
): Computation<{ subject: Subject; checks: Checks; violation: Violation | null }> {
  function* attempt(subject: Subject) {
    const checks = new Checks(subject);
    // A limit that the user has set brings its own share of the budget.
    budget.grant(2.25 * SECOND + (seeds ?? 0) * SECOND);
    return { subject, checks, violation: yield* checks.runSeeds(seeds ?? FIRST_SEEDS) };
  }
  const first = yield* attempt(toSubject(program, scenario, budget));
  const patient = first.violation?.verdict?.code === 'still-busy' && extendDuration(program);
  const longer = patient && createScenario(patient, scenario.lesson.code ?? null);
  if (!patient || !longer || !longer.ok) return first;
  const second = yield* attempt(toSubject(patient, longer.value, budget));
  const isBusy = second.violation?.verdict?.code === 'still-busy';
  return isBusy || second.checks.seeds < first.checks.seeds ? first : second;
}

/** Returns null if the assignment has its own `sim.duration`. */
function extendDuration(program: Program): Program | null {
  const usual = program.build({ variant: null, parameters: {} });
  if (!usual.ok) return null;
  const { duration, faults, downLimits = [] } = usual.value.declaration;
  if (duration !== getDefaultDuration({ faults, downLimits })) return null;
  return {
    ...program,
    build(setup) {
      const build = program.build(setup);
      if (!build.ok) return build;
      const declaration = { ...build.value.declaration, duration: duration + EXTRA_DURATION };
      return ok({ ...build.value, declaration });
    },
  };
}

function* checkStatesAndRuns(
  checks: Checks,
  budget: Budget,
  { seeds, states }: GradeOptions,
): Computation<Violation | null> {
  budget.grant(2.5 * SECOND + (states ?? 0) * 1000);
  const searched = yield* checks.searchSmall(states ?? MAX_STATES);
  if (searched || seeds !== undefined) return searched;
  budget.grant(checks.seeds < FEW_SEEDS ? 3 * SECOND : SECOND);
  return yield* checks.runSeeds(MAX_SEEDS);
}

function* checkDeeply(
  { scenario, budget }: Subject,
  checks: Checks,
  { states }: GradeOptions,
): Computation<Violation | null> {
  if (states === 0) return null;
  const { search, variant } = checks;
  if (search?.readsClock) {
    budget.grant(3 * SECOND);
    const violation = yield* checks.searchLarge({ search: 1, work: 0, timedWork: TIMED_WORK });
    if (violation) return violation;
  }
  const small = getModel(scenario, variant).derived?.parameters ?? {};
  const usual = Object.fromEntries(scenario.lesson.parameters.map((one) => [one.name, one.usual]));
  const isCovered = search?.reach === 'all' && !search.isCutOff;
  if (isCovered && canonical(small) === canonical(usual)) return null;
  // The first search has no faults, and the second has many.
  for (const number of [1, 2]) {
    budget.grant(0.4 * SECOND);
    const violation = yield* checks.searchLarge({ search: number, work: WORK_PER_SEARCH });
    if (violation) return violation;
  }
  return null;
}

function conclude(
  { scenario, budget }: Subject,
  checks: Checks,
  options: GradeOptions,
  minSeeds: number,
): CodeGrade {
  const { seeds, search, guidedSteps, unknown, missing, variant } = checks;
  const states = search?.states ?? 0;
  const isComplete = search?.reach === 'all';
  const tooSlow = `The grader’s budget was used up after ${count(seeds, 'random run')}.`;
  const advice = 'The code or the workload is slow. In the terminal, --seeds raises the budget.';
  if (seeds < (options.seeds ?? minSeeds)) return leaveUnmarked(`${tooSlow} ${advice}`);
  if (unknown) return leaveUnmarked(`“${unknown.claim}” is not decided. ${unknown.sentence}`);
  if (checks.doubt) return leaveUnmarked(checks.doubt);
  const guide = scenario.family?.guide;
  const [claim] = missing;
  if (claim === undefined) {
    const claims = scenario.lesson.claims.map(({ name }) => guide?.claims?.[name] ?? name);
    return pass({ claims, seeds, states, isComplete, guidedSteps, longRun: 0 });
  }
  const sentence =
    claim === CALLS_RETURN
      ? 'In every run, an operation never returns.'
      : `${guide?.didNotHappen?.[claim]} in any run.`;
  const isSearched = isComplete || states >= (options.states ?? STATES_FOR_POSSIBILITY);
  if (!isSearched && seeds < (options.seeds ?? FIRST_SEEDS)) {
    return leaveUnmarked(`${sentence} ${tooSlow} ${advice}`);
  }
  budget.grant(Infinity);
  const steps = listSteps(scenario, toSeedSpec(scenario, variant, 1), options);
  return fail({ claim, sentence, seed: null, isMissing: true, ...steps });
}

function* explain(
  subject: Subject,
  violation: Violation,
  options: GradeOptions,
): Computation<ExplainedGrade> {
  const { failure, ...rest } = yield* explainFailure(subject, violation, options);
  return { ...fail(failure), ...rest };
}

function pass(checked: Checked): CodeGrade {
  return { mark: 'right', sentence: describeChecked(checked), failure: null, checked };
}

function reject(
  { error: sentence, line, file }: Problem,
  claim: string | null = null,
  seed: number | null = null,
): CodeGrade {
  return fail({ claim, sentence, seed, ...(line && !file ? { line } : {}) });
}

function fail(failure: Failure): CodeGrade {
  return { mark: 'wrong', sentence: failure.sentence, failure, checked: null };
}
