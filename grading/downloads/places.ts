/** Whose work a file is, as far as its path and the platform's lists tell. */
import { findCodeFolders } from './code-folders.ts';
import { isProtocol } from './code.ts';
import { indexPaths, MAX_COPIES, toSeries, type PathOwner } from './folders.ts';
import type { SubmissionResult } from './links.ts';
import { isGenericLabel, isOnePerson, splitWords, tidyName, type Owner } from './owner.ts';
import { getFolder, getName, getStem } from './paths.ts';
import { findAttempts, type Attempt } from './platforms.ts';
import type { Source } from './sources.ts';

export interface Place {
  /** Never empty. An unknown owner is `{}`. */
  readonly owners: readonly Owner[];
  /** Present if the file is certainly part of one student's or team's work. */
  readonly attempt?: Attempt;
  /** Equal for `week1.json` and `week2.json` in one student's folder. */
  readonly series?: string | undefined;
  /** True if the owner gets a row even if nothing is readable. */
  readonly hasRow?: boolean;
  /** True for a platform's own page or table beside the students' folders. */
  readonly isIndex?: boolean;
}

const UNOWNED: Place = { owners: [{}] };

/** A path identifies a student only if the file or folder holds no work of other students. */
export function findPlaces(sources: readonly Source[]): (source: Source) => Place {
  const files = sources.filter(({ file, entries }) => {
    const read = entries[0]?.handIns[0];
    return file !== '' && !(read?.ok === false && read.code === 'missing-file');
  });
  const named = findAttempts(new Map(files.map(({ file, text }) => [file, text])));
  const scopes = new Set([...named.values()].map(({ scope }) => scope));
  const work = files.filter(({ entries }) => entries.length > 0);
  const others = work.filter(({ file }) => !named.has(file));
  const protocols = others.flatMap((source) => {
    const code = getCode(source);
    return code !== null && isProtocol(code) ? [[source.file, code] as const] : [];
  });
  const roster = files.find(({ file }) => getName(file) === 'classroom_roster.csv')?.text ?? '';
  const paths = others.map(({ file }) => file);
  const attempts = new Map([...named, ...findCodeFolders(paths, new Map(protocols), roster)]);
  const guessed = guessPlaces(work);
  return (source) => {
    const attempt = attempts.get(source.file);
    if (attempt) {
      const { owners, series } = attempt;
      const isShared = hasWork(source) && (isList(source) || !isOnePerson(listNamesIn(source)));
      return isShared ? UNOWNED : { owners, attempt, series, hasRow: true };
    }
    const isIndex = /^(?:index\.html?|grades\.\w+)$/i.test(getName(source.file));
    if (isIndex && scopes.has(getFolder(source.file))) return { ...UNOWNED, isIndex };
    return guessed.get(source.file) ?? UNOWNED;
  };
}

/** Returns the source if the whole file is code. */
export function getCode({ file, entries: [entry] }: Source): string | null {
  const read = file !== '' && entry?.where === '' ? entry.handIns[0] : undefined;
  return (read?.ok && read.value.source) || null;
}

export function hasWork({ entries }: Source): boolean {
  return entries.some(({ handIns }) => handIns.some((read) => read.ok));
}

function isList({ entries }: Source): boolean {
  return entries.filter(({ row }) => row !== undefined).length > 1;
}

function guessPlaces(sources: readonly Source[]): ReadonlyMap<string, Place> {
  const findOwner = indexPaths(sources.map(({ file }) => file));
  const owners = new Map(sources.map((source) => [source, findOwner(source.file)]));
  const typedByFolder = new Map<string, Set<string>>();
  const copiesByFolder = new Map<string, number>();
  const classFolders = new Set<string>();
  for (const [source, { folder }] of owners) {
    copiesByFolder.set(folder, (copiesByFolder.get(folder) ?? 0) + Number(isCopy(source)));
    const typed = typedByFolder.get(folder) ?? new Set<string>();
    for (const name of listNamesIn(source)) typed.add(name);
    typedByFolder.set(folder, typed);
    if (folder !== '' && hasWork(source)) classFolders.add(getFolder(folder));
  }
  const guess = (source: Source, path: PathOwner): Place => {
    const { owner, folder } = path;
    const typed = folder === '' ? listNamesIn(source) : [...typedByFolder.get(folder)!];
    const hasSeveralLinks = source.entries.filter(({ handIns }) => handIns[0]?.ok).length > 1;
    if (isList(source) || !isOnePerson(typed) || (folder !== '' && hasSeveralLinks)) return UNOWNED;
    const isCrowded = isCopy(source) && copiesByFolder.get(folder)! >= MAX_COPIES;
    const hasRow = folder !== '' && classFolders.has(getFolder(folder));
    return { owners: [owner], series: isCrowded ? undefined : findSeries(source, path), hasRow };
  };
  return new Map([...owners].map(([source, path]) => [source.file, guess(source, path)]));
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
  return toSeries(folder, owner);
}

function listNamesIn({ entries }: Source): readonly string[] {
  return listTypedNames(entries.flatMap(({ handIns }) => handIns));
}

export function listTypedNames(handIns: readonly SubmissionResult[]): readonly string[] {
  return handIns.flatMap((read) => (read.ok && tidyName(read.value.handed.name ?? '')) || []);
}
