/**
 * Matching of runs and answers to course steps. A course may use a lesson several times with
 * different variants, seeds or parameters, and each such step is answered separately.
 */
import { canonical } from '../base/json.ts';
import type { LessonCard } from '../run/lesson.ts';
import type { RunSpec } from '../run/spec.ts';
import type { GivenAnswer, LessonAnswer } from './answer.ts';
import type { LessonStep, Step } from './pack.ts';

/** The run fields of a step. Omitted fields take the lesson's defaults. */
export type StatedRun = Pick<LessonStep, 'variant' | 'seed' | 'parameters'>;
export type WhichRun = Pick<RunSpec, 'variant' | 'seed' | 'parameters'>;

type LessonRuns = Pick<LessonCard, 'variants' | 'seed' | 'parameters'>;

/**
 * Returns the index of the step that best matches a run, or -1 if there are no steps. A run that
 * was changed after it was opened still belongs to its step.
 * @param steps steps that all use the same lesson
 */
export function nearestStep(
  steps: readonly StatedRun[],
  run: WhichRun,
  lesson: LessonRuns,
): number {
  const fits = steps.map((step) => fitOf(runOf(step, lesson), run));
  return fits.indexOf(Math.max(...fits));
}

/** Returns the answer to this step, ignoring answers to other steps with the same lesson. */
export function answerToStep(
  step: LessonStep,
  steps: readonly Step[],
  lesson: LessonRuns,
  answers: readonly GivenAnswer[],
): LessonAnswer | null {
  const its = steps.flatMap((one) => ('lesson' in one && one.lesson === step.lesson ? [one] : []));
  const own = runOf(step, lesson);
  const theirs = answers.flatMap((answer) => {
    if (!('lesson' in answer) || answer.lesson !== step.lesson) return [];
    const asked = its.filter((one) => isOfStep(answer, one, lesson));
    const meant = asked[nearestStep(asked, answer, lesson)];
    // If a course has the same step twice, one answer counts for both.
    const isMeant = meant && canonical(runOf(meant, lesson)) === canonical(own);
    return isMeant ? [{ answer, fit: fitOf(own, answer) }] : [];
  });
  const best = Math.max(...theirs.map(({ fit }) => fit));
  return theirs.findLast(({ fit }) => fit === best)?.answer ?? null;
}

function runOf({ variant, seed, parameters = {} }: StatedRun, lesson: LessonRuns): WhichRun {
  const unusual = Object.entries(parameters).filter(([name, value]) => {
    return lesson.parameters.find((known) => known.name === name)?.usual !== value;
  });
  return {
    variant: variant ?? lesson.variants[0]?.id ?? '',
    seed: seed ?? lesson.seed,
    parameters: Object.fromEntries(unusual),
  };
}

/** True if a run has every value that the step specifies. */
export function isOfStep(run: WhichRun, step: StatedRun, lesson: LessonRuns): boolean {
  const { variant = run.variant, seed = run.seed } = step;
  return variant === run.variant && seed === run.seed && hasAll(run, runOf(step, lesson));
}

/** Scores a match by variant first, then by seed, then by the number of matching parameters. */
function fitOf(step: WhichRun, run: WhichRun): number {
  const alike = hasAll(run, step) ? 1 + Object.keys(step.parameters).length : 0;
  return (
    10_000 * Number(step.variant === run.variant) + 1000 * Number(step.seed === run.seed) + alike
  );
}

/** A run may have more parameters than its step, because some questions set their own. */
function hasAll(run: WhichRun, { parameters }: WhichRun): boolean {
  return Object.entries(parameters).every(([name, value]) => run.parameters[name] === value);
}
