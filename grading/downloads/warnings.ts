/** Warnings of `grade`: unreadable entries, and results that the teacher should check. */
import { ENGINE_FORMAT } from '../../sim-core/base/engine-format.ts';
import type { Student } from './list-students.ts';
import type { UnreadableEntry } from './submissions.ts';
import { isSameName, nameKey } from './owner.ts';

type GradedStudent = Student & { readonly marks: readonly unknown[] };

export function describeUnreadable({ from, name, error, code }: UnreadableEntry): string {
  if (code === 'missing-file') return error;
  return `In ${from}${name === null ? '' : ` (${name})`}: ${error}`;
}

export function listWarnings(students: readonly GradedStudent[]): readonly string[] {
  return [
    ...students.flatMap(warnOfMerge),
    ...warnOfNamesakes(students),
    ...students.flatMap(warnOfEngine),
    ...students.flatMap(warnOfOtherCourse),
    ...warnOfCopies(students),
  ];
}

/**
 * Warns that several submissions count as one student, because they may come from two namesakes.
 */
function warnOfMerge({ called, typedName, files, submissions }: GradedStudent): readonly string[] {
  // The files of one attempt need no warning, and `chooseCode` flags an unclear choice among them.
  const answerFiles = submissions.filter(({ source }) => source === undefined);
  const isCertain = answerFiles.length <= 1 && submissions.every(({ attempt }) => attempt);
  if (files.length === 1 || isCertain) return [];
  const sources = files.join(' and ');
  if (new Set(submissions.map(({ content }) => content)).size === 1) {
    return [`The same answers are in ${sources}. They count once, for ${called}.`];
  }
  const isTyped = submissions.every((one) => isSameName(one.typedName, typedName ?? undefined));
  const reason = isTyped ? `${typedName} is the name in` : `${called} submitted`;
  return [`${reason} ${sources}. They count as one student, and the newer answers are used.`];
}

/**
 * Warns that two rows with the same name may be one student. No warning is needed if the platform
 * lists different names for them.
 */
function warnOfNamesakes(students: readonly GradedStudent[]): readonly string[] {
  const byName = new Map<string, readonly string[]>();
  for (const { called, name, submissions } of students) {
    const listed = submissions.find(({ owner }) => owner.name !== undefined)?.owner.name;
    const key = nameKey(listed ?? name ?? called);
    byName.set(key, [...(byName.get(key) ?? []), called]);
  }
  return [...byName.values()]
    .filter(({ length }) => length > 1)
    .map(
      (names) =>
        `${names.join(' and ')} have the same name but may be different students. Each is graded.`,
    );
}

function warnOfEngine({ called, otherEngines, files }: GradedStudent): readonly string[] {
  if (otherEngines.length === 0) return [];
  return [
    `${called} answered with engine ${otherEngines.join(' and ')} (${files.join(' and ')}), and ` +
      `this Lightcone marks with engine ${ENGINE_FORMAT}. The runs may differ: check these marks.`,
  ];
}

function warnOfOtherCourse({ called, answers, marks }: GradedStudent): readonly string[] {
  if (answers.length === 0 || marks.some((marked) => marked !== null)) return [];
  return [`${called} answered only questions that are not in this course.`];
}

/**
 * Warns of identical submissions. Honest students may agree on every answer, but not also on the
 * name or the time of saving.
 */
function warnOfCopies(students: readonly GradedStudent[]): readonly string[] {
  const holders = new Map<string, Set<string>>();
  for (const { called, submissions } of students) {
    for (const { content, saved, typedName } of submissions) {
      if (saved === undefined && typedName === undefined) continue;
      holders.set(content, (holders.get(content) ?? new Set<string>()).add(called));
    }
  }
  return [...holders.values()]
    .filter(({ size }) => size > 1)
    .map((names) => `${[...names].join(' and ')} submitted identical answers. Each is graded.`);
}
