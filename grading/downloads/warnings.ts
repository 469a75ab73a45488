/** Warnings of `grade`: unreadable entries, and results that the teacher should check. */
import { ENGINE_FORMAT } from '../../sim-core/base/engine-format.ts';
import type { Student } from './owners/list-students.ts';
import type { UnreadableEntry } from './owners/submissions.ts';
import { isSameName } from './readers/owner.ts';

export function describeUnreadable({ from, name, error, code }: UnreadableEntry): string {
  if (code === 'missing-file') return error;
  return `In ${from}${name === null ? '' : ` (${name})`}: ${error}`;
}

export function listWarnings(students: readonly Student[]): readonly string[] {
  return [
    ...students.flatMap(warnOfMerge),
    ...students.flatMap(warnOfEngine),
    ...warnOfCopies(students),
  ];
}

/**
 * Warns that several submissions count as one student, because they may come from two namesakes.
 */
function warnOfMerge({ called, typedName, files, submissions }: Student): readonly string[] {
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

function warnOfEngine({ called, otherEngines, files }: Student): readonly string[] {
  if (otherEngines.length === 0) return [];
  return [
    `${called} answered with engine ${otherEngines.join(' and ')} (${files.join(' and ')}), and ` +
      `this Lightcone marks with engine ${ENGINE_FORMAT}. The runs may differ: check these marks.`,
  ];
}

/**
 * Warns of identical submissions. Honest students may agree on every answer, but not also on the
 * name or the time of saving.
 */
function warnOfCopies(students: readonly Student[]): readonly string[] {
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
