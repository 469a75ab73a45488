/** The class job: reads a download and marks every answer. The terminal and the page run it. */
import { COURSES } from '../../scenarios/courses/all.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';
import type { DownloadItem } from '../downloads/readers/input.ts';
import type { Student } from '../downloads/owners/list-students.ts';
import { readDownload, type Download } from '../downloads/read-download.ts';
import type { UnreadableEntry } from '../downloads/owners/submissions.ts';
import { listWarnings } from '../downloads/warnings.ts';
import { listAssignments, type ClassAssignment } from './assignments.ts';
import { flagChanges, flagHistories, flagJoined, flagLayout } from './flags.ts';
import { flagNamesakes, flagOtherCourse } from './flags.ts';
import type { GradedClass, GradedStudent, Mark } from './graded-class.ts';
import { createMarker } from './mark-answers.ts';
import { chooseAllCode, markCode } from './mark-code.ts';
import { createColumnMarker, flagSketches } from './mark-sketches.ts';
import { findMisconceptions } from './misconceptions.ts';
import { createProgress } from './progress.ts';
import { listQuestions, toGradedQuestion, type Question } from './questions.ts';
import type { FrontEnd, Subject } from './request.ts';
import { listUnsolved } from './summary.ts';

export async function gradeClass(
  items: readonly DownloadItem[],
  subject: Subject,
  frontEnd: FrontEnd,
): Promise<GradedClass> {
  frontEnd.onProgress({ text: 'Reading the files' });
  const download = await readDownload(items, {
    level: frontEnd.level,
    hasCourse: (id) =>
      !('known' in subject) || subject.known.some((one) => one.id === id && one.solutions),
  });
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
  const { marks, changes, problems } = await markAnswers(pack, students, questions, frontEnd);
  const codeMarks = await markCode(handIns, frontEnd);
  const namesakes = flagNamesakes(students);
  const rows = students.map((student, row) => {
    const answered = marks[row];
    const coded = codeMarks[row];
    const isGraded = answered !== undefined && !!coded;
    const all = questions.map((one, column) => {
      return (isGraded && ('origin' in one ? coded.get(one) : answered[column])) || null;
    });
    const flags = [
      isGraded ? [] : 'Not graded, because grading was interrupted.',
      handIns[row]?.flags ?? [],
      flagLayout(student, download.unclear),
      namesakes.get(student) ?? [],
      flagJoined(student),
      flagSketches(answered ?? [], marks),
      flagOtherCourse(student, pack, questions),
      flagHistories(student, questions),
      changes[row] ?? [],
    ];
    return toGradedStudent({ ...student, isGraded, marks: all, flags: flags.flat() });
  });
  const asked = questions.map(toGradedQuestion);
  return {
    title: (isOneAssignment ? assignments[0] : pack)?.title ?? null,
    isOneAssignment,
    asked,
    students: rows,
    commonest: findMisconceptions(rows, asked),
    unsolved: pack ? listUnsolved(pack) : [],
    unreadable: [...download.unreadable, ...misfits],
    needsAssignment: !takes.code && misfits.length > 0,
    levels: download.unclear?.levels ?? [],
    warnings: [...listWarnings(students), ...download.notices, ...problems],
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
  const listMisfits = (student: Student): readonly UnreadableEntry[] => {
    const { files, submissions, name } = student;
    const code = takes.code ? [] : submissions.filter(isCodeFile).map(({ from }) => from);
    return (fits(student) ? code : files).map((from) => ({ from, name, error }));
  };
  const students = all.map((student) => {
    const files = listMisfits(student).map(({ from }) => from);
    if (files.length === 0) return student;
    const flag = `In ${files.join(' and ')}: ${error}`;
    return { ...student, flag: student.flag === null ? flag : `${student.flag} ${flag}` };
  });
  return { students, misfits: all.flatMap(listMisfits) };
}

interface MarkedAnswers {
  /** By student. After an interruption, the last students are missing. */
  readonly marks: (readonly (Mark | null)[])[];
  readonly changes: (readonly string[])[];
  readonly problems: Set<string>;
}

/** Marking never waits, so it pauses this often, in milliseconds, to notice an interruption. */
const PAUSE_INTERVAL = 100;

/** The column of an assignment stays empty. */
async function markAnswers(
  pack: Pack | null,
  students: readonly Student[],
  questions: readonly Question[],
  frontEnd: FrontEnd,
): Promise<MarkedAnswers> {
  const mark = createMarker(pack, frontEnd);
  const sketchMarkers = questions.map((one) => ('step' in one ? createColumnMarker(one) : null));
  const all: MarkedAnswers = { marks: [], changes: [], problems: new Set() };
  const describe = createProgress('Marking answers', students.length);
  let pausedAt = performance.now();
  for (const student of students) {
    frontEnd.onProgress(describe(all.marks.length));
    if (performance.now() - pausedAt > PAUSE_INTERVAL) {
      await new Promise((resolve) => setTimeout(resolve));
      pausedAt = performance.now();
    }
    if (frontEnd.signal?.aborted) break;
    const row: (Mark | null)[] = [];
    for (const [column, question] of questions.entries()) {
      const answer = 'findAnswer' in question ? question.findAnswer(student.answers) : null;
      const marked = answer ? await mark(answer) : (sketchMarkers[column]?.(student) ?? null);
      if (marked?.reason) all.problems.add(`${question.id} cannot be marked: ${marked.reason}`);
      row.push(marked);
    }
    all.marks.push(row);
    all.changes.push(await flagChanges(student, questions, mark));
  }
  return all;
}

function toGradedStudent(row: GradedStudent): GradedStudent {
  const { name, called, typedName, id, email, files, saved, otherEngines } = row;
  const { isGraded, marks, flags } = row;
  return { name, called, typedName, id, email, files, saved, otherEngines, isGraded, marks, flags };
}
