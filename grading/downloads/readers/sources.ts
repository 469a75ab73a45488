/** Reading of a download's items. An archive is read in memory, and counts as a folder. */
import { decodeFileText } from '../../../sim-core/base/text/file-text.ts';
import { formatNumber } from '../../../sim-core/base/text/format.ts';
import { compareNames } from '../../../sim-core/base/names.ts';
import { printable, quoted } from '../../../sim-core/base/text/quoted.ts';
import { err, type Problem } from '../../../sim-core/base/result.ts';
import { PACK_FORMAT } from '../../../sim-core/teaching/pack.ts';
import { detectFormat } from '../../../sim-core/teaching/parse-helpers.ts';
import { ANSWERS_FORMAT } from '../../../sim-core/teaching/submission.ts';
import { NO_LINK, readCells, type Entry } from './entry.ts';
import { classifyFile, isAside, isCompiled, isReceipt } from './file-kinds.ts';
import { GRADESCOPE_LIST, readGradescope } from './gradescope.ts';
import { EMPTY_FOLDER, isSkipped, readRange } from './input.ts';
import type { DownloadFile, DownloadItem } from './input.ts';
import { hasSubmissionLink } from './links.ts';
import { isMail, readMails, type Mail } from './mail.ts';
import { getFolder, getName, listAncestors, resolvePath } from './paths.ts';
import { decodeFile, isBinary, isOwnFormat, readEntries } from './read-file.ts';
import { MAX_FILE_BYTES, NOT_TEXT, TOO_LARGE } from './read-file.ts';
import { isWorkbookPart, readWorkbook, WORKBOOK } from './xlsx.ts';
import { isZip, listZip, unzipEntry, type Budget, type ZipEntry } from './zip.ts';
import { noteSilentSpeakers } from './text.ts';

/** A file, or a link that is an item of its own. */
export interface Source {
  readonly from: string;
  readonly label: string;
  /** The path; '' for a link. An empty folder's path ends with `/`. */
  readonly file: string;
  /** True if no supplied file has exactly this content, as for a file in an archive. */
  readonly isDerived?: boolean;
  readonly entries: readonly Entry[];
  /**
   * What an unreadable entry in it means. A `serious` one may hide a student's work. A `minor` one,
   * such as a PDF, matters only if the student has nothing else. `none` is never an error.
   */
  readonly weight: 'serious' | 'minor' | 'none';
  /** Only for a pack, and for a platform's list or receipt. */
  readonly text?: string;
  readonly isPack?: boolean;
}

const MAX_ARCHIVE_BYTES = 2_000_000_000;
const LIMITS: Readonly<Budget> = { entries: 20_000, bytes: 200_000_000 };
const MAX_DEPTH = 3;

/** An inner archive gets this share of the limits, so that one student cannot use them up. */
const INNER_SHARE = 1 / 4;
const MAX_INNER_BYTES = 200_000_000;

/** Gradescope's list includes the autograder's output for every attempt. */
const MAX_LIST_BYTES = 100_000_000;

export async function readSources(items: readonly DownloadItem[]): Promise<readonly Source[]> {
  const sources: (readonly Source[])[] = [];
  for (const item of sortItems(items)) {
    if ('link' in item) sources.push([readLink(item.link, items.indexOf(item) + 1)]);
    else if ('read' in item) sources.push(await readFile(item, 0, { ...LIMITS }));
    else sources.push([item.isEmptyFolder ? failEmptyFolder(item.path) : fail(item.path, item)]);
  }
  const all = sources.flat();
  return [...all, ...listMissing(all)];
}

/** Gradescope lists a submission even if it has no files. */
function listMissing(sources: readonly Source[]): readonly Source[] {
  const paths = sources.flatMap(({ file }) => [...listAncestors(file), file.replace(/\.\w+$/, '')]);
  const present = new Set(paths);
  return sources.flatMap(({ file, text }) => {
    if (getName(file) !== GRADESCOPE_LIST || text === undefined) return [];
    const listed = readGradescope(text);
    if (!listed.ok) return fail(file, listed);
    return [...listed.value].flatMap(([number, { isEarlier }]) => {
      const path = resolvePath(getFolder(file), `submission_${number}`);
      return isEarlier || present.has(path)
        ? []
        : fail(path, 'This submission has no files.', 'minor');
    });
  });
}

/** Keeps the order of the chosen files and folders, and sorts what is in them. */
function sortItems(items: readonly DownloadItem[]): readonly DownloadItem[] {
  const positions = new Map<string, number>();
  return items
    .filter((item) => !('read' in item && item.path.split('/').slice(1).some(isSkipped)))
    .map((item, index) => {
      const path = 'path' in item ? item.path : `\0${index}`;
      const [top = ''] = path.split('/');
      if (!positions.has(top)) positions.set(top, index);
      return { item, path, position: positions.get(top)! };
    })
    .toSorted((a, b) => a.position - b.position || comparePaths(a.path, b.path))
    .map(({ item }) => item);
}

function comparePaths(a: string, b: string): number {
  return compareNames(a.replaceAll('/', '\0'), b.replaceAll('/', '\0'));
}

function readLink(link: string, position: number): Source {
  const label = `link ${position}`;
  const entries = [{ where: '', owner: {}, handIns: readCells([link]) }];
  const from = `${label} (${printable(link.slice(0, 40))}…)`;
  return { from, label, file: '', entries, weight: 'serious' };
}

/** Returns the result for a file that is not worth reading, or else null. */
function skipFile(path: string, size: number, depth: number): Source | null {
  const kind = classifyFile(path);
  if (kind === 'project') return fail(path, 'This file is neither code nor answers.', 'none');
  if (kind === 'binary') return fail(path, NOT_TEXT, 'minor');
  if (kind === 'other archive') return fail(path, 'Only ZIP archives are read. Unpack this one.');
  if (kind === 'archive') {
    const max = depth === 0 ? MAX_ARCHIVE_BYTES : MAX_INNER_BYTES;
    return size > max ? refuse(path, `is larger than ${formatSize(max)}`) : null;
  }
  if (kind === 'list') return size > MAX_LIST_BYTES ? fail(path, TOO_LARGE) : null;
  return size > MAX_FILE_BYTES ? fail(path, TOO_LARGE, 'minor') : null;
}

/** @param depth the number of archives around the file */
async function readFile(file: DownloadFile, depth: number, budget: Budget): Promise<Source[]> {
  const { path, size } = file;
  const skipped = skipFile(path, size, depth);
  if (skipped) return [skipped];
  if (classifyFile(path) === 'archive') return readArchive(file, depth, budget);
  const bytes = await readRange(file, 0, size);
  if (!bytes.ok) return [fail(path, bytes)];
  if (isZip(bytes.value)) return readArchive(file, depth, budget);
  if (isBinary(bytes.value)) return [fail(path, NOT_TEXT, 'minor')];
  if (isMail(path, bytes.value)) return [readMailbox(path, await readMails(bytes.value))];
  const text = decodeFile(bytes.value);
  if (text.ok) return [readTextFile(path, text.value)];
  return [fail(path, text, isIncidental(path) ? 'minor' : 'serious')];
}

/** Parsing takes a second per megabyte, which a student's log or data file is not worth. */
const LONG_TEXT = 100_000;
const MAY_HAVE_WORK = /answers|code(?:[=%&\\]|-3D)|1\.[\w-]{40}|\.role\(/;

const COURSE_FILE = 'This is a course’s file, not answers. Ask for the file from “Hand in”.';

function readTextFile(path: string, text: string): Source {
  const kind = classifyFile(path);
  if (kind === 'list') return { ...toSource(path, [], 'none'), text };
  if (kind === 'text' && detectFormat(text) === PACK_FORMAT && isOwnFormat(text)) {
    return { ...fail(path, COURSE_FILE, 'minor'), text, isPack: true };
  }
  if (kind === 'text' && text.length > LONG_TEXT && !MAY_HAVE_WORK.test(text)) {
    return toSource(path, [NOTHING], 'minor');
  }
  const entries = readEntries(text, path);
  const mayHideWork =
    kind === 'script'
      ? text.includes('.role(')
      : text.includes(ANSWERS_FORMAT) || hasSubmissionLink(text);
  if (isReceipt(path))
    return { ...toSource(path, entries, mayHideWork ? 'serious' : 'none'), text };
  return toSource(path, entries, mayHideWork && !isIncidental(path) ? 'serious' : 'minor');
}

/** A mail without a link is no error beside others, because teachers write too. */
function readMailbox(path: string, mails: readonly Mail[]): Source {
  const sources = mails.map(({ sender, text }, index) => {
    const { entries, weight } = text.ok ? readTextFile(path, text.value) : fail(path, text);
    const where = mails.length > 1 ? `mail ${index + 1}` : '';
    const placed = entries.map((one) => ({ ...one, where, ...(!text.ok && { owner: sender }) }));
    return { sender, weight, entries: placed };
  });
  const posts = sources.filter(({ entries }) => entries.some((one) => one.handIns[0] !== NO_LINK));
  if (posts.length === 0) return toSource(path, [NOTHING], 'minor');
  const listSenders = (some: typeof sources) => some.map(({ sender }) => sender);
  const silent = noteSilentSpeakers(listSenders(sources), listSenders(posts));
  const isSerious = !isIncidental(path) && posts.some(({ weight }) => weight === 'serious');
  const entries = [...posts.flatMap((one) => one.entries), ...silent];
  return toSource(path, entries, isSerious ? 'serious' : 'minor');
}

const NOTHING: Entry = { where: '', owner: {}, handIns: [NO_LINK] };

function isIncidental(path: string): boolean {
  return path
    .split('/')
    .slice(1)
    .some((name) => isAside(name) || isCompiled(name));
}

async function readArchive(file: DownloadFile, depth: number, outer: Budget): Promise<Source[]> {
  const { path } = file;
  if (depth >= MAX_DEPTH) return [refuse(path, `is inside ${MAX_DEPTH} other archives`)];
  const share = depth === 0 ? 1 : INNER_SHARE;
  const limits = {
    entries: Math.min(outer.entries, share * LIMITS.entries),
    bytes: Math.min(outer.bytes, share * LIMITS.bytes),
  };
  const listed = await listZip(file, limits.entries);
  if (!listed.ok) return [fail(path, listed)];
  if (!listed.value) return [refuse(path, `has more than ${formatNumber(limits.entries)} entries`)];
  const entries = listed.value.toSorted((a, b) => comparePaths(a.name, b.name));
  const has = (name: string) => entries.some((entry) => entry.name === name);
  const isWorkbook = has(WORKBOOK);
  if (!isWorkbook && (has('[Content_Types].xml') || has('mimetype'))) {
    return [fail(path, 'This document cannot be read. Save it as xlsx, CSV or text.', 'minor')];
  }
  const needed = entries.filter(({ name, size }) => {
    return isWorkbook ? isWorkbookPart(name) : !name.endsWith('/') && !skipFile(name, size, 1);
  });
  const stated = needed.reduce((sum, entry) => sum + measure(entry), 0);
  const tooLarge = [refuse(path, `unpacks to more than ${formatSize(limits.bytes)}`)];
  const packed = needed.reduce((sum, { packedSize }) => sum + packedSize, 0);
  if (stated > limits.bytes) return tooLarge;
  if (packed > file.size) return [fail(path, 'This archive is damaged: its files overlap.')];
  const budget = { entries: limits.entries - entries.length, bytes: limits.bytes - stated };
  const sources = isWorkbook
    ? [await readSheets(file, needed, budget)]
    : await readMembers(file, entries, depth + 1, budget);
  outer.entries -= limits.entries - budget.entries;
  outer.bytes -= limits.bytes - Math.max(0, budget.bytes);
  return budget.bytes < 0 ? tooLarge : sources;
}

/** An inner archive counts with what unpacking adds to it. Its own files count separately. */
function measure({ name, size, packedSize }: ZipEntry): number {
  return classifyFile(name) === 'archive' ? Math.max(0, size - packedSize) : size;
}

async function readMembers(
  archive: DownloadFile,
  entries: readonly ZipEntry[],
  depth: number,
  budget: Budget,
): Promise<Source[]> {
  if (entries.length === 0) return [fail(archive.path, 'This archive is empty.', 'minor')];
  const filled = new Set(entries.flatMap(({ name }) => listAncestors(name.replace(/\/$/, ''))));
  const sources: Source[][] = [];
  for (const entry of entries) {
    if (budget.bytes < 0) break;
    const name = entry.name.replace(/\/$/, '');
    const path = `${archive.path}/${name}`;
    if (name !== entry.name) {
      if (!filled.has(name)) sources.push([failEmptyFolder(path)]);
      continue;
    }
    const skipped = skipFile(path, entry.size, depth);
    const bytes = skipped ? null : await unzipEntry(archive, entry, budget);
    if (bytes?.ok) {
      const read = async (start: number, end: number) => bytes.value.subarray(start, end);
      sources.push(await readFile({ path, size: entry.size, read }, depth, budget));
    } else sources.push([bytes ? fail(path, bytes) : skipped!]);
  }
  sources.push(noteGuessedNames(archive.path, entries));
  return sources.flat().map((source) => ({ ...source, isDerived: true }));
}

/** A folder's name may become a student's, so a name that may be garbled is reported. */
function noteGuessedNames(path: string, entries: readonly ZipEntry[]): Source[] {
  const guessed = entries.find(({ isNameGuessed }) => isNameGuessed);
  if (!guessed) return [];
  const name = guessed.name.split('/').find((part) => /\P{ASCII}/u.test(part)) ?? '';
  const notice =
    `The encoding of some names is not UTF-8, so letters may be wrong in ${quoted(name)}. ` +
    'Check the names, or unpack the archive on the computer that made it and grade its folder.';
  return [toSource(path, [{ where: '', owner: {}, handIns: [], notice }], 'none')];
}

async function readSheets(
  file: DownloadFile,
  entries: readonly ZipEntry[],
  budget: Budget,
): Promise<Source> {
  const parts = new Map<string, string>();
  for (const entry of entries) {
    const bytes = await unzipEntry(file, entry, budget);
    if (!bytes.ok) return fail(file.path, bytes);
    if (bytes.value.length === 0) continue;
    const text = decodeFileText(bytes.value);
    if (!text.ok) return fail(file.path, text);
    parts.set(entry.name, text.value);
  }
  const read = readWorkbook(parts);
  if (!read.ok) return fail(file.path, read, 'minor');
  const hasWork = read.value.some(({ handIns }) => handIns[0]?.ok);
  return toSource(file.path, read.value, hasWork ? 'serious' : 'minor');
}

function formatSize(bytes: number): string {
  return bytes >= 1e9 ? `${bytes / 1e9} GB` : `${Math.floor(bytes / 1e6)} MB`;
}

function refuse(path: string, reason: string): Source {
  return fail(path, `This archive ${reason}, which is the limit. None of it is read.`);
}

function failEmptyFolder(path: string): Source {
  return { ...fail(path, EMPTY_FOLDER.error, 'minor'), file: `${path}/` };
}

function fail(file: string, error: string | Problem, weight: Source['weight'] = 'serious'): Source {
  return toSource(file, [{ where: '', owner: {}, handIns: [err(error)] }], weight);
}

function toSource(file: string, entries: readonly Entry[], weight: Source['weight']): Source {
  const label = printable(getName(file).replace(/\.json$/i, ''));
  return { from: printable(file), label, file, entries, weight };
}
