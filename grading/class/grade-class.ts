/** The class job: reads a download and marks every answer. The terminal and the page run it. */
import { COURSES } from '../../scenarios/courses/all.ts';
import { count } from '../../sim-core/base/format.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';
import type { DownloadItem } from '../downloads/input.ts';
import type { Student } from '../downloads/list-students.ts';
import { readDownload, type Download } from '../downloads/read-download.ts';
import type { UnreadableEntry } from '../downloads/submissions.ts';
import { listWarnings } from '../downloads/warnings.ts';
import { listAssignments, type ClassAssignment } from './assignments.ts';
import type { GradedClass, GradedStudent, Mark } from './graded-class.ts';
import { createMarker } from './mark-answers.ts';
import { chooseAllCode, markCode } from './mark-code.ts';
import { createColumnMarker, flagSketches } from './mark-sketches.ts';
import { findMisconceptions } from './misconceptions.ts';
import { listQuestions, toGradedQuestion, type Question } from './questions.ts';
import type { FrontEnd, Subject } from './request.ts';
import { listUnsolved } from './summary.ts';

export async function gradeClass(
  items: readonly DownloadItem[],
  subject: Subject,
  frontEnd: FrontEnd,
): Promise<GradedClass> {
  frontEnd.onProgress({ text: 'Reading the files' });
  const download = await readDownload(items);
  const isOneAssignment = 'assignment' in subject;
  const pack = choosePack(subject, download);
  const assignments = await listAssignments(subject, pack, download.students, frontEnd);
  const takes = { code: assignments.length > 0, answers: !isOneAssignment };
  const { students, misfits } = selectStudents(download.students, takes, frontEnd);
  const handIns = students.map((student) => chooseAllCode(student, assignments));
  const isHandedIn = (one: ClassAssignment) => handIns.some(({ choices }) => choices.has(one));
  const questions = isOneAssignment
    ? assignments
    : listQuestions(pack, students, frontEnd.library, { assignments, isHandedIn });
  const { marks, problems } = await markAnswers(pack, students, questions, frontEnd);
  const codeMarks = await markCode(handIns, frontEnd);
  const rows = students.map((student, row) => ({
    ...student,
    marks: questions.map((one, column) => {
      return ('origin' in one ? codeMarks[row]?.get(one) : marks[row]?.[column]) ?? null;
    }),
    flags: [
      ...(handIns[row]?.flags ?? []),
      ...flagSketches(marks[row] ?? [], marks),
      ...flagOtherCourse(student, pack),
    ],
  }));
  const asked = questions.map(toGradedQuestion);
  return {
    title: (isOneAssignment ? assignments[0] : pack)?.title ?? null,
    isOneAssignment,
    asked,
    students: rows.map(toGradedStudent),
    commonest: findMisconceptions(rows, asked),
    unsolved: pack ? listUnsolved(pack) : [],
    unreadable: [...download.unreadable, ...misfits],
    needsAssignment: !takes.code && misfits.length > 0,
    warnings: [...listWarnings(rows), ...download.notices, ...problems],
  };
}

function choosePack(subject: Subject, { packs, students }: Download): Pack | null {
  if (!('known' in subject)) return 'pack' in subject ? subject.pack : null;
  const handed = students.flatMap(({ submissions }) => submissions);
  // A file of code names no course.
  const theirs = new Set(handed.filter((one) => !isCodeFile(one)).map(({ pack }) => pack));
  const known = [...subject.known, ...COURSES].find(({ id }) => theirs.has(id));
  const own = packs.filter(({ isStudents }) => !isStudents).map(({ pack }) => pack);
  const named = known && theirs.size === 1 ? [known] : [];
  // A student's copy may be edited, so it is the last resort. It never supplies code or sketches.
  const copies = packs
    .map(({ pack }) => pack)
    .filter(({ id }) => theirs.has(id))
    .filter(({ steps }) => !steps.some((step) => 'source' in step || 'sketch' in step));
  const solved = [...own, ...named.filter(({ id }) => id === (own[0]?.id ?? id))];
  return solved.find(({ solutions }) => solutions) ?? solved[0] ?? copies[0] ?? null;
}

/** A course's own questions have its id in their names, so another course's answers miss them. */
function flagOtherCourse({ submissions }: Student, pack: Pack | null): readonly string[] {
  const named = submissions.filter(({ answers }) => answers.length > 0).map((one) => one.pack);
  const other = named.find((id) => id !== undefined);
  if (!pack || other === undefined || named.includes(pack.id)) return [];
  return [`The answers were handed in for the course “${other}”, and this course is “${pack.id}”.`];
}

function isCodeFile({ source }: Student['submissions'][number]): boolean {
  return source !== undefined;
}

/** Code without an assignment is reported, and so is a student who has only answers for one. */
function selectStudents(
  all: readonly Student[],
  takes: { readonly code: boolean; readonly answers: boolean },
  { advice }: FrontEnd,
): { readonly students: readonly Student[]; readonly misfits: readonly UnreadableEntry[] } {
  const fits = ({ hasCode, answers }: Student): boolean => {
    if (!takes.answers) return hasCode || answers.length === 0;
    return takes.code || !hasCode || answers.length > 0;
  };
  const error = takes.code
    ? `These are answers, not code. ${advice.forAnswers}`
    : `This is a protocol’s code. ${advice.forCode}`;
  const misfits = all.flatMap((student) => {
    const { files, submissions, name } = student;
    const code = takes.code ? [] : submissions.filter(isCodeFile).map(({ from }) => from);
    return (fits(student) ? code : files).map((from) => ({ from, name, error }));
  });
  // A student whom a platform or a folder names keeps a row.
  const students = all.flatMap((student) => {
    if (fits(student)) return student;
    return student.submissions.some(({ attempt }) => attempt) ? { ...student, flag: error } : [];
  });
  return { students, misfits };
}

/** The column of an assignment stays empty. */
async function markAnswers(
  pack: Pack | null,
  students: readonly Student[],
  questions: readonly Question[],
  frontEnd: FrontEnd,
): Promise<{ readonly marks: readonly (Mark | null)[][]; readonly problems: Set<string> }> {
  const mark = createMarker(pack, frontEnd);
  const sketchMarkers = questions.map((one) => ('step' in one ? createColumnMarker(one) : null));
  const marks: (Mark | null)[][] = [];
  const problems = new Set<string>();
  for (const student of students) {
    const text = `Marking answers: ${marks.length} of ${count(students.length, 'student')}`;
    frontEnd.onProgress({ text, fraction: marks.length / students.length });
    const row: (Mark | null)[] = [];
    for (const [column, question] of questions.entries()) {
      const answer = 'findAnswer' in question ? question.findAnswer(student.answers) : null;
      const marked = answer ? await mark(answer) : (sketchMarkers[column]?.(student) ?? null);
      if (marked?.reason) problems.add(`${question.id} cannot be marked: ${marked.reason}`);
      row.push(marked);
    }
    marks.push(row);
  }
  return { marks, problems };
}

function toGradedStudent(row: GradedStudent): GradedStudent {
  const { name, called, typedName, id, email, files, otherEngines, marks, flags } = row;
  return { name, called, typedName, id, email, files, otherEngines, marks, flags };
}
