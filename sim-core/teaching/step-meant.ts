/**
 * Which step of a course is meant. A course may come back to a lesson: with another variant, seed
 * or parameters it asks about another run, and is answered by itself.
 */
import { canonical } from '../base/json.ts';
import type { LessonCard } from '../run/lesson.ts';
import type { RunSpec } from '../run/spec.ts';
import type { GivenAnswer, LessonAnswer } from './answer.ts';
import type { LessonStep, Step } from './pack.ts';

/** What a step says of its run; what it leaves out is as the lesson has it. */
export type StatedRun = Pick<LessonStep, 'variant' | 'seed' | 'parameters'>;
export type WhichRun = Pick<RunSpec, 'variant' | 'seed' | 'parameters'>;

type LessonRuns = Pick<LessonCard, 'variants' | 'seed' | 'parameters'>;

/**
 * The place of the step that a run is nearest to: one that was changed since it was opened is still
 * of its step. -1 where there is no step.
 * @param steps all of one lesson
 */
export function nearestStep(
  steps: readonly StatedRun[],
  run: WhichRun,
  lesson: LessonRuns,
): number {
  const fits = steps.map((step) => fitOf(runOf(step, lesson), run));
  return fits.indexOf(Math.max(...fits));
}

/** What was answered to a lesson's step, and to no other one of the same lesson. */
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
    // The same step may be there twice: then both are answered.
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

/** Whether a run has all that the step says of it. */
export function isOfStep(run: WhichRun, step: StatedRun, lesson: LessonRuns): boolean {
  const { variant = run.variant, seed = run.seed } = step;
  return variant === run.variant && seed === run.seed && hasAll(run, runOf(step, lesson));
}

/** First by the variant, then by the seed, then by as many parameters as possible. */
function fitOf(step: WhichRun, run: WhichRun): number {
  const alike = hasAll(run, step) ? 1 + Object.keys(step.parameters).length : 0;
  return (
    10_000 * Number(step.variant === run.variant) + 1000 * Number(step.seed === run.seed) + alike
  );
}

/** A run may have more parameters than its step: some questions ask with their own. */
function hasAll(run: WhichRun, { parameters }: WhichRun): boolean {
  return Object.entries(parameters).every(([name, value]) => run.parameters[name] === value);
}
