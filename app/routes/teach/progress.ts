/** Course progress. Matches stored answers to the steps of a course. */
import { CARDS } from '../../../scenarios/cards.ts';
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import { fullName, isView, type Pack, type Step } from '../../../sim-core/teaching/pack.ts';
import { listSketchLinks } from '../../../sim-core/teaching/sketch-step.ts';
import { toViewKey } from '../../session/courses/opened-views.ts';
import type { Deletion } from '../../session/answers/notebook.ts';
import { getStepTarget } from '../../session/courses/targets.ts';
import {
  findChallengeAnswer,
  findCodeAnswer,
  findProtocolAnswer,
  findStepAnswer,
  listSketchAnswers,
} from '../../../sim-core/teaching/step-answers.ts';

export function isAnswered(step: Step, pack: Pack, answers: readonly StudentAnswer[]): boolean {
  return !listAnswers(step, pack, answers).includes(null);
}

/** Returns the link at which the user continues a step. In a set, that is its first gap. */
export function findStepLink(
  step: Step,
  pack: Pack,
  answers: readonly StudentAnswer[],
): string | null {
  const href = getStepTarget(step, pack.id)?.href ?? null;
  if (!('sketch' in step)) return href;
  return listSketchLinks(pack, step)[listAnswers(step, pack, answers).indexOf(null)] ?? href;
}

/** True for a step without a question that the user has opened. */
export function isOpened(step: Step, { id }: Pack, opened: readonly string[]): boolean {
  return isView(step) && opened.includes(toViewKey(id, getStepTarget(step, id)?.href ?? ''));
}

/** Returns the steps that can be opened or answered in this version. */
export function getAvailableSteps({ id, steps }: Pack): readonly Step[] {
  return steps.filter((step) => 'question' in step || getStepTarget(step, id)?.href);
}

/** Returns the answers to a course's steps. A student's other answers are not submitted. */
export function getCourseAnswers(
  pack: Pack,
  answers: readonly StudentAnswer[],
): readonly StudentAnswer[] {
  const courseAnswers = new Set(pack.steps.flatMap((step) => listAnswers(step, pack, answers)));
  return answers.filter((answer) => courseAnswers.has(answer));
}

/**
 * Chooses the answers that leave a course, or with null the practice answers. An answer of a
 * release up to 0.4.0 names no course, so each other course in which it counts keeps a copy.
 */
export function chooseDeleted(
  pack: Pack | null,
  known: readonly Pack[],
  stored: readonly StudentAnswer[],
): Pick<Deletion, 'answers' | 'copies'> {
  const counted = pack ? getCourseAnswers(pack, stored) : [];
  const answers = stored.filter((answer) => {
    const course = getCourseId(answer);
    return course === (pack?.id ?? null) || (course === null && counted.includes(answer));
  });
  const copies = known.flatMap((other) => {
    if (other.id === pack?.id) return [];
    const shared = getCourseAnswers(other, stored).filter((one) => answers.includes(one));
    return shared.map((answer) => ({ ...answer, course: other.id }));
  });
  return { answers, copies };
}

function getCourseId(answer: StudentAnswer): string | null {
  if ('lesson' in answer || 'challenge' in answer) return answer.course ?? null;
  if ('assignment' in answer) return null;
  const name =
    'sketch' in answer ? answer.sketch : 'protocol' in answer ? answer.protocol : answer.question;
  return name.slice(0, name.indexOf('/'));
}

/** Returns an item for each answer that the step needs, which is null if that answer is missing. */
function listAnswers(
  step: Step,
  pack: Pack,
  answers: readonly StudentAnswer[],
): readonly (StudentAnswer | null)[] {
  if ('sketch' in step) return listSketchAnswers(pack, step, answers);
  return [findAnswer(step, pack, answers)];
}

function findAnswer(
  step: Step,
  pack: Pack,
  answers: readonly StudentAnswer[],
): StudentAnswer | null {
  if (isView(step)) return null;
  if ('protocol' in step) return findProtocolAnswer(pack, step, answers);
  if ('assignment' in step) return findCodeAnswer(pack, step, answers);
  if ('lesson' in step) {
    const card = CARDS.find(({ id }) => id === step.lesson);
    return card ? findStepAnswer(pack, step, card, answers) : null;
  }
  if ('challenge' in step) return findChallengeAnswer(pack, step, answers);
  const found = answers.find((answer) => {
    return 'question' in answer && 'question' in step && answer.question === fullName(pack, step);
  });
  return found ?? null;
}
