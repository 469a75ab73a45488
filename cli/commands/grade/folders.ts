/** Folder input: lists the files in a folder, and finds the student that a path names. */
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, parse, resolve, sep } from 'node:path';
import { compareNames } from '../../../sim-core/base/names.ts';
import { isFullName, isGenericLabel, isStudentNumber, tidyName, type Owner } from './owner.ts';

/**
 * Lists the files at any depth, each once. An empty or unreadable folder is listed itself, so that
 * it is reported.
 *
 * @param seen the real paths that were listed before; this function adds to it
 */
export function listFiles(path: string, seen: Set<string>): readonly string[] {
  try {
    const real = realpathSync(path);
    if (seen.has(real)) return [];
    seen.add(real);
    if (!statSync(path).isDirectory()) return [path];
    const names = readdirSync(path).filter((name) => !SYSTEM_FILE.test(name));
    if (names.length === 0) return [path];
    return names.toSorted(compareNames).flatMap((name) => listFiles(join(path, name), seen));
  } catch {
    return [path];
  }
}

const SYSTEM_FILE = /^(?:\.|~\$|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i;

export interface PathOwner {
  readonly owner: Owner;
  /** The folder in which `owner.localId` is valid. */
  readonly scope: string;
  /** The folder that `owner.alias` was taken from; '' if none. */
  readonly folder: string;
}

/** Names of the folders and files in the bulk downloads of course platforms. */
const PLATFORMS = [
  // Moodle: Ada Lovelace_1234_assignsubmission_file_
  /^(?<name>.+?)_(?<localId>\d+)_assignsubmission_/,
  // Brightspace: 1234-5678 - Ada Lovelace - Mar 1, 2027 1015 AM
  /^(?<id>\d+)-\d+ - (?<name>.+?) ?- (?=[^-]*\d)/,
  // Blackboard: Week 1_alovelace_attempt_2027-03-01-10-15-00_answers.json
  /_(?<id>[^_]+)_attempt_\d{4}-\d\d-\d\d/,
  // Canvas: lovelaceada_LATE_1234_5678_answers.json, lovelaceada_1234_link.html
  /^(?<alias>[\p{L}-]+)_(?:late_)?(?<id>\d{3,})_(?:\d{3,}_|(?:link|text)\.html$)/iu,
  // Sakai: Lovelace, Ada(alovelace)
  /^(?<name>[^,()]+, [^()]+?) ?\((?<id>[^()]+)\)$/,
];

/** More copies of `answers.json` than this in one folder are probably from several students. */
export const MAX_COPIES = 3;

/**
 * Returns a function that finds the owner of any of these files.
 *
 * @param roots the paths on the command line
 */
export function indexPaths(
  files: readonly string[],
  roots: readonly string[],
): (file: string) => PathOwner {
  const folders = files.map((file) => dirname(resolve(file)).split(sep));
  const [first = []] = folders;
  const differing = first.findIndex((name, depth) => folders.some((one) => one[depth] !== name));
  const shared = differing < 0 ? first.length : differing;
  const uses = new Map<string, number>();
  for (const name of folders.flat()) uses.set(name, (uses.get(name) ?? 0) + 1);
  const sole = findSoleOwner(files, first.slice(0, shared).join(sep), roots);
  return (file) => {
    const path = resolve(file);
    const named = matchPlatform(path);
    if (named) return named;
    // The folders that all files share say nothing about any one student.
    const names = dirname(path).split(sep);
    // Among the remaining folders, the student's has the rarest name. The deepest wins a tie.
    const [depth] = [...names.keys()]
      .filter((index) => index >= shared && !isGenericLabel(names[index]!))
      .toSorted((a, b) => uses.get(names[a]!)! - uses.get(names[b]!)! || b - a);
    if (depth === undefined) return { owner: sole, scope: path, folder: '' };
    const alias = tidyName(names[depth]!);
    const owner = isStudentNumber(alias) ? { alias, id: alias } : { alias };
    return { owner, scope: path, folder: names.slice(0, depth + 1).join(sep) };
  };
}

/**
 * Returns the student that the folder shared by all files belongs to, if any. Normally that folder
 * belongs to the class.
 */
function findSoleOwner(files: readonly string[], folder: string, roots: readonly string[]): Owner {
  const alias = tidyName(basename(folder));
  const isFew = files.length <= MAX_COPIES && files.every((one) => isGenericLabel(parse(one).name));
  const isSubfolder = roots.some((root) => folder.startsWith(resolve(root) + sep));
  const isStudent = isSubfolder || isFullName(alias) || /^\d{5,}$/.test(alias);
  return isFew && isStudent && !isGenericLabel(alias) ? { alias } : {};
}

function matchPlatform(path: string): PathOwner | null {
  for (let part = path; part !== parse(part).root; part = dirname(part)) {
    for (const pattern of PLATFORMS) {
      const groups = pattern.exec(tidyName(basename(part)))?.groups;
      const { alias, id = '' } = groups ?? {};
      // `answers_2027_0301_final.json` only resembles a file from Canvas.
      const isDated = alias !== undefined && (isGenericLabel(alias) || /^20[2-9]\d$/.test(id));
      if (groups && !isDated) return { owner: { ...groups }, scope: dirname(part), folder: '' };
    }
  }
  return null;
}
