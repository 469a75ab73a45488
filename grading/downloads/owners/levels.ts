/**
 * The level of a download that holds the students. `kim/ada/answers.json` may be the work of Kim or
 * of Ada. Without a typed name nothing decides that, so the lecturer is asked.
 */
import { nameFolder, toOwner, toSeries } from './folders.ts';
import type { Student } from './list-students.ts';
import { isGenericLabel } from '../readers/owner.ts';
import { getFolder, getName, getStem, listAncestors } from '../readers/paths.ts';
import type { Attempt } from './platforms.ts';

export interface UnclearLayout {
  /** For each student in doubt, a folder that may be the work of one student or of several. */
  readonly folders: ReadonlyMap<Student, string>;
  readonly levels: readonly Level[];
}

/** A possible answer to the question. */
export interface Level {
  /** The position of a name in a path, from 1. */
  readonly level: number;
  /** The first few names at that position. */
  readonly examples: readonly string[];
}

const MAX_EXAMPLES = 3;

/** Makes a student of each folder or file at this level. A shorter path gets no attempt. */
export function findStatedAttempts(
  paths: readonly string[],
  level: number | undefined,
): ReadonlyMap<string, Attempt> {
  const attempts = new Map<string, Attempt>();
  if (level === undefined) return attempts;
  for (const path of paths) {
    const names = path.split('/');
    if (!names[level - 1]) continue;
    const key = names.slice(0, level).join('/');
    const alias = nameFolder(key === path ? getStem(path) : key);
    const owner = toOwner(alias);
    const series = isGenericLabel(alias) ? key : toSeries(key, owner);
    const inner = path.slice(key.length + 1) || getName(path);
    attempts.set(path, { owners: [owner], scope: key, key, inner, series, isStated: true });
  }
  return attempts;
}

/** A folder is in doubt if it has several unnamed rows, and stands beside another such name. */
export function findUnclearLayout(students: readonly Student[]): UnclearLayout | null {
  const listFiles = (student: Student) => listInput(student).map(({ file }) => file);
  const listFolders = (student: Student) =>
    [...new Set(listFiles(student).flatMap(listAncestors))].filter((folder) => {
      return !isGenericLabel(nameFolder(folder));
    });
  const peers = Map.groupBy(new Set(students.flatMap(listFolders)), getFolder);
  // Beside a typed name, a file that cannot be read has the right row at either level.
  const typed = new Set(students.filter(({ typedName }) => typedName).flatMap(listFolders));
  const isSettled = (student: Student) =>
    student.submissions.length === 0 && listFolders(student).some((one) => typed.has(one));
  const unnamed = students.filter((student) => isUnnamed(student) && !isSettled(student));
  const rows = Map.groupBy(unnamed.flatMap(listFolders), (folder) => folder);
  const isUnclear = (folder: string) =>
    rows.get(folder)!.length > 1 && peers.get(getFolder(folder))!.length > 1;
  const folders = new Map(
    unnamed.flatMap((student) => {
      const folder = listFolders(student).find(isUnclear);
      return folder === undefined ? [] : [[student, folder] as const];
    }),
  );
  if (folders.size === 0) return null;
  const highest = Math.min(...[...folders.values()].map((folder) => folder.split('/').length));
  const doubtful = [...folders.keys()].flatMap(listFiles);
  // The names in doubt come first among the examples.
  const files = [...doubtful, ...students.flatMap(listFiles)];
  const levels = [highest, ...listBranchings(doubtful).filter((level) => level > highest)];
  return {
    folders,
    levels: levels.map((level) => ({ level, examples: listExamples(files, level) })),
  };
}

function listInput({ submissions, problems }: Student): Student['submissions'] {
  return submissions.length > 0 ? submissions : problems;
}

function isUnnamed(student: Student): boolean {
  if ((student.typedName ?? student.id ?? student.email) !== null) return false;
  return listInput(student).every(({ owner, row, attempt }) => {
    const isGuessed = !attempt || (attempt.series !== undefined && !attempt.isStated);
    return isGuessed && (owner.name ?? owner.speaker ?? row) === undefined;
  });
}

/** Lists the levels at which the paths branch. */
function listBranchings(files: readonly string[]): readonly number[] {
  const paths = files.map((file) => file.split('/'));
  const deepest = Math.max(...paths.map(({ length }) => length));
  const countBranches = (level: number) =>
    new Set(paths.map((names) => names.slice(0, level).join('/'))).size;
  const levels = Array.from({ length: deepest }, (_, index) => index + 1);
  return levels.filter((level) => countBranches(level) > countBranches(level - 1));
}

function listExamples(files: readonly string[], level: number): readonly string[] {
  const names = files.flatMap((file) => file.split('/')[level - 1] ?? []).map(nameFolder);
  return [...new Set(names)].slice(0, MAX_EXAMPLES);
}
