/** The student that a path names. */
import { isFullName, isGenericLabel, isStudentNumber, tidyName, type Owner } from './owner.ts';
import { countShared, getFolder, getName, getStem, listFolders } from './paths.ts';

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

/** Returns a function that finds the owner of any of these files. */
export function indexPaths(files: readonly string[]): (file: string) => PathOwner {
  const folders = files.map(listFolders);
  const [first = []] = folders;
  const shared = countShared(folders);
  const uses = new Map<string, number>();
  for (const name of folders.flat()) uses.set(name, (uses.get(name) ?? 0) + 1);
  const sole = findSoleOwner(files, first.slice(0, shared).join('/'));
  return (path) => {
    const named = matchPlatform(path);
    if (named) return named;
    // The folders that all files share say nothing about any one student.
    const names = listFolders(path);
    // Among the remaining folders, the student's has the rarest name. The deepest wins a tie.
    const [depth] = [...names.keys()]
      .filter((index) => index >= shared && !isGenericLabel(names[index]!))
      .toSorted((a, b) => uses.get(names[a]!)! - uses.get(names[b]!)! || b - a);
    if (depth === undefined) return { owner: sole, scope: path, folder: '' };
    const alias = tidyName(names[depth]!);
    const owner = isStudentNumber(alias) ? { alias, id: alias } : { alias };
    return { owner, scope: path, folder: names.slice(0, depth + 1).join('/') };
  };
}

/**
 * Returns the student that the folder shared by all files belongs to, if any. Normally that folder
 * belongs to the class.
 */
function findSoleOwner(files: readonly string[], folder: string): Owner {
  const alias = tidyName(getName(folder));
  const isFew = files.length <= MAX_COPIES && files.every((one) => isGenericLabel(getStem(one)));
  const isSubfolder = folder.includes('/');
  const isStudent = isSubfolder || isFullName(alias) || /^\d{5,}$/.test(alias);
  return isFew && isStudent && !isGenericLabel(alias) ? { alias } : {};
}

function matchPlatform(path: string): PathOwner | null {
  for (let part = path; part !== ''; part = getFolder(part)) {
    for (const pattern of PLATFORMS) {
      const groups = pattern.exec(tidyName(getName(part)))?.groups;
      const { alias, id = '' } = groups ?? {};
      // `answers_2027_0301_final.json` only resembles a file from Canvas.
      const isDated = alias !== undefined && (isGenericLabel(alias) || /^20[2-9]\d$/.test(id));
      if (groups && !isDated) return { owner: { ...groups }, scope: getFolder(part), folder: '' };
    }
  }
  return null;
}
