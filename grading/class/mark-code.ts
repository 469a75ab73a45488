/** Marking of a class's code: the choice of each student's source, and the grader's tasks. */
import { count } from '../../sim-core/base/format.ts';
import { leaveUnmarked, type CodeGrade } from '../../sim-core/teaching/code-grade.ts';
import { chooseCode, type ChosenCode } from '../downloads/choose-code.ts';
import type { Student } from '../downloads/list-students.ts';
import type { ClassAssignment } from './assignments.ts';
import type { Mark } from './graded-class.ts';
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
    if (flag === null || flag === student.flag) continue;
    flags.add(others.length === 0 ? flag : `${assignment.title}: ${flag}`);
  }
  if (student.hasCode && assignments.length > 0 && choices.size === 0) {
    flags.add('The student’s code is for another assignment, and was not graded.');
  }
  return { choices, flags: [...flags] };
}

/** Returns each student's marks by assignment. */
export async function markCode(
  handIns: readonly HandIn[],
  { gradeAll, options, isTrusted, reproduce, onProgress }: FrontEnd,
): Promise<readonly ReadonlyMap<ClassAssignment, Mark>[]> {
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
  const grades = await gradeAll(
    work.map(({ origin, code }) => ({
      assignment: origin,
      source: code.source,
      isTrusted,
      options,
    })),
    ({ isGraded, text }) => {
      const done = total - new Set(rows.filter((_, index) => !isGraded[index])).size;
      const students = `Grading code: ${done} of ${count(total, 'student')}`;
      onProgress({ text: text === '' ? students : `${students}. ${text}`, fraction: done / total });
    },
  );
  for (const [index, { row, assignment, code }] of work.entries()) {
    record(row, assignment, code, grades[index]!);
  }
  return marks;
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
