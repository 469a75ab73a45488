/** The questions of a class, which are the columns of its table. */
import { COURSES } from '../../scenarios/courses/all.ts';
import { compareNames } from '../../sim-core/base/names.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import type { SketchAnswer, StudentAnswer } from '../../sim-core/teaching/answer.ts';
import { asksQuestion, fullName } from '../../sim-core/teaching/pack.ts';
import type { Pack, SketchStep, Step } from '../../sim-core/teaching/pack.ts';
import { countSketches, getSketchTitle } from '../../sim-core/teaching/sketch-step.ts';
import { getQuestionId } from '../downloads/owners/answer-keys.ts';
import type { Student } from '../downloads/owners/list-students.ts';
import type { ClassAssignment } from './assignments.ts';
import type { GradedQuestion } from './graded-class.ts';
import type { GradingLibrary } from './request.ts';
import {
  findChallengeAnswer,
  findProtocolAnswer,
  findStepAnswer,
  listSketchAnswers,
} from '../../sim-core/teaching/step-answers.ts';

export type Question = AnswerQuestion | SketchQuestion | ClassAssignment;

interface AnswerQuestion extends GradedQuestion {
  /** Finds a student's answer to this question. */
  readonly findAnswer: (answers: readonly StudentAnswer[]) => StudentAnswer | null;
}

export interface SketchQuestion extends GradedQuestion {
  readonly step: SketchStep;
  listAnswers(answers: readonly StudentAnswer[]): readonly (SketchAnswer | null)[];
}

interface ClassCode {
  readonly assignments: readonly ClassAssignment[];
  /** True if any student has code for the assignment. */
  isHandedIn(assignment: ClassAssignment): boolean;
}

/**
 * Lists a pack's questions in order. Without a pack, lists answered questions in catalogue order.
 */
export function listQuestions(
  pack: Pack | null,
  students: readonly Student[],
  catalogue: GradingLibrary,
  code: ClassCode,
): readonly Question[] {
  if (pack) return listPackQuestions(pack, students, catalogue, code);
  const isCode = ({ id }: GradedQuestion) => code.assignments.some((one) => one.id === id);
  const answered = listAnsweredQuestions(students, catalogue);
  return [...answered.filter((one) => !isCode(one)), ...code.assignments];
}

export function toGradedQuestion(question: Question): GradedQuestion {
  const { id, variant, title, sketches, isFreeText } = question;
  return {
    id,
    variant,
    title,
    ...(sketches !== undefined && { sketches }),
    ...(isFreeText && { isFreeText }),
  };
}

/**
 * Omits the sections of a course that no student has started, such as future weeks. A lecturer need
 * not set the assignments and sketches of a built-in course, and earlier releases had none. Each
 * is therefore omitted until a student hands it in.
 */
function listPackQuestions(
  pack: Pack,
  students: readonly Student[],
  catalogue: GradingLibrary,
  { assignments, isHandedIn }: ClassCode,
): readonly Question[] {
  const isBuiltIn = COURSES.some(({ id }) => id === pack.id);
  const isAnswered = (asked: Question): boolean => {
    if ('origin' in asked) return isHandedIn(asked);
    return students.some(({ answers }) => {
      return 'step' in asked ? asked.listAnswers(answers).some(Boolean) : asked.findAnswer(answers);
    });
  };
  const isSet = (asked: Question) => !isBuiltIn || 'findAnswer' in asked || isAnswered(asked);
  let section = 0;
  const all = pack.steps.flatMap((step) => {
    if ('heading' in step) section++;
    const asked =
      'assignment' in step
        ? assignments.find(({ id }) => id === fullName(pack, step))
        : toQuestion(pack, step, catalogue);
    return asked && isSet(asked) ? [{ question: asked, part: section }] : [];
  });
  const startedSections = new Set(
    all.filter(({ question }) => isAnswered(question)).map((one) => one.part),
  );
  return all.filter((one) => startedSections.has(one.part)).map(({ question }) => question);
}

function toQuestion(
  pack: Pack,
  step: Step,
  { lessons, challenges }: GradingLibrary,
): AnswerQuestion | SketchQuestion | null {
  if ('sketch' in step) return toSketchQuestion(pack, step);
  if ('question' in step) {
    const question = createQuestion(fullName(pack, step), step.ask);
    return step.choices ? question : { ...question, isFreeText: true };
  }
  if ('challenge' in step) {
    const { challenge: id } = step;
    const title = challenges.find((one) => one.id === id)?.title ?? id;
    const findAnswer: AnswerQuestion['findAnswer'] = (all) => findChallengeAnswer(pack, step, all);
    return { id, variant: null, title, findAnswer };
  }
  if ('protocol' in step) {
    if (!asksQuestion(step)) return null;
    const findAnswer: AnswerQuestion['findAnswer'] = (all) => findProtocolAnswer(pack, step, all);
    // One file can give a lesson and an assignment, which then have the same title.
    const isShared = pack.steps.some((one) => 'assignment' in one && hasTitle(one, step.title));
    return {
      id: fullName(pack, step),
      variant: step.variant ?? null,
      title: isShared ? `${step.title}: question` : step.title,
      findAnswer,
    };
  }
  const lesson = 'lesson' in step && lessons.find(({ id }) => id === step.lesson);
  // A lesson that does not exist yet has no answers.
  if (!lesson) return null;
  // A view of a run asks nothing.
  if ((step.view || step.explore) && !asksQuestion(step)) return null;
  const isOnlyStepOfLesson = pack.steps.every((one) => one === step || !isAbout(one, lesson));
  const seedSuffix = isOnlyStepOfLesson || step.seed === undefined ? '' : `, seed ${step.seed}`;
  return {
    id: lesson.id,
    variant: step.variant ?? null,
    title: `${lesson.title}${seedSuffix}`,
    findAnswer: (answers) => findStepAnswer(pack, step, lesson, answers),
  };
}

function toSketchQuestion(pack: Pack, step: SketchStep): SketchQuestion {
  return {
    id: fullName(pack, step),
    variant: null,
    title: getSketchTitle(step),
    sketches: countSketches(step),
    step,
    listAnswers: (answers) => listSketchAnswers(pack, step, answers),
  };
}

function hasTitle(step: Step, title: string): boolean {
  return 'title' in step && step.title === title;
}

function isAbout(step: Step, { id }: Lesson): boolean {
  return 'lesson' in step && step.lesson === id;
}

function createQuestion(id: string, title: string): AnswerQuestion {
  const findAnswer: AnswerQuestion['findAnswer'] = (answers) =>
    answers.find((one) => getQuestionId(one) === id) ?? null;
  return { id, variant: null, title, findAnswer };
}

function listAnsweredQuestions(
  students: readonly Student[],
  { lessons, challenges }: GradingLibrary,
): readonly AnswerQuestion[] {
  const titles = new Map([...lessons, ...challenges].map(({ id, title }) => [id, title]));
  const answered = new Map<string, AnswerQuestion>();
  for (const answer of students.flatMap(({ answers }) => answers)) {
    const id = getQuestionId(answer);
    const variant = 'lesson' in answer ? answer.variant : null;
    const key = toQuestionKey(answer);
    answered.set(key, {
      id,
      variant,
      title: titles.get(id) ?? id,
      findAnswer: (answers) => answers.findLast((one) => toQuestionKey(one) === key) ?? null,
    });
  }
  const order = lessons.flatMap(({ id, variants }) => variants.map((one) => `${id} ${one.id}`));
  const positions = new Map(order.map((one, index) => [one, index]));
  const findPosition = (one: string) => positions.get(one) ?? order.length;
  return [...answered]
    .toSorted(([a], [b]) => findPosition(a) - findPosition(b) || compareNames(a, b))
    .map(([, asked]) => asked);
}

function toQuestionKey(answer: StudentAnswer): string {
  return 'lesson' in answer ? `${answer.lesson} ${answer.variant}` : getQuestionId(answer);
}
