/** A student's answer to each step of a course. Steps with one lesson are answered separately. */
import { canonical } from '../base/json.ts';
import type { AnswerOrigin, ChallengeAnswer, CodeAnswer, LessonAnswer } from './answer.ts';
import type { ProtocolAnswer, SketchAnswer, StudentAnswer } from './answer.ts';
import {
  listNearestSteps,
  listWrittenRuns,
  matchesProtocolStep,
  matchesStep,
  resolveRun,
  scoreMatch,
  type LessonDefaults,
} from './match-step.ts';
import {
  fullName,
  isView,
  type AssignmentStep,
  type ChallengeStep,
  type LessonStep,
  type Pack,
  type ProtocolStep,
  type SketchStep,
} from './pack.ts';
import { countSketches } from './sketch-step.ts';
import { getStepId } from './step-id.ts';

type Course = Pick<Pack, 'id' | 'steps'>;

/**
 * Returns the answer to a built-in lesson's step. The answer that was given for the step counts,
 * even if the step's run has been corrected since. Any other answer is matched by its run.
 */
export function findStepAnswer(
  pack: Course,
  step: LessonStep,
  lesson: LessonDefaults,
  answers: readonly StudentAnswer[],
): LessonAnswer | null {
  const steps = pack.steps
    .filter((one) => 'lesson' in one)
    .filter((one) => one.lesson === step.lesson && (one === step || !isView(one)));
  const counted = answers
    .filter((one) => 'lesson' in one)
    .filter((one) => one.lesson === step.lesson && countsIn(pack, one));
  const own = counted.find((one) => one.stepId === getStepId(step));
  if (own) return own;
  const stepRun = resolveRun(step, lesson);
  // If a course has the same step twice, one answer counts for both.
  const isSame = (other: LessonStep) => canonical(resolveRun(other, lesson)) === canonical(stepRun);
  const candidates = counted.filter((one) => listOwners(one, steps, lesson).some(isSame));
  const preferred = preferCourse(candidates);
  const best = Math.max(...preferred.map((one) => scoreMatch(stepRun, one)));
  return preferred.findLast((one) => scoreMatch(stepRun, one) === best) ?? null;
}

/** A challenge has no settings, so all of its steps in a course share one answer. */
export function findChallengeAnswer(
  pack: Pick<Pack, 'id'>,
  step: ChallengeStep,
  answers: readonly StudentAnswer[],
): ChallengeAnswer | null {
  const counted = answers
    .filter((one) => 'challenge' in one)
    .filter((one) => one.challenge === step.challenge && countsIn(pack, one));
  return counted.find((one) => one.stepId === getStepId(step)) ?? preferCourse(counted)[0] ?? null;
}

/** Prefers an answer about the step's present run to one from before the run was corrected. */
export function findProtocolAnswer(
  pack: Pick<Pack, 'id'>,
  step: ProtocolStep,
  answers: readonly StudentAnswer[],
): ProtocolAnswer | null {
  const name = fullName(pack, step);
  const own = answers.filter((one) => 'protocol' in one).filter((one) => one.protocol === name);
  return own.find((one) => matchesProtocolStep(one, step)) ?? own[0] ?? null;
}

/** Returns an item for each sketch of the step, which is null if the sketch has no answer. */
export function listSketchAnswers(
  pack: Pick<Pack, 'id'>,
  step: SketchStep,
  answers: readonly StudentAnswer[],
): readonly (SketchAnswer | null)[] {
  const name = fullName(pack, step);
  const own = answers.filter((one) => 'sketch' in one).filter(({ sketch }) => sketch === name);
  return Array.from({ length: countSketches(step) }, (_, index) => {
    return own.find(({ number }) => number === index + 1) ?? null;
  });
}

export function findCodeAnswer(
  pack: Pick<Pack, 'id'>,
  step: AssignmentStep,
  answers: readonly StudentAnswer[],
): CodeAnswer | null {
  const name = fullName(pack, step);
  const code = answers.filter((one) => 'assignment' in one);
  return code.findLast((one) => one.assignment === name) ?? null;
}

function countsIn({ id }: Pick<Pack, 'id'>, { course = id, isPractice }: AnswerOrigin): boolean {
  return course === id && isPractice !== true;
}

/** Drops the answers that name no course, if there are others. */
function preferCourse<Answer extends AnswerOrigin>(answers: readonly Answer[]): readonly Answer[] {
  const own = answers.filter(({ course }) => course !== undefined);
  return own.length > 0 ? own : answers;
}

/** @param steps steps that all use the answer's lesson */
function listOwners(
  answer: LessonAnswer,
  steps: readonly LessonStep[],
  lesson: LessonDefaults,
): readonly LessonStep[] {
  const named = steps.find((one) => getStepId(one) === answer.stepId);
  if (named) return [named];
  const isExact = (one: LessonStep) => {
    const { variant, seed } = resolveRun(one, lesson);
    return variant === answer.variant && seed === answer.seed;
  };
  const matching = steps.filter((one) => matchesStep(answer, one, lesson));
  const nearest = listNearestSteps(matching, (one) => one, answer, lesson).slice(0, 1);
  // The step was removed, or edited by hand. Another run of its lesson does not inherit the answer.
  if (answer.stepId !== undefined) return nearest.filter((one) => !one.id || isExact(one));
  // An answer from before steps had ids still finds its corrected step, by the derived id.
  const ids = listWrittenRuns(answer, lesson).map((run) => {
    return getStepId({ lesson: answer.lesson, ...run });
  });
  const corrected = steps.filter((one) => ids.includes(one.id ?? '') && !matching.includes(one));
  return corrected.length === 0 ? nearest : [...corrected, ...nearest.filter(isExact)];
}
