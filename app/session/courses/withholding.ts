/**
 * Withholding of answers. In the students' copy of a course, a step keeps its answer until the
 * student has answered. Every control that could show an answer asks this module.
 */
import { CARDS } from '../../../scenarios/cards.ts';
import type { ParsedLink } from '../../../sim-core/spec/link.ts';
import type { PartialSpec, RunSpec } from '../../../sim-core/spec/spec.ts';
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import { resolveRun } from '../../../sim-core/teaching/match-step.ts';
import type { Pack, SketchStep } from '../../../sim-core/teaching/pack.ts';
import { listSketchTexts } from '../../../sim-core/teaching/sketch-step.ts';
import { listSketchAnswers } from '../../../sim-core/teaching/step-answers.ts';
import { readSiteCourse } from '../../ui/page/site.ts';
import { asksFirst, findAskingStop, findChallengeStop } from '../course-answers.ts';
import { findStopAnswer, isUnanswered } from '../course-answers.ts';
import { course, findRunStop, listRunStops, parseStopRun } from '../course.ts';
import type { Course, CourseStop } from '../course.ts';
import { current, type PageProblem } from '../current.ts';
import { notebook } from '../answers/notebook.ts';
import { getRunTopic, wasShown, type CoursePlace } from '../answers/shown-answers.ts';

/** Only the lecturer's copy of a pack has the field `solutions`. */
export function isLecturersCopy(pack: Pack): boolean {
  return pack.solutions !== undefined;
}

/** True if the open course keeps the answer of a sketch that is one of its steps. */
export function withholdsSketch(open: Course, isAnswered: boolean): boolean {
  return !open.isLecturers && !isAnswered;
}

/** True if the pack keeps the answer of any of a step's sketches. */
export function withholdsSketches(
  pack: Pack,
  step: SketchStep,
  answers: readonly StudentAnswer[],
): boolean {
  const texts = listSketchTexts(step);
  const given = listSketchAnswers(pack, step, answers);
  return !isLecturersCopy(pack) && given.some((answer, index) => answer?.text !== texts[index]);
}

/**
 * True if the pack must stay out of the editor, which shows the answers of sketches. A built-in
 * course has no other copy for its lecturer, so only a site that hands it out withholds it.
 */
export function withholdsCopy(
  pack: Pack,
  answers: readonly StudentAnswer[],
  isBuiltIn: boolean,
): boolean {
  if (isBuiltIn && readSiteCourse()?.id !== pack.id) return false;
  return pack.steps.some((step) => 'sketch' in step && withholdsSketches(pack, step, answers));
}

/** True if the open course keeps the answer to the question about this very run. */
export function withholdsAnswer(spec: RunSpec): boolean {
  const stop = findAskingStop(spec);
  if (!stop || course.getState().open?.isLecturers) return false;
  return findStopAnswer(stop, notebook.getState().answers) === null;
}

/** True if a run would show an answer that the open course keeps. */
export function withholdsRun(spec: PartialSpec): boolean {
  return !course.getState().open?.isLecturers && findSpoiledStop(spec) !== null;
}

/**
 * Returns the reason not to open a run from within the course, or null. A run whose lesson this
 * browser has shown already has nothing left to keep.
 */
export function findRefusal(spec: PartialSpec, via?: CourseStop): PageProblem | null {
  const { open } = course.getState();
  const stop = open && !open.isLecturers ? findSpoiledStop(spec, via) : null;
  if (!open || !stop || wasShown(getRunTopic(spec), { course: open.id, stop: stop.href }))
    return null;
  const number = open.stops.indexOf(stop) + 1;
  return {
    sentence: `That run shows the answer to step ${number} of “${open.title}”. Answer it first.`,
    links: [{ title: `Go to step ${number}`, href: stop.href }],
  };
}

/** Refuses the link of a step that shows the run of an earlier, unanswered question. */
export function findLinkRefusal(hash: string, { spec, view }: ParsedLink): PageProblem | null {
  const via =
    view.challenge === undefined
      ? listRunStops(spec).find((stop) => stop.href === hash && !asksFirst(stop))
      : findChallengeStop(view.challenge);
  return via ? findRefusal(spec, via) : null;
}

/** Returns the step of the open course that may show a run, or null if there is none. */
export function findEntitledPlace(spec: RunSpec): CoursePlace | null {
  const { open } = course.getState();
  const via = findLeadingStop(spec);
  if (!open || !via || findSpoiledStop(spec, via)) return null;
  return { course: open.id, stop: asksFirst(via) ? via.href : '' };
}

/** Finds the step that leads to a run: the open challenge, or else the step most like the run. */
function findLeadingStop(spec: PartialSpec): CourseStop | undefined {
  const { challenge } = current.getState();
  return (challenge === null ? undefined : findChallengeStop(challenge)) ?? findRunStop(spec);
}

/**
 * Finds the unanswered step of the open course whose answer a run would show. A lecturer who puts a
 * run before the question about it wants it to be seen.
 */
function findSpoiledStop(spec: PartialSpec, via = findLeadingStop(spec)): CourseStop | null {
  const stops = course.getState().open?.stops ?? [];
  const { answers } = notebook.getState();
  const own = listRunStops(spec);
  const waiting = own.filter((stop) => isUnanswered(stop, answers));
  const [first] = waiting;
  if (!first || !via) return null;
  if (!asksFirst(via)) return stops.indexOf(first) < stops.indexOf(via) ? first : null;
  if (!waiting.includes(via)) return null;
  // A variant that no step asks about belongs to the steps that are done.
  return waiting.length === own.length || hasVariant(via, spec) ? via : null;
}

function hasVariant(stop: CourseStop, spec: PartialSpec): boolean {
  const card = CARDS.find(({ id }) => id === spec.scenario);
  const step = parseStopRun(stop);
  if (!card) return (step.variant ?? spec.variant) === spec.variant;
  return resolveRun(step, card).variant === resolveRun(spec, card).variant;
}
