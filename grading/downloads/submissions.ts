/**
 * Collection of submissions from files, folders and links. Every row and link becomes either a
 * submission or an unreadable entry. An unreadable entry does not stop the others.
 */
import { printable } from '../../sim-core/base/quoted.ts';
import { err, toProblem, type Problem } from '../../sim-core/base/result.ts';
import type { StudentAnswers } from '../../sim-core/teaching/submission.ts';
import { PACK_FORMAT, type Pack } from '../../sim-core/teaching/pack.ts';
import { readPack } from '../../sim-core/teaching/read-pack.ts';
import { detectFormat } from '../../sim-core/teaching/parse-helpers.ts';
import { readCells, type Entry } from './entry.ts';
import { indexPaths, MAX_COPIES, type PathOwner } from './folders.ts';
import { isSkipped, type DownloadFile, type DownloadItem } from './input.ts';
import type { SubmissionResult } from './links.ts';
import {
  describeOwner,
  isGenericLabel,
  isOnePerson,
  isSimilarName,
  splitWords,
  tidyName,
  type Owner,
} from './owner.ts';
import { getFolder, getName, getStem } from './paths.ts';
import { decodeFile, isOwnFormat, MAX_FILE_BYTES, readEntries, TOO_LARGE } from './read-file.ts';

interface CollectedSubmissions {
  readonly handed: readonly Submission[];
  /** Packs that were among the files. */
  readonly packs: readonly Pack[];
  readonly unreadable: readonly UnreadableEntry[];
  readonly notices: readonly string[];
}

export interface Submission extends StudentAnswers {
  /** The file and the row, or the beginning of the link. */
  readonly from: string;
  /** A short form of `from`, which labels a student who has no name. */
  readonly label: string;
  /** The path; '' for a link that is an item of its own. */
  readonly file: string;
  readonly isLink: boolean;
  /** The position among all submissions. The later one counts if the times are equal. */
  readonly order: number;
  readonly owner: Owner;
  readonly typedName: string | undefined;
  /** The table or download in which `owner.localId` is valid. */
  readonly scope: string;
  readonly row: string | undefined;
  /** Equal for `week1.json` and `week2.json` in one student's folder. */
  readonly series: string | undefined;
  /** Equal for copies of one submission. */
  readonly content: string;
}

export interface UnreadableEntry extends Problem {
  readonly from: string;
  readonly name: string | null;
}

export async function collectSubmissions(
  items: readonly DownloadItem[],
): Promise<CollectedSubmissions> {
  const [packs, notices, unreadable]: [Pack[], string[], UnreadableEntry[]] = [[], [], []];
  const sources: Source[] = [];
  for (const [index, item] of items.entries()) {
    if ('link' in item) sources.push(readLinkArgument(item.link, index + 1));
    else if ('error' in item) sources.push(fail(item.path, item));
    else if (item.path.split('/').slice(1).some(isSkipped)) continue;
    else sources.push(...(await readSource(item, packs, notices)));
  }
  const findPathOwner = indexOwners(sources);
  const handed: Submission[] = [];
  for (const source of sources) {
    const path = findPathOwner(source);
    for (const entry of source.entries) {
      const from = entry.where === '' ? source.from : `${source.from}, ${entry.where}`;
      if (entry.notice !== undefined) notices.push(`In ${from}: ${entry.notice}`);
      for (const read of entry.handIns) {
        if (!read.ok) {
          const name = describeOwner({ ...path.owner, ...entry.owner }) ?? null;
          unreadable.push({ from, name, ...toProblem(read) });
          continue;
        }
        notices.push(...read.value.notices.map((notice) => `In ${from}: ${notice}`));
        const found = toSubmission(read.value.handed, entry, source, path);
        handed.push({ ...found, from, order: handed.length });
      }
    }
  }
  return { handed, packs, unreadable, notices };
}

interface Source {
  readonly from: string;
  readonly label: string;
  readonly file: string;
  readonly entries: readonly Entry[];
}

function readLinkArgument(link: string, position: number): Source {
  const label = `link ${position}`;
  const entries = [{ where: '', owner: {}, handIns: readCells([link]) }];
  return { from: `${label} (${printable(link.slice(0, 40))}…)`, label, file: '', entries };
}

/** A pack is added to `packs`, and is not a source of answers. */
async function readSource(
  item: DownloadFile,
  packs: Pack[],
  notices: string[],
): Promise<readonly Source[]> {
  const { path: file, size } = item;
  if (size > MAX_FILE_BYTES) return [fail(file, TOO_LARGE)];
  const text = await item.read(0, size).then(decodeFile, (error: Error) => err(error.message));
  if (!text.ok) return [fail(file, text.error)];
  if (detectFormat(text.value) !== PACK_FORMAT || !isOwnFormat(text.value)) {
    return [toSource(file, readEntries(text.value, file))];
  }
  const read = readPack(text.value);
  if (!read.ok) return [fail(file, read.error)];
  packs.push(read.value.pack);
  notices.push(...read.value.notices.map((notice) => `In ${printable(file)}: ${notice}`));
  return [];
}

function fail(file: string, error: string | Problem): Source {
  return toSource(file, [{ where: '', owner: {}, handIns: [err(error)] }]);
}

function toSource(file: string, entries: readonly Entry[]): Source {
  const label = printable(getName(file).replace(/\.json$/i, ''));
  return { from: printable(file), label, file, entries };
}

interface SourceOwner extends PathOwner {
  readonly series?: string | undefined;
}

/**
 * Returns a function that finds a source's owner from its path. A path identifies a student only if
 * the file or folder holds no work of other students.
 */
function indexOwners(sources: readonly Source[]): (source: Source) => SourceOwner {
  const files = sources.filter(({ file }) => file !== '');
  const findOwner = indexPaths(files.map(({ file }) => file));
  const owners = new Map(files.map((source) => [source, findOwner(source.file)]));
  const listNamesIn = (source: Source) =>
    listTypedNames(source.entries.flatMap((one) => one.handIns));
  const typedByFolder = new Map<string, string[]>();
  const copiesByFolder = new Map<string, number>();
  for (const [source, { folder }] of owners) {
    copiesByFolder.set(folder, (copiesByFolder.get(folder) ?? 0) + Number(isCopy(source)));
    typedByFolder.set(folder, [...(typedByFolder.get(folder) ?? []), ...listNamesIn(source)]);
  }
  return (source) => {
    const path = owners.get(source);
    const unowned = { owner: {}, scope: source.file, folder: '' };
    if (!path) return unowned;
    const isList = source.entries.filter(({ row }) => row !== undefined).length > 1;
    const typed = path.folder === '' ? listNamesIn(source) : (typedByFolder.get(path.folder) ?? []);
    const hasSeveralLinks = source.entries.filter(({ handIns }) => handIns[0]?.ok).length > 1;
    const isShared = isList || !isOnePerson(typed) || (path.folder !== '' && hasSeveralLinks);
    if (isShared) return unowned;
    const isCrowded = isCopy(source) && copiesByFolder.get(path.folder)! >= MAX_COPIES;
    return { ...path, series: isCrowded ? undefined : findSeries(source, path) };
  };
}

function toSubmission(
  handed: StudentAnswers,
  entry: Entry,
  source: Source,
  path: SourceOwner,
): Omit<Submission, 'from' | 'order'> {
  const typedName = tidyName(handed.name ?? '') || undefined;
  const listed = entry.owner.name ?? '';
  // If a row has the links of several students, its owner applies only to the student that the row
  // names.
  const isOtherStudent =
    !isOnePerson(listTypedNames(entry.handIns)) && !isSimilarName(listed, typedName ?? listed);
  const owner = isOtherStudent ? {} : { ...path.owner, ...entry.owner };
  const { name = '', saved, pack, engine, answers } = handed;
  return {
    ...handed,
    label: entry.where === '' ? source.label : `${source.label}, ${entry.where}`,
    file: source.file,
    isLink: source.file === '' || entry.where !== '',
    owner: isFullerName(owner.alias, typedName) ? { name: owner.alias, ...owner } : owner,
    typedName,
    scope: path.owner.localId === undefined ? source.file : path.scope,
    row: entry.row,
    series: path.series,
    content: JSON.stringify([name, saved, pack, engine, answers]),
  };
}

/**
 * True for a numbered download such as `answers (1).json`. Such files may be from one student or
 * from many.
 */
function isCopy({ file }: Source): boolean {
  return /\(\d+\)$|^(?:answers?)?[ _-]?\d+$/i.test(getStem(file));
}

/**
 * Returns a key shared by the weekly files, attempts and copies in one student's folder. A file
 * with any other name gets none, because it may be another student's.
 */
function findSeries({ file }: Source, { owner, folder }: PathOwner): string | undefined {
  const aliasWords = splitWords(owner.alias ?? '');
  const isOwn = (word: string) => isGenericLabel(word) || aliasWords.includes(word);
  if (folder === '' || !splitWords(getStem(file)).every(isOwn)) return undefined;
  const parents = getFolder(folder).split('/');
  // Class A and class B may each have a folder “Alex”. Week 1 and week 2 have the same Alex.
  const isWeek = (name: string) =>
    isGenericLabel(name) && !/class|group|section|course/i.test(name);
  return [...parents.filter((name) => !isWeek(name)), owner.alias].join('/');
}

/** “Alex Kim” as a folder or a cell is the full name of a student who typed “Alex”. */
function isFullerName(alias: string | undefined, typed: string | undefined): alias is string {
  if (alias === undefined || typed === undefined) return false;
  const extra = splitWords(alias).filter((word) => !splitWords(typed).includes(word));
  const isName = /^[\p{L}\p{M}'’]+(?:[ ,._-]+[\p{L}\p{M}'’]+)+\.?$/u.test(alias);
  return isName && isSimilarName(alias, typed) && extra.some((word) => !isGenericLabel(word));
}

function listTypedNames(handIns: readonly SubmissionResult[]): readonly string[] {
  return handIns.flatMap((read) => (read.ok && tidyName(read.value.handed.name ?? '')) || []);
}
