/** Whose work a file is, as far as its path and the platform's lists tell. */
import { findCodeFolders } from './code-folders.ts';
import { isProtocol, readTitle } from '../readers/code.ts';
import { isAside, isCompiled } from '../readers/file-kinds.ts';
import { indexPaths, toSeries, type PathOwner } from './folders.ts';
import { findStatedAttempts } from './levels.ts';
import type { SubmissionResult } from '../readers/links.ts';
import { ANSWERS, type Work } from './lookalikes.ts';
import { describeOwner, isGenericLabel, isNamedAfter, isOnePerson } from '../readers/owner.ts';
import { nameKey, splitWords, tidyName, type Owner } from '../readers/owner.ts';
import { getFolder, getName, getStem, listAncestors } from '../readers/paths.ts';
import { findAttempts, type Attempt } from './platforms.ts';
import type { Source } from '../readers/sources.ts';

export interface Place {
  /** Never empty. An unknown owner is `{}`. */
  readonly owners: readonly Owner[];
  /** Present if the file is certainly part of one student's or team's work. */
  readonly attempt?: Attempt;
  /** Equal for `week1.json` and `week2.json` in one student's folder. */
  readonly series?: string | undefined;
  /** Without an attempt: the folder that seems to be one student's. */
  readonly folder?: string;
  /** True in an attempt, and in a folder that stands beside a student's. */
  readonly isStudents?: boolean;
  /** True for a platform's own page or table beside the students' folders. */
  readonly isIndex?: boolean;
}

const UNOWNED: Place = { owners: [{}] };

/** A path identifies a student only if the file or folder holds no work of other students. */
export function findPlaces(
  sources: readonly Source[],
  level: number | undefined,
): (source: Source) => Place {
  const files = sources.filter(({ file, entries }) => {
    const read = entries[0]?.handIns[0];
    return file !== '' && !(read?.ok === false && read.code === 'missing-file');
  });
  const works = new Map(files.flatMap(describeWork));
  const named = findAttempts(new Map(files.map(({ file, text }) => [file, text])), works);
  const scopes = new Set([...named.values()].map(({ scope }) => scope));
  const handed = omitEnclosingPacks(files.filter(({ entries }) => entries.length > 0));
  const others = handed.filter(({ file }) => !named.has(file));
  const protocols = others.flatMap((source) => {
    const code = getCode(source);
    return code !== null && isProtocol(code) ? [[source.file, code] as const] : [];
  });
  const roster = files.find(({ file }) => getName(file) === 'classroom_roster.csv')?.text ?? '';
  const paths = others.map(({ file }) => file);
  const attempts = new Map([
    ...named,
    ...findCodeFolders(paths, new Map(protocols), roster),
    ...findStatedAttempts(paths, level),
  ]);
  const answered = files.filter(({ file }) => works.get(file)?.kind === ANSWERS);
  const answersByAttempt = Map.groupBy(answered, ({ file }) => attempts.get(file)?.key);
  const guessed = guessPlaces(handed);
  return (source) => {
    const attempt = attempts.get(source.file);
    if (attempt) return placeInAttempt(source, attempt, answersByAttempt.get(attempt.key) ?? []);
    const isIndex = /^(?:index\.html?|grades\.\w+)$/i.test(getName(source.file));
    if (isIndex && scopes.has(getFolder(source.file))) return { ...UNOWNED, isIndex };
    return guessed.get(source.file) ?? UNOWNED;
  };
}

function describeWork(source: Source): readonly (readonly [string, Work])[] {
  if (!hasWork(source) || isList(source)) return [];
  const code = getCode(source);
  if (code === null) return [[source.file, { kind: ANSWERS, typedNames: listNamesIn(source) }]];
  const isIncidental = source.file.split('/').some((name) => isAside(name) || isCompiled(name));
  if (isIncidental || !isProtocol(code)) return [];
  return [[source.file, { kind: readTitle(code), typedNames: [] }]];
}

/** A course's file beside or above all other files says nothing about the layout. */
function omitEnclosingPacks(sources: readonly Source[]): readonly Source[] {
  const rest = sources.filter(({ isPack }) => !isPack);
  return sources.filter(({ file, isPack }) => {
    const folder = getFolder(file);
    const isAround = () =>
      rest.length > 0 && rest.every((one) => one.file.startsWith(`${folder}/`));
    return !isPack || !(folder === '' || isAround());
  });
}

/** @param answered the attempt's files of answers */
function placeInAttempt(source: Source, attempt: Attempt, answered: readonly Source[]): Place {
  const { owners, key } = attempt;
  const typed = listNamesIn(source);
  if (hasWork(source) && (isList(source) || !isOnePerson(typed))) return UNOWNED;
  // The members of a team may each have saved their own answers.
  const [name] = typed;
  if (name !== undefined && !isOnePerson(answered.flatMap(listNamesIn))) {
    const isOwners = (one: Source) =>
      owners.some((owner) => isOnePerson([describeOwner(owner) ?? '', ...listNamesIn(one)]));
    const fitting = answered.filter(isOwners).flatMap(listNamesIn);
    if (!fitting.includes(name) || !isOnePerson(fitting)) return UNOWNED;
  }
  const isInDoubt = !attempt.isStated && answered.length > 1 && answered.includes(source);
  const isApart = isInDoubt && !isInSeries(source, { owner: owners[0] ?? {}, folder: key });
  return { owners, attempt, series: isApart ? undefined : attempt.series, isStudents: true };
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
  const worksByFolder = Map.groupBy(sources.filter(hasWork), ({ file }) => findOwner(file).folder);
  worksByFolder.delete('');
  const homes = findHomes(worksByFolder, findOwner);
  const classFolders = new Set([...homes.keys()].map(getFolder));
  const others = findOtherStudentsFiles(sources, findOwner);
  const guess = (source: Source): Place => {
    // A picture in a subfolder belongs to the student whose folder is around it.
    const around = hasWork(source)
      ? undefined
      : listAncestors(source.file).findLast((one) => homes.has(one));
    const path = homes.get(around ?? '') ?? findOwner(source.file);
    const { owner, folder } = path;
    const works = worksByFolder.get(folder) ?? [source];
    if ((hasWork(source) && isList(source)) || !isOnePerson(works.flatMap(listNamesIn)))
      return UNOWNED;
    if (folder === '') return { owners: [owner] };
    if (countLinks(source) > 1 || others.has(source)) return UNOWNED;
    const series = isInSeries(source, path) ? toSeries(folder, owner) : undefined;
    if (worksByFolder.has(folder) && !homes.has(folder)) {
      return hasWork(source) ? { owners: [owner], series } : UNOWNED;
    }
    return { owners: [owner], series, folder, isStudents: classFolders.has(getFolder(folder)) };
  };
  return new Map(sources.map((source) => [source.file, guess(source)]));
}

/**
 * Returns the folders that are each one student's. `kim/ada.json` does not show that, unless the
 * folders beside `kim` also have the work of one student each.
 */
function findHomes(
  worksByFolder: ReadonlyMap<string, readonly Source[]>,
  findOwner: (file: string) => PathOwner,
): ReadonlyMap<string, PathOwner> {
  const folders = [...worksByFolder.values()].map((works) => {
    const path = findOwner(works[0]!.file);
    const typed = works.flatMap(listNamesIn);
    const isOne = isOnePerson(typed) && !works.some((one) => isList(one) || countLinks(one) > 1);
    const isNamed = typed.some((name) => isNamedAfter(path.owner.alias ?? '', name));
    return { path, isOne, isClear: isNamed || works.every((one) => isInSeries(one, path)) };
  });
  const homes = [...Map.groupBy(folders, ({ path }) => getFolder(path.folder)).values()].flatMap(
    (peers) => {
      const isClass = peers.length > 1 && peers.every(({ isOne }) => isOne);
      return peers.filter(({ isOne, isClear }) => isOne && (isClear || isClass));
    },
  );
  return new Map(homes.map(({ path }) => [path.folder, path]));
}

/**
 * Finds `Group A/cy.pdf` beside `Group A/ada.json`: the files name the students here. A stray
 * `notes.pdf` then gets a row too, which a lecturer notices more easily than a missing one.
 */
function findOtherStudentsFiles(
  sources: readonly Source[],
  findOwner: (file: string) => PathOwner,
): ReadonlySet<Source> {
  const naming = findNamingFiles(sources, findOwner);
  const groups = [...naming].filter(hasWork).map(({ file }) => getFolder(file));
  const classFolders = new Set(groups.map(getFolder));
  const byFolder = Map.groupBy(sources, ({ file }) => getFolder(file));
  const others = [...byFolder].flatMap(([folder, files]) => {
    const named = files.filter((one) => naming.has(one));
    const unread = files.filter((one) => !hasWork(one) && !isInSeries(one, findOwner(one.file)));
    if (!files.some(hasWork)) {
      // Nothing in this folder is readable, so the folders beside it show whether it is a group's.
      const isGroup = named.length > 0 && !isOnePerson(unread.map(({ file }) => getStem(file)));
      return isGroup && classFolders.has(getFolder(folder)) ? unread : [];
    }
    const works = named.filter(hasWork);
    return unread.filter((one) => works.some((work) => namesAnother(one, work)));
  });
  return new Set(others);
}

/** `2.png` is a picture beside `ada.json`, and another student's file beside `1.json`. */
function namesAnother(unread: Source, work: Source): boolean {
  const stem = getStem(unread.file);
  const workStem = getStem(work.file);
  if (isGenericLabel(stem) && !isGenericLabel(workStem)) return false;
  const isOwn = listNamesIn(work).some((name) => isNamedAfter(stem, name));
  return !isOwn && !isOnePerson([stem, workStem]);
}

/** Finds the files whose own names may be their students', such as a login or a number. */
function findNamingFiles(
  sources: readonly Source[],
  findOwner: (file: string) => PathOwner,
): ReadonlySet<Source> {
  const toKey = ({ file }: Source): string => nameKey(getStem(file));
  // A name that several folders have, such as `races.json`, is the assignment's.
  const unique = [...Map.groupBy(sources, toKey)].flatMap(([key, namesakes]) => {
    return new Set(namesakes.map(({ file }) => getFolder(file))).size === 1 ? key : [];
  });
  const uniqueKeys = new Set(unique);
  const isNaming = (source: Source): boolean => {
    const path = findOwner(source.file);
    if (path.owner.id !== undefined || isInSeries(source, path)) return false;
    const isTyped = listNamesIn(source).some((name) => isNamedAfter(getStem(source.file), name));
    return isTyped || uniqueKeys.has(toKey(source));
  };
  return new Set(sources.filter(isNaming));
}

function countLinks({ entries }: Source): number {
  return entries.filter(({ handIns }) => handIns[0]?.ok).length;
}

/**
 * True for the weekly files and the attempts in one student's folder. A file or a subfolder with
 * any other name may be another student's, and so may a numbered one such as `answers (1).json`.
 */
function isInSeries(source: Source, { owner: { alias = '' }, folder }: PathOwner): boolean {
  if (listNamesIn(source).some((name) => isNamedAfter(alias, name))) return true;
  const inner = source.file.slice(folder.length + 1);
  const names = [...getFolder(inner).split('/'), getStem(inner)];
  const isOwn = (word: string) => isGenericLabel(word) || splitWords(alias).includes(word);
  const isNumbered = (name: string) => /\(\d+\)$|^(?:answers?|submission)?[ _-]?\d+$/i.test(name);
  return names.every((name) => !isNumbered(name) && splitWords(name).every(isOwn));
}

function listNamesIn({ entries }: Source): readonly string[] {
  return listTypedNames(entries.flatMap(({ handIns }) => handIns));
}

export function listTypedNames(handIns: readonly SubmissionResult[]): readonly string[] {
  return handIns.flatMap((read) => (read.ok && tidyName(read.value.handed.name ?? '')) || []);
}
