/** The student that a folder names, among files of answers. */
import {
  isFullName,
  isGenericLabel,
  isStudentNumber,
  tidyName,
  type Owner,
} from '../readers/owner.ts';
import { countShared, getFolder, getName, getStem, listFolders } from '../readers/paths.ts';

export interface PathOwner {
  readonly owner: Owner;
  /** The folder that `owner.alias` was taken from; '' if none. */
  readonly folder: string;
}

/** More copies of one file than this in a folder are probably from several students. */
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
    // The folders that all files share say nothing about any one student.
    const names = listFolders(path);
    // Among the remaining folders, the student's has the rarest name. In a tie, the deepest wins,
    // and an archive loses.
    const isZip = (index: number) => Number(/\.zip$/i.test(names[index]!));
    const [depth] = [...names.keys()]
      .filter((index) => index >= shared && !isGenericLabel(nameFolder(names[index]!)))
      .toSorted(
        (a, b) => uses.get(names[a]!)! - uses.get(names[b]!)! || isZip(a) - isZip(b) || b - a,
      );
    if (depth === undefined) return { owner: sole, folder: '' };
    const folder = names.slice(0, depth + 1).join('/');
    return { owner: toOwner(nameFolder(folder)), folder };
  };
}

/**
 * Returns the student that the folder shared by all files belongs to, if any. Normally that folder
 * belongs to the class.
 */
function findSoleOwner(files: readonly string[], folder: string): Owner {
  const alias = nameFolder(folder);
  const isFew = files.length <= MAX_COPIES && files.every((one) => isGenericLabel(getStem(one)));
  const isSubfolder = folder.includes('/');
  const isStudent = isSubfolder || isFullName(alias) || /^\d{5,}$/.test(alias);
  return isFew && isStudent && !isGenericLabel(alias) ? { alias } : {};
}

export function toOwner(alias: string): Owner {
  return isStudentNumber(alias) ? { alias, id: alias } : { alias };
}

export function nameFolder(path: string): string {
  return tidyName(getName(path).replace(/\.zip$/i, ''));
}

/** A number in brackets tells two downloads of one name apart. */
const CLASS = /class|group|section|course|tutorial|seminar|morning|noon|evening|[a-z]day|\(\d+\)/i;

/** Class A and class B may each have a folder “Alex”. Week 1 and week 2 have the same Alex. */
export function toSeries(folder: string, { alias }: Owner): string {
  const isWeek = (name: string) => isGenericLabel(name) && !CLASS.test(name);
  const parents = getFolder(folder).split('/').map(nameFolder);
  return [...parents.filter((name) => !isWeek(name)), alias].join('/');
}
