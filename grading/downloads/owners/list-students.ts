/** The class list: each student's name, answers and submissions. */
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import { ENGINE_FORMAT } from '../../../sim-core/base/engine-format.ts';
import { isSameAnswer, toAnswerKey } from './answer-keys.ts';
import { compareTimes, describeNothing, describeProblems, describeUnread } from './attempts.ts';
import { findLater, joinFlags, sortByTime } from './attempts.ts';
import { describeOwner, nameKey } from '../readers/owner.ts';
import { groupByStudent, type SubmissionGroup } from './students.ts';
import type { Submission } from './submissions.ts';

export interface Student {
  /**
   * The name that the student typed, or else the name in the row or folder; null if there is
   * neither.
   */
  readonly name: string | null;
  /** The unique name shown in the table. A course platform's name takes precedence. */
  readonly called: string;
  readonly typedName: string | null;
  readonly id: string | null;
  readonly email: string | null;
  readonly files: readonly string[];
  /** For each of `files`, the time at which the student saved it; null if it has none. */
  readonly saved: readonly (string | null)[];
  /** Engine versions, other than the current one, that produced any of the counted answers. */
  readonly otherEngines: readonly number[];
  /** From the oldest. Empty if nothing was readable. */
  readonly submissions: SubmissionGroup;
  /** The student's input that was not readable. */
  readonly problems: SubmissionGroup;
  /** The newest answer to each question. For code, call `chooseCode`. */
  readonly answers: readonly StudentAnswer[];
  /** True if the student handed in any code. */
  readonly hasCode: boolean;
  /** Sentences for the row, if `answers` is in doubt or nothing was readable. Otherwise null. */
  readonly flag: string | null;
}

/**
 * A student may use two devices, or submit once a week. If two submissions answer the same
 * question, the newer one counts.
 */
export function listStudents(allSubmissions: readonly Submission[]): readonly Student[] {
  const students = groupByStudent(allSubmissions)
    .toSorted((a, b) => a[0]!.order - b[0]!.order)
    .map(mergeSubmissions);
  const byName = new Map<string, readonly Student[]>();
  for (const student of students) {
    const key = nameKey(student.called);
    byName.set(key, [...(byName.get(key) ?? []), student]);
  }
  // Students with the same name are told apart by the first detail that differs for all of them.
  return students.toSorted(compareStudents).map((student) => {
    const namesakes = byName.get(nameKey(student.called))!;
    if (namesakes.length === 1) return student;
    const details: readonly ((one: Student) => string | null | undefined)[] = [
      ({ id }) => id,
      ({ email }) => email,
      (one) => getFirst(one).owner.speaker,
      (one) => getFirst(one).owner.account,
      (one) => getFirst(one).owner.alias,
      (one) => getFirst(one).label,
      ({ files }) => files[0]?.split(/[\\/]/).slice(-2).join('/'),
      ({ files }) => files[0],
    ];
    const detail = details.find((read) => new Set(namesakes.map(read)).size === namesakes.length);
    const suffix = detail ? detail(student) : `${namesakes.indexOf(student) + 1}`;
    if (!suffix || suffix === student.called) return student;
    const isPath = student.name === null && suffix.includes(getFirst(student).label);
    return { ...student, called: isPath ? `(${suffix})` : `${student.called} (${suffix})` };
  });
}

function getFirst({ submissions, problems }: Student): Submission {
  return submissions[0] ?? problems[0]!;
}

function mergeSubmissions(group: SubmissionGroup): Student {
  const submissions = sortByTime(group.filter(({ problem }) => !problem));
  const problems = group.filter(({ problem }) => problem);
  const newest = new Map<string, { readonly answer: StudentAnswer; readonly of: Submission }>();
  const doubts = new Map<string, string>();
  for (const of of submissions) {
    for (const answer of of.answers) {
      const key = toAnswerKey(answer);
      const older = newest.get(key);
      if (older && compareTimes(older.of, of) < 0) doubts.delete(key);
      else if (older && older.of !== of && !isSameAnswer(older.answer, answer)) {
        const both = `${older.of.from} and ${of.from} have different answers`;
        doubts.set(key, `${both}, and neither is known to be newer. The second is graded.`);
      }
      // Deleting first moves the newest answer to the end of the map.
      newest.delete(key);
      newest.set(key, { answer, of });
    }
  }
  const first = (read: (one: Submission) => string | undefined) => {
    return group.map(read).find((value) => value !== undefined) ?? null;
  };
  const typedName = first((one) => one.typedName);
  const listedName = first(({ owner }) => owner.name);
  const name = typedName ?? listedName ?? first(({ owner }) => describeOwner(owner));
  const engines = new Set([...newest.values()].map(({ of }) => of.engine ?? ENGINE_FORMAT));
  const shown = submissions.length > 0 ? submissions : problems;
  const savedByFile = new Map(shown.map(({ from, saved }) => [from, saved ?? null]));
  return {
    name,
    called: listedName ?? name ?? `(${shown[0]!.label})`,
    typedName,
    id: first(({ owner }) => owner.id) ?? first(({ owner }) => owner.localId),
    email: first(({ owner }) => owner.email),
    files: [...savedByFile.keys()],
    saved: [...savedByFile.values()],
    otherEngines: [...engines].filter((engine) => engine !== ENGINE_FORMAT),
    submissions,
    problems,
    answers: [...newest.values()].map(({ answer }) => answer),
    hasCode: submissions.some(({ source, answers }) => {
      return source !== undefined || answers.some((answer) => 'assignment' in answer);
    }),
    flag: joinFlags([...new Set(doubts.values()), ...flagProblems(submissions, problems)]),
  };
}

function flagProblems(submissions: SubmissionGroup, problems: SubmissionGroup): readonly string[] {
  if (submissions.length === 0) return [describeNothing(problems)];
  const empty = submissions
    .filter(({ answers, source }) => answers.length === 0 && source === undefined)
    .map(({ from }) => `${from} has no answers.`);
  const graded = submissions.findLast(({ answers }) => answers.length > 0);
  const later = graded && findLater(graded, problems);
  const doubts = later
    ? [`The latest attempt (${later.from}) has no answers. An earlier one is graded.`]
    : graded && describeUnread(graded, problems);
  return [...empty, ...(doubts ?? []), ...describeProblems(problems)];
}

/** Sorts like a class list: 9 before 10, and students without a name last. */
function compareStudents(a: Student, b: Student): number {
  if (a.name === null || b.name === null) return Number(a.name === null) - Number(b.name === null);
  return a.called.localeCompare(b.called, 'en', { numeric: true, sensitivity: 'base' });
}
