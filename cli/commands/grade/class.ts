/** Class grading: the questions, each student's answers, and the most common wrong answers. */
import { getQuestionId, type Student } from '../../../grading/downloads/list-students.ts';
import { compareNames } from '../../../sim-core/base/names.ts';
import type { Result } from '../../../sim-core/base/result.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import type { ChallengeCard } from '../../../sim-core/teaching/challenge.ts';
import type { MarkedAnswer } from '../../../sim-core/teaching/mark.ts';
import { fullName, type Pack, type Step } from '../../../sim-core/teaching/pack.ts';
import { findStepAnswer } from '../../../sim-core/teaching/match-step.ts';
import type { Failure } from '../../../sim-core/teaching/code-grade.ts';

/** The lessons and challenges that a course can use. */
export interface Catalogue {
  readonly lessons: readonly Lesson[];
  readonly challenges: readonly ChallengeCard[];
}

/** One question, which is a column of the class table. */
export interface GradedQuestion {
  /** The id of a lesson, a challenge, or a pack's own question. */
  readonly id: string;
  /** The lesson's variant. Null accepts any variant and prefers the first. */
  readonly variant: string | null;
  readonly title: string;
  /** Finds a student's answer to this question. */
  readonly findAnswer: (answers: readonly StudentAnswer[]) => StudentAnswer | null;
}

export interface GradedStudent extends Student {
  /** One mark per question; null if the student did not answer. */
  readonly marks: readonly (MarkedAnswer | null)[];
  /** Only with `--protocol`. Null if the code passes. `reproduce` is a command. */
  readonly failure?: (Failure & { readonly reproduce: string }) | null;
}

/** A wrong answer and the number of students who gave it. */
export interface Misconception {
  readonly question: GradedQuestion;
  readonly marked: MarkedAnswer;
  readonly students: number;
  /** Number of those students who said that they were sure. */
  readonly sure: number;
}

/**
 * Lists a pack's questions in order. Without a pack, lists answered questions in catalogue order.
 */
export function listQuestions(
  pack: Pack | null,
  students: readonly Student[],
  catalogue: Catalogue,
): readonly GradedQuestion[] {
  return pack
    ? listPackQuestions(pack, students, catalogue)
    : listAnsweredQuestions(students, catalogue);
}

/** Omits the sections of a course that no student has started, such as future weeks. */
function listPackQuestions(
  pack: Pack,
  students: readonly Student[],
  catalogue: Catalogue,
): readonly GradedQuestion[] {
  let section = 0;
  const all = pack.steps.flatMap((step) => {
    if ('heading' in step) section++;
    const asked = toQuestion(pack, step, catalogue);
    return asked ? [{ question: asked, part: section }] : [];
  });
  const isAnswered = (asked: GradedQuestion) =>
    students.some(({ answers }) => asked.findAnswer(answers));
  const startedSections = new Set(
    all.filter(({ question }) => isAnswered(question)).map((one) => one.part),
  );
  return all.filter((one) => startedSections.has(one.part)).map(({ question }) => question);
}

function toQuestion(
  pack: Pack,
  step: Step,
  { lessons, challenges }: Catalogue,
): GradedQuestion | null {
  if ('question' in step) return createQuestion(fullName(pack, step), step.ask);
  if ('challenge' in step) {
    const { challenge: id } = step;
    return createQuestion(id, challenges.find((one) => one.id === id)?.title ?? id);
  }
  const lesson = 'lesson' in step && lessons.find(({ id }) => id === step.lesson);
  // A lesson that does not exist yet has no answers.
  if (!lesson) return null;
  const isOnlyStepOfLesson = pack.steps.every((one) => one === step || !isAbout(one, lesson));
  const seedSuffix = isOnlyStepOfLesson || step.seed === undefined ? '' : `, seed ${step.seed}`;
  return {
    id: lesson.id,
    variant: step.variant ?? null,
    title: `${lesson.title}${seedSuffix}`,
    findAnswer: (answers) => findStepAnswer(step, pack.steps, lesson, answers),
  };
}

function isAbout(step: Step, { id }: Lesson): boolean {
  return 'lesson' in step && step.lesson === id;
}

function createQuestion(id: string, title: string): GradedQuestion {
  const findAnswer: GradedQuestion['findAnswer'] = (answers) =>
    answers.find((one) => getQuestionId(one) === id) ?? null;
  return { id, variant: null, title, findAnswer };
}

function listAnsweredQuestions(
  students: readonly Student[],
  { lessons, challenges }: Catalogue,
): readonly GradedQuestion[] {
  const titles = new Map([...lessons, ...challenges].map(({ id, title }) => [id, title]));
  const answered = new Map<string, GradedQuestion>();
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

export type MarkAnswer = (answer: StudentAnswer) => Promise<Result<MarkedAnswer>>;

/** @param warn receives the reason why an answer cannot be marked */
export async function gradeStudent(
  student: Student,
  asked: readonly GradedQuestion[],
  mark: MarkAnswer,
  warn: (message: string) => void,
): Promise<GradedStudent> {
  const marks: (MarkedAnswer | null)[] = [];
  for (const one of asked) {
    const answer = one.findAnswer(student.answers);
    const marked = answer ? await mark(answer) : null;
    if (marked?.ok === false) warn(`${one.id} cannot be marked: ${marked.error}`);
    marks.push(marked?.ok === false ? NOT_MARKED : (marked?.value ?? null));
  }
  return { ...student, marks };
}

const NOT_MARKED: MarkedAnswer = {
  mark: 'unread',
  ask: '',
  said: '',
  right: '',
  key: '',
  link: null,
};

export function findMisconceptions(
  students: readonly GradedStudent[],
  asked: readonly GradedQuestion[],
): readonly Misconception[] {
  const found = new Map<string, Misconception>();
  for (const { marks, answers } of students) {
    for (const [index, marked] of marks.entries()) {
      const one = asked[index];
      if (!one || marked?.mark !== 'wrong') continue;
      const key = `${index} ${marked.key}`;
      const before = found.get(key) ?? { question: one, marked, students: 0, sure: 0 };
      const answer = one.findAnswer(answers);
      const isSure = answer !== null && 'sure' in answer && answer.sure === 'sure';
      const sure = before.sure + Number(isSure);
      found.set(key, { ...before, students: before.students + 1, sure });
    }
  }
  return [...found.values()]
    .toSorted((a, b) => b.students - a.students || b.sure - a.sure)
    .slice(0, MAX_MISCONCEPTIONS);
}

const MAX_MISCONCEPTIONS = 3;

function toQuestionKey(answer: StudentAnswer): string {
  return 'lesson' in answer ? `${answer.lesson} ${answer.variant}` : getQuestionId(answer);
}
