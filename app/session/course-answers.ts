/** The step of the open course to which an answer belongs. */
import { CARDS } from '../../scenarios/cards.ts';
import { decodeLink } from '../../sim-core/spec/decode-link.ts';
import { startsWithQuestion } from '../../sim-core/spec/link-fields.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { AnswerOrigin, StudentAnswer } from '../../sim-core/teaching/answer.ts';
import { listNearestSteps, matchesProtocolStep } from '../../sim-core/teaching/match-step.ts';
import { matchesStep } from '../../sim-core/teaching/match-step.ts';
import { writeChallengeLink, type LessonStep } from '../../sim-core/teaching/pack.ts';
import { findStepAnswer } from '../../sim-core/teaching/step-answers.ts';
import { getStepId } from '../../sim-core/teaching/step-id.ts';
import { course, listRunStops, parseStopRun, pickFollowed, type CourseStop } from './course.ts';

/** Finds the open course's step that asks about this very run. */
export function findAskingStop(spec: RunSpec): CourseStop | undefined {
  const stops = listRunStops(spec).filter(({ kind }) => !kind);
  if (spec.code !== undefined)
    return pickFollowed(stops.filter((stop) => matchesProtocolStep(spec, parseStopRun(stop))));
  const card = CARDS.find(({ id }) => id === spec.scenario);
  if (!card) return undefined;
  const matching = stops.filter((stop) => matchesStep(spec, parseStopRun(stop), card));
  return pickFollowed(listNearestSteps(matching, parseStopRun, spec, card));
}

export function findChallengeStop(challenge: string): CourseStop | undefined {
  const link = writeChallengeLink({ challenge });
  return course.getState().open?.stops.find(({ href }) => href === link);
}

/** @param stop the open course's step, or undefined for an answer outside the course */
export function getOrigin(stop: CourseStop | undefined): AnswerOrigin {
  const { open } = course.getState();
  if (!open || !stop) return { isPractice: true };
  return { course: open.id, ...(stop.id !== undefined && { stepId: stop.id }) };
}

/** True for a run that opens at its question. */
export function asksFirst({ kind, lesson, href }: CourseStop): boolean {
  const link = !kind && lesson !== null && decodeLink(href);
  return link && link.ok && startsWithQuestion(link.value);
}

/** True if a run of the open course opens at its question, and has no answer yet. */
export function isUnanswered(stop: CourseStop, answers: readonly StudentAnswer[]): boolean {
  return asksFirst(stop) && findStopAnswer(stop, answers) === null;
}

/** Finds the answer that counts for a run of the open course. */
export function findStopAnswer(stop: CourseStop, answers: readonly StudentAnswer[]) {
  const { open } = course.getState();
  if (stop.name !== undefined) {
    const own = answers.filter((one) => 'protocol' in one);
    return own.find((one) => one.protocol === stop.name) ?? null;
  }
  const card = CARDS.find(({ id }) => id === stop.lesson);
  if (!open || !card) return null;
  const stops = open.stops.filter(({ lesson, kind }) => lesson === card.id && !kind);
  const steps = stops.map((one) => toStep(one, card.id));
  const step = steps[stops.indexOf(stop)];
  return step ? findStepAnswer({ id: open.id, steps }, step, card, answers) : null;
}

/**
 * Handles a run that matches none of the open course's steps for its lesson. Returns the link of
 * such a step that is still unanswered, or null.
 */
export function findMissedStep(spec: RunSpec, answers: readonly StudentAnswer[]): string | null {
  if (findAskingStop(spec)) return null;
  return listRunStops(spec).find((stop) => isUnanswered(stop, answers))?.href ?? null;
}

function toStep(stop: CourseStop, lesson: string): LessonStep {
  const { variant, seed, parameters = {} } = parseStopRun(stop);
  const step = {
    lesson,
    parameters,
    ...(variant !== undefined && { variant }),
    ...(seed !== undefined && { seed }),
  };
  return stop.id === undefined || stop.id === getStepId(step) ? step : { ...step, id: stop.id };
}
