/** Flags of a student's row: what the lecturer should check. A flag never changes a mark. */
import { formatList } from '../../sim-core/base/text/format.ts';
import { canonical } from '../../sim-core/base/json.ts';
import { ANSWER_FLAGS, type AnswerFlag } from '../../sim-core/teaching/answer.ts';
import type { StudentAnswer } from '../../sim-core/teaching/answer.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';
import { haveCommonQuestion, isSameAnswer } from '../downloads/owners/answer-keys.ts';
import type { UnclearLayout } from '../downloads/owners/levels.ts';
import type { Student } from '../downloads/owners/list-students.ts';
import { nameKey, splitWords } from '../downloads/readers/owner.ts';
import type { Mark } from './graded-class.ts';
import type { Question } from './questions.ts';
import { formatSaved, stripMarkup } from './summary.ts';

/** A course's own questions have its id in their names, so another course's answers miss them. */
export function flagOtherCourse(
  student: Student,
  pack: Pack | null,
  questions: readonly Question[],
): readonly string[] {
  const { submissions, answers, hasCode } = student;
  const named = submissions.filter((one) => one.answers.length > 0).map((one) => one.pack);
  const other = named.find((id) => id !== undefined);
  if (!pack || answers.length === 0) return [];
  if (other !== undefined && !named.includes(pack.id)) {
    return [
      `The answers were handed in for the course “${other}”, and this course is “${pack.id}”.`,
    ];
  }
  const isAsked = hasCode || questions.some((one) => listAnswers(one, answers).some(Boolean));
  return isAsked ? [] : ['None of the answers is to a question of this course.'];
}

/** Two rows with one name may be one student. A platform's different names settle that. */
export function flagNamesakes(students: readonly Student[]): ReadonlyMap<Student, string> {
  const named = students.filter(({ name }) => name !== null);
  const byName = Map.groupBy(named, ({ name, submissions }) => {
    const listed = submissions.find(({ owner }) => owner.name !== undefined)?.owner.name;
    const key = nameKey(listed ?? name ?? '');
    return splitWords(key).toSorted().join(' ') || key;
  });
  const flags = new Map<Student, string>();
  for (const namesakes of byName.values()) {
    if (namesakes.length === 1) continue;
    const flag = `${namesakes.length} rows have this name. They are graded as different students.`;
    for (const student of namesakes) flags.set(student, flag);
  }
  return flags;
}

/** Files that share only a typed name are usually one student's, but may be two namesakes'. */
export function flagJoined({ submissions, files }: Student): readonly string[] {
  const isKnown = submissions.every(({ attempt, home, owner }) => {
    return (attempt ?? home ?? owner.id ?? owner.email ?? owner.speaker) !== undefined;
  });
  const hasRivals = submissions.some((a) =>
    submissions.some((b) => a.content !== b.content && haveCommonQuestion(a, b)),
  );
  if (isKnown || !hasRivals) return [];
  const advice = 'For namesakes, put each file into a folder named after its student.';
  return [`${formatList(files)} have the same name, and count as one student. ${advice}`];
}

export function flagLayout(student: Student, unclear: UnclearLayout | null): readonly string[] {
  const folder = unclear?.folders.get(student);
  if (folder === undefined) return [];
  return [`${folder} may be the work of one student or of several. It is graded as several.`];
}

const HISTORIES: Readonly<Record<AnswerFlag, string>> = {
  shown: 'the student’s browser had shown the correct answer first.',
  repeated: 'the student deleted an answer, and answered again.',
};

/** Reads every file of the student, so that a later one cannot hide an earlier one's flag. */
export function flagHistories(
  { submissions }: Student,
  questions: readonly Question[],
): readonly string[] {
  return ANSWER_FLAGS.flatMap((flag) => {
    const numbers = questions.flatMap((question, column) => {
      const all = submissions.flatMap(({ answers }) => listAnswers(question, answers));
      return all.some((one) => one && 'flag' in one && one.flag === flag) ? `${column + 1}` : [];
    });
    if (numbers.length === 0) return [];
    return `Question${numbers.length > 1 ? 's' : ''} ${formatList(numbers)}: ${HISTORIES[flag]}`;
  });
}

/** Names the first file that has another answer than the graded one, for each question. */
export async function flagChanges(
  student: Student,
  questions: readonly Question[],
  mark: (answer: StudentAnswer) => Promise<Mark>,
): Promise<readonly string[]> {
  const flags = new Map<number, string>();
  for (const { from, saved, answers } of student.submissions) {
    for (const [column, question] of questions.entries()) {
      if (flags.has(column) || student.submissions.length === 1) continue;
      const graded = listAnswers(question, student.answers);
      for (const [index, first] of listAnswers(question, answers).entries()) {
        const change = await describeChange(first, graded[index] ?? null, mark);
        if (change === null) continue;
        const file = saved === undefined ? from : `${from}, saved ${formatSaved(saved)},`;
        flags.set(column, `The answer to question ${column + 1} was changed: ${file} ${change}.`);
      }
    }
  }
  return [...flags].toSorted(([a], [b]) => a - b).map(([, flag]) => flag);
}

async function describeChange(
  first: StudentAnswer | null,
  graded: StudentAnswer | null,
  mark: (answer: StudentAnswer) => Promise<Mark>,
): Promise<string | null> {
  if (!first || !graded || isSameAnswer(first, graded)) return null;
  // A student may try a challenge again, unless it asks for a prediction.
  if ('challenge' in first && !('guesses' in first)) return null;
  if ('sketch' in first && 'sketch' in graded) {
    return canonical(first.replies) === canonical(graded.replies) ? null : 'has other replies';
  }
  // The texts may differ only because the course was corrected in between.
  const before = await mark(first);
  const after = await mark(graded);
  if (before.mark === after.mark && before.key === after.key) return null;
  if (before.mark === 'unread') return 'has another answer';
  return `has the ${before.mark} answer “${stripMarkup(before.said)}”`;
}

/** Has one item for each part of the question. Code has its own flags. */
function listAnswers(
  question: Question,
  answers: readonly StudentAnswer[],
): readonly (StudentAnswer | null)[] {
  if ('step' in question) return question.listAnswers(answers);
  return 'findAnswer' in question ? [question.findAnswer(answers)] : [];
}
