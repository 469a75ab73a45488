/**
 * Matching of runs to course steps. A course may use a lesson several times with
 * different variants, seeds or parameters.
 */
import type { LessonCard } from '../lesson/lesson.ts';
import type { RunSpec } from '../spec/spec.ts';
import type { LessonStep } from './pack.ts';

/** The run fields of a step. Omitted fields take the lesson's defaults. */
export type StepRun = Pick<LessonStep, 'variant' | 'seed' | 'parameters'>;
type RunIdentity = Pick<RunSpec, 'variant' | 'seed' | 'parameters'>;

export type LessonDefaults = Pick<LessonCard, 'variants' | 'seed' | 'parameters'>;

/**
 * Lists the steps that best match a run. A run that was changed after it was opened still belongs
 * to its step.
 * @param steps steps that all use the same lesson
 */
export function listNearestSteps<One>(
  steps: readonly One[],
  getRun: (step: One) => StepRun,
  run: RunIdentity,
  lesson: LessonDefaults,
): One[] {
  const fits = steps.map((step) => scoreMatch(resolveRun(getRun(step), lesson), run));
  const best = Math.max(...fits);
  return steps.filter((_, index) => fits[index] === best);
}

/** Only the code knows the defaults, and a run omits the parameters that have them. */
export function matchesProtocolStep(run: RunIdentity, step: StepRun): boolean {
  const { variant = run.variant, seed = run.seed, parameters = {} } = step;
  const differs = ([name, value]: [string, unknown]) => (run.parameters[name] ?? value) !== value;
  return variant === run.variant && seed === run.seed && !Object.entries(parameters).some(differs);
}

export function resolveRun(
  { variant, seed, parameters = {} }: StepRun,
  lesson: LessonDefaults,
): RunIdentity {
  const overrides = Object.entries(parameters).filter(([name, value]) => {
    return lesson.parameters.find((known) => known.name === name)?.usual !== value;
  });
  return {
    variant: variant ?? lesson.variants[0]?.id ?? '',
    seed: seed ?? lesson.seed,
    parameters: Object.fromEntries(overrides),
  };
}

/**
 * Lists the ways in which a step can state a run. It may omit defaults, and the parameters that the
 * question sets.
 */
export function listWrittenRuns(run: RunIdentity, lesson: LessonDefaults): readonly StepRun[] {
  const { variant, seed, parameters } = run;
  const usual = resolveRun({}, lesson);
  const variants = variant === usual.variant ? [{ variant }, {}] : [{ variant }];
  const seeds = seed === usual.seed ? [{ seed }, {}] : [{ seed }];
  const runs = variants.flatMap((one) => seeds.map((other) => ({ ...one, ...other })));
  return runs.flatMap((one) => [one, { ...one, parameters }]);
}

/** True if a run has every value that the step specifies. */
export function matchesStep(run: RunIdentity, step: StepRun, lesson: LessonDefaults): boolean {
  const { variant = run.variant, seed = run.seed } = step;
  return variant === run.variant && seed === run.seed && hasAll(run, resolveRun(step, lesson));
}

/** Scores a match by variant first, then by seed, then by the number of matching parameters. */
export function scoreMatch(step: RunIdentity, run: RunIdentity): number {
  const parameterScore = hasAll(run, step) ? 1 + Object.keys(step.parameters).length : 0;
  return (
    10_000 * Number(step.variant === run.variant) +
    1000 * Number(step.seed === run.seed) +
    parameterScore
  );
}

/**
 * True if the run has all of the step's parameter values. It may have more, because some questions
 * set their own.
 */
function hasAll(run: RunIdentity, { parameters }: RunIdentity): boolean {
  return Object.entries(parameters).every(([name, value]) => run.parameters[name] === value);
}
