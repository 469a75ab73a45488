/**
 * Collection of submissions from files, folders and links. Every row and link becomes either a
 * submission or an unreadable entry. An unreadable entry does not stop the others.
 */
import { err, ok, toProblem, type Problem } from '../../../sim-core/base/result.ts';
import type { StudentAnswers } from '../../../sim-core/teaching/submission.ts';
import { isProtocol } from '../readers/code.ts';
import { readCourseFiles, type FoundPack } from './course-files.ts';
import { NO_LINK, type Entry } from '../readers/entry.ts';
import { isAside } from '../readers/file-kinds.ts';
import { carryImports } from '../readers/imports.ts';
import type { SubmissionResult } from '../readers/links.ts';
import { describeOwner, isGenericLabel, isOnePerson, isSimilarName } from '../readers/owner.ts';
import { splitWords, tidyName, type Owner } from '../readers/owner.ts';
import { getFolder, getName } from '../readers/paths.ts';
import { findPlaces, getCode, hasWork, listTypedNames, type Place } from './places.ts';
import type { Attempt } from './platforms.ts';
import type { Source } from '../readers/sources.ts';

interface CollectedSubmissions {
  readonly handed: Submission[];
  /** Packs that were among the files. */
  readonly packs: FoundPack[];
  readonly unreadable: UnreadableEntry[];
  readonly notices: string[];
}

export interface ReadOptions {
  /** The position in a path of the name that stands for a student, from 1. */
  readonly level?: number | undefined;
  /** True if the lecturer has supplied the course with this id in another way. */
  hasCourse?(id: string): boolean;
}

export interface Submission extends StudentAnswers {
  /** The file and the row, or the beginning of the link. */
  readonly from: string;
  /** A short form of `from`, which labels a student who has no name. */
  readonly label: string;
  /** The path; '' for a link that is an item of its own. */
  readonly file: string;
  readonly isLink: boolean;
  /** The code of a file or a link. `answers` is then empty. */
  readonly source?: string | undefined;
  /** True if a supplied file is exactly `source`. */
  readonly isWholeFile: boolean;
  readonly attempt: Attempt | undefined;
  /** The time of submission, from the platform or the row. */
  readonly time: number | undefined;
  /** Present if this stands for unreadable input, which its owner's row may have to mention. */
  readonly problem?: {
    readonly error: string;
    readonly weight: Source['weight'];
    /** True if its owner gets a row even without a submission. */
    readonly hasRow: boolean;
    /** True for a row of a table. Its student is listed too. */
    readonly isListed: boolean;
    /** True if such a row has no link at all. */
    readonly isBlank: boolean;
  };
  /** The position among all submissions. The later one counts if the times are equal. */
  readonly order: number;
  readonly owner: Owner;
  readonly typedName: string | undefined;
  /** The table or download in which `owner.localId` is valid. */
  readonly scope: string;
  readonly row: string | undefined;
  /** The attempt, folder or file whose student gets this, if it is unreadable or is code. */
  readonly home: string | undefined;
  /** Equal for `week1.json` and `week2.json` in one student's folder. */
  readonly series: string | undefined;
  /** Equal for copies of one submission. */
  readonly content: string;
}

export interface UnreadableEntry extends Problem {
  readonly from: string;
  readonly name: string | null;
}

interface FilePlace extends Place {
  /** A table without any link may be about something else, so it gets one row as a whole. */
  readonly hasLinks: boolean;
}

export function collectSubmissions(
  sources: readonly Source[],
  { level, hasCourse = () => false }: ReadOptions,
): CollectedSubmissions {
  const findPlace = findPlaces(sources, level);
  const { rest, ...courses } = readCourseFiles(sources, findPlace, hasCourse);
  const all: CollectedSubmissions = { handed: [], unreadable: [], ...courses };
  const relevant = joinScripts(rest, findPlace);
  const filled = new Set(relevant.filter(hasWork).map((one) => findPlace(one).attempt?.key));
  for (const source of relevant) {
    const found = findPlace(source);
    const reads = source.entries.flatMap(({ handIns }) => handIns);
    const isOwned = (found.attempt ?? found.folder) !== undefined;
    const hasLinks = reads.some((read) => read.ok || (!isOwned && read !== NO_LINK));
    const place = { ...found, hasLinks };
    const isAccompanied = place.attempt !== undefined && filled.has(place.attempt.key);
    // An empty or cut-off file of answers may be a later upload.
    const isJson = source.weight === 'minor' && /\.json$/i.test(source.file);
    const isQuiet =
      place.isIndex === true || (isAccompanied && source.weight !== 'serious' && !isJson);
    for (const entry of source.entries) {
      const handIns = entry.handIns.filter((read) => read.ok || !isQuiet);
      addEntry({ ...entry, handIns }, source, place, all);
    }
  }
  return all;
}

/**
 * Gives each protocol the files that it imports from its own attempt or folder. A script that is
 * imported, is a test, or lies in a student's attempt beside a protocol is no submission.
 */
function joinScripts(sources: readonly Source[], findPlace: (one: Source) => Place): Source[] {
  const scripts = sources.flatMap((source) => {
    const code = getCode(source);
    if (code === null) return [];
    const { attempt } = findPlace(source);
    const { key = getFolder(source.file), inner = getName(source.file) } = attempt ?? {};
    return [
      {
        source,
        code,
        key,
        inner,
        upload: attempt?.upload,
        isOwned: !!attempt,
        isMain: isProtocol(code),
      },
    ];
  });
  const modules = new Map<string, Map<string, string>>();
  // Among loose files, another protocol is another student's.
  const importable = scripts.filter(({ isOwned, isMain }) => isOwned || !isMain);
  for (const { key, inner, code, upload } of importable.sort(
    (a, b) => (a.upload ?? 0) - (b.upload ?? 0),
  )) {
    const files = (modules.get(key) ?? new Map<string, string>()).set(inner, code);
    // Canvas adds `-1`, `-2` … to the name of a file that is uploaded again.
    if (upload) files.set(inner.replace(/-\d+(?=\.\w+$)/, ''), code);
    modules.set(key, files);
  }
  const joined = new Map<Source, string>();
  const used = new Set<string>();
  for (const { source, code, key, inner, isOwned } of scripts.filter(({ isMain }) => isMain)) {
    const carried = carryImports(inner, code, modules.get(key) ?? new Map());
    if (carried.imported.length > 0) joined.set(source, carried.source);
    for (const path of isOwned ? [''] : carried.imported) used.add(`${key}\0${path}`);
  }
  const extras = new Set(
    scripts
      .filter(({ key, inner, isOwned, isMain }) => {
        return !isMain && (used.has(`${key}\0${isOwned ? '' : inner}`) || isAside(getName(inner)));
      })
      .map(({ source }) => source),
  );
  return sources.map((source) => {
    const only = (read: SubmissionResult) => [{ where: '', owner: {}, handIns: [read] }];
    if (extras.has(source)) return { ...source, weight: 'none', entries: only(NOT_A_PROTOCOL) };
    const code = joined.get(source);
    if (code === undefined) return source;
    const entries = only(ok({ handed: { answers: [] }, source: code, notices: [] }));
    return { ...source, entries, isDerived: true };
  });
}

const NOT_A_PROTOCOL = err('This file is not a protocol.');

function addEntry(entry: Entry, source: Source, place: FilePlace, all: CollectedSubmissions): void {
  const from = entry.where === '' ? source.from : `${source.from}, ${entry.where}`;
  if (entry.notice !== undefined && !place.attempt && !place.isIndex) {
    all.notices.push(`In ${from}: ${entry.notice}`);
  }
  for (const read of entry.handIns) {
    const found = place.owners.map((owner) =>
      toSubmission(read, entry, source, { ...place, owner }),
    );
    if (read.ok) all.notices.push(...read.value.notices.map((one) => `In ${from}: ${one}`));
    else if (source.weight !== 'none') {
      const name = describeOwner(found[0]!.owner) ?? describeOwner(entry.owner) ?? null;
      all.unreadable.push({ from, name, ...toProblem(read) });
    } else if (!place.attempt) all.notices.push(`In ${from}: ${read.error} It is not graded.`);
    for (const one of found) all.handed.push({ ...one, from, order: all.handed.length });
  }
}

function toSubmission(
  read: SubmissionResult,
  entry: Entry,
  source: Source,
  place: FilePlace & { readonly owner: Owner },
): Omit<Submission, 'from' | 'order'> {
  const { attempt, series, folder, hasLinks, owner: pathOwner } = place;
  const handed: StudentAnswers = read.ok ? read.value.handed : { answers: [] };
  const code = read.ok ? read.value.source : undefined;
  const typedName = tidyName((read.ok ? handed.name : entry.typedName) ?? '') || undefined;
  const listed = entry.owner.name ?? '';
  // If a row has the links of several students, its owner applies only to the student that the row
  // names.
  const isOtherStudent =
    !isOnePerson(listTypedNames(entry.handIns)) && !isSimilarName(listed, typedName ?? listed);
  // A heading or a label in a student's own file does not rename the student.
  const isWhole = attempt !== undefined || !hasLinks;
  const owner = isWhole ? pathOwner : isOtherStudent ? {} : { ...pathOwner, ...entry.owner };
  const { name = '', saved, pack, engine, answers } = handed;
  const isLink = source.file === '' || entry.where !== '';
  // Whoever writes in a chat need not be a student.
  const isRow = entry.row !== undefined && entry.owner.speaker === undefined;
  const isListed = isRow && !isWhole;
  const isBlank = isListed && read === NO_LINK;
  const isMissing = !read.ok && read.code === 'missing-file';
  const hasRow = !isMissing && (source.weight !== 'none' || place.isStudents === true);
  return {
    ...handed,
    ...(!read.ok && {
      problem: { error: read.error, weight: source.weight, hasRow, isListed, isBlank },
    }),
    label: entry.where === '' || !hasLinks ? source.label : `${source.label}, ${entry.where}`,
    file: source.file,
    isLink,
    source: code,
    isWholeFile: code !== undefined && !isLink && !source.isDerived,
    attempt,
    time: attempt ? attempt.time : entry.time,
    owner: isFullerName(owner.alias, typedName) ? { name: owner.alias, ...owner } : owner,
    typedName,
    scope: attempt?.scope ?? source.file,
    row: entry.row,
    home: attempt?.key ?? folder ?? (hasLinks ? undefined : source.from),
    series,
    content: JSON.stringify(read.ok ? [name, saved, pack, engine, answers, code] : source.from),
  };
}

/** “Alex Kim” as a folder or a cell is the full name of a student who typed “Alex”. */
function isFullerName(alias: string | undefined, typed: string | undefined): alias is string {
  if (alias === undefined || typed === undefined) return false;
  const extra = splitWords(alias).filter((word) => !splitWords(typed).includes(word));
  const isName = /^[\p{L}\p{M}'’]+(?:[ ,._-]+[\p{L}\p{M}'’]+)+\.?$/u.test(alias);
  return isName && isSimilarName(alias, typed) && extra.some((word) => !isGenericLabel(word));
}
