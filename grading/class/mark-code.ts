/** Marking of a class's code: the choice of each student's source, and the grader's tasks. */
import { leaveUnmarked, type CodeGrade } from '../../sim-core/teaching/code-grade.ts';
import { chooseCode, type ChosenCode } from '../downloads/choose-code.ts';
import type { Student } from '../downloads/owners/list-students.ts';
import type { ClassAssignment } from './assignments.ts';
import type { Mark } from './graded-class.ts';
import { createProgress } from './progress.ts';
import type { FrontEnd } from './request.ts';

export interface HandIn {
  /** Null if the student may have code for the assignment, but none could be chosen. */
  readonly choices: ReadonlyMap<ClassAssignment, ChosenCode | null>;
  readonly flags: readonly string[];
}

export function chooseAllCode(student: Student, assignments: readonly ClassAssignment[]): HandIn {
  const choices = new Map<ClassAssignment, ChosenCode | null>();
  const flags = new Set(student.flag === null ? [] : [student.flag]);
  for (const assignment of assignments) {
    const others = assignments.filter((one) => one !== assignment).map(({ wanted }) => wanted);
    const { chosen, flag } = chooseCode(student, assignment.wanted, others);
    if (chosen || flag !== null) choices.set(assignment, chosen);
    if (flag === null || student.flag?.includes(flag)) continue;
    flags.add(others.length === 0 ? flag : `${assignment.title}: ${flag}`);
  }
  if (student.hasCode && assignments.length > 0 && choices.size === 0) {
    flags.add('The student’s code is for another assignment, and was not graded.');
  }
  return { choices, flags: [...flags] };
}

/** Returns each student's marks by assignment, or null if an interruption left any out. */
export async function markCode(
  handIns: readonly HandIn[],
  { gradeAll, options, isTrusted, reproduce, onProgress, signal }: FrontEnd,
): Promise<readonly (ReadonlyMap<ClassAssignment, Mark> | null)[]> {
  const marks = handIns.map(() => new Map<ClassAssignment, Mark>());
  const record = (row: number, assignment: ClassAssignment, code: ChosenCode, grade: CodeGrade) =>
    marks[row]?.set(assignment, toMark(assignment, code, grade, grade.failure && reproduce(code)));
  const work = [];
  for (const [row, { choices }] of handIns.entries()) {
    for (const [assignment, code] of choices) {
      const { origin } = assignment;
      if (code && origin.ok) work.push({ row, assignment, code, origin: origin.value });
      if (code && !origin.ok) record(row, assignment, code, leaveUnmarked(origin.error));
    }
  }
  if (work.length === 0) return marks;
  const rows = work.map(({ row }) => row);
  const total = new Set(rows).size;
  const describe = createProgress('Grading code', total);
  const tasks = work.map(({ origin, code: { source } }) => {
    return { assignment: origin, source, isTrusted, options };
  });
  let finished: readonly (CodeGrade | undefined)[] = [];
  const listWaiting = () => new Set(rows.filter((_, index) => !finished[index]));
  try {
    finished = await gradeAll(tasks, ({ grades, text }) => {
      finished = grades;
      const progress = describe(total - listWaiting().size);
      onProgress(text === '' ? progress : { ...progress, text: `${progress.text}. ${text}` });
    });
  } catch (error) {
    if (!signal?.aborted) throw error;
  }
  for (const [index, { row, assignment, code }] of work.entries()) {
    const grade = finished[index];
    if (grade) record(row, assignment, code, grade);
  }
  const waiting = listWaiting();
  return marks.map((own, row) => (waiting.has(row) ? null : own));
}

function toMark(
  { title: ask }: ClassAssignment,
  { source, from }: ChosenCode,
  grade: CodeGrade,
  reproduce: string | null,
): Mark {
  const { mark, sentence } = grade;
  const marked = { mark, ask, said: mark === 'right' ? '' : sentence, right: '', key: '' };
  const code = { ...grade, source, from, reproduce };
  return { ...marked, link: null, code, ...(mark === 'unread' && { reason: sentence }) };
}
