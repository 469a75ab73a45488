/** The class list: each student's name, answers and submissions. */
import { canonical } from '../../sim-core/base/json.ts';
import type { StudentAnswer } from '../../sim-core/teaching/answer.ts';
import { ENGINE_FORMAT } from '../../sim-core/trace/fingerprint.ts';
import { findCode } from './code.ts';
import { describeOwner, nameKey } from './owner.ts';
import { groupByStudent, sortByTime, type SubmissionGroup } from './students.ts';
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
  /** Engine versions, other than the current one, that produced any of the counted answers. */
  readonly otherEngines: readonly number[];
  readonly submissions: SubmissionGroup;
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
      ({ submissions }) => submissions[0]?.owner.speaker,
      ({ submissions }) => submissions[0]?.owner.account,
      ({ submissions }) => submissions[0]?.owner.alias,
      ({ submissions }) => submissions[0]?.label,
      ({ files }) => files[0]?.split(/[\\/]/).slice(-2).join('/'),
      ({ files }) => files[0],
    ];
    const detail = details.find((read) => new Set(namesakes.map(read)).size === namesakes.length);
    const suffix = detail ? detail(student) : `${namesakes.indexOf(student) + 1}`;
    if (!suffix || suffix === student.called) return student;
    const isPath = student.name === null && suffix.includes(student.submissions[0]!.label);
    return { ...student, called: isPath ? `(${suffix})` : `${student.called} (${suffix})` };
  });
}

function mergeSubmissions(group: SubmissionGroup): Student {
  const submissions = sortByTime(group);
  const newest = new Map<string, { readonly answer: StudentAnswer; readonly engine: number }>();
  for (const { answers, engine = ENGINE_FORMAT } of submissions) {
    for (const answer of findCode(answers) === null ? answers : []) {
      // Deleting first moves the newest answer to the end of the map.
      newest.delete(toRunKey(answer));
      newest.set(toRunKey(answer), { answer, engine });
    }
  }
  const first = (read: (one: Submission) => string | undefined) => {
    return group.map(read).find((value) => value !== undefined) ?? null;
  };
  const typedName = first((one) => one.typedName);
  const listedName = first(({ owner }) => owner.name);
  const name = typedName ?? listedName ?? first(({ owner }) => describeOwner(owner));
  const engines = new Set([...newest.values()].map(({ engine }) => engine));
  return {
    name,
    called: listedName ?? name ?? `(${submissions[0]!.label})`,
    typedName,
    id: first(({ owner }) => owner.id) ?? first(({ owner }) => owner.localId),
    email: first(({ owner }) => owner.email),
    files: [...new Set(submissions.map(({ from }) => from))],
    otherEngines: [...engines].filter((engine) => engine !== ENGINE_FORMAT),
    submissions,
    answers: [...newest.values()].map(({ answer }) => answer),
    hasCode: submissions.some(({ answers }) => findCode(answers) !== null),
    flag: null,
  };
}

/** Sorts like a class list: 9 before 10, and students without a name last. */
function compareStudents(a: Student, b: Student): number {
  if (a.name === null || b.name === null) return Number(a.name === null) - Number(b.name === null);
  return a.called.localeCompare(b.called, 'en', { numeric: true, sensitivity: 'base' });
}

export function getQuestionId(answer: StudentAnswer): string {
  if ('lesson' in answer) return answer.lesson;
  if ('protocol' in answer) return answer.protocol;
  if ('assignment' in answer) return answer.assignment;
  return 'challenge' in answer ? answer.challenge : answer.question;
}

/** Identifies one run of a lesson, because a course may ask about several. */
function toRunKey(answer: StudentAnswer): string {
  if (!('seed' in answer)) return getQuestionId(answer);
  const { variant, seed, parameters } = answer;
  return canonical({ id: getQuestionId(answer), variant, seed, parameters });
}
