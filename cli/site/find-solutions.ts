/**
 * The search for solutions among the files that a site would publish. It goes by content, because a
 * file's name, encoding and damage do not stop a student from reading it.
 */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { checkStarter } from '../../grading/check-starter.ts';
import { isZip, listZip, unzipEntry } from '../../grading/downloads/readers/zip.ts';
import { decodeLoosely } from '../../sim-core/base/text/file-text.ts';
import { printable, quoted } from '../../sim-core/base/text/quoted.ts';
import { unpackCode } from '../../sim-core/spec/protocol-code.ts';
import { MAX_PACK_SIZE, PACK_FORMAT } from '../../sim-core/teaching/pack.ts';
import { unpackText } from '../../sim-core/teaching/packed-text.ts';
import { readPack } from '../../sim-core/teaching/read-pack.ts';
import { listSolutionMarkers } from '../../sim-core/teaching/students-copy.ts';
import { UNFINISHED, type ListEntry } from './earlier-site.ts';
import { hasModelAnswer } from './model-answers.ts';
import type { SiteFiles } from './seal-build.ts';

/** A larger file, such as a video, is not read. */
const MAX_BYTES = 50_000_000;
const MAX_ENTRIES = 10_000;
/** An archive or a link may contain another. */
const MAX_DEPTH = 3;

/**
 * Returns a sentence for each file that would hand out a solution.
 * @param files the new site
 * @param replaced the files of the earlier site
 */
export async function listSolutions(
  folder: string,
  files: SiteFiles,
  replaced: readonly ListEntry[],
): Promise<string[]> {
  const removed = new Set(replaced.map(([path]) => path));
  const added = listPublished(folder, '', new Set()).filter((path) => !removed.has(path));
  const sentences: string[] = [];
  for (const path of [...files.keys(), ...added]) {
    const bytes = files.get(path) ?? readFileSync(join(folder, path));
    const found = await searchFile(path, bytes, 0);
    const name = files.has(path) ? `The site’s ${path}` : join(folder, path);
    if (found !== null) sentences.push(printable(`${name} ${found}.`));
  }
  return sentences;
}

/** Includes hidden files and follows symbolic links, as many hosts do. */
function listPublished(folder: string, path: string, visited: Set<string>): string[] {
  const place = join(folder, path);
  if (!existsSync(place)) return [];
  const entry = statSync(place);
  if (!entry.isDirectory()) return entry.isFile() && entry.size <= MAX_BYTES ? [path] : [];
  if (visited.has(realpathSync(place))) return [];
  visited.add(realpathSync(place));
  return readdirSync(place)
    .filter((name) => name !== '.git' && !name.startsWith(UNFINISHED))
    .flatMap((name) => listPublished(folder, path === '' ? name : `${path}/${name}`, visited));
}

/** The last sentence of `docs/guide/semester.md`, which the page had up to 0.4.0. */
const RELEASED_ANSWER = 'Give credit for guarantees that a run could refute';
/** The page's own scripts have the manual, whose examples show how to mark a solution. */
const PAGE_SCRIPT = /(?:^|\/)assets\/[^/]+-[\w-]{8}\.js$/;
/**
 * The reports of `grade`: the sections of the text that have answers, the CSV's headings, also as a
 * spreadsheet saves them, and the JSON's fields. A student's answer beside its mark is a solution.
 */
const REPORTS = [
  /Most common wrong answers:|Most missed cells, and their answers:/,
  /Free-text answers to question \d+:/,
  /Email\W{1,3}Right\W{1,3}Out of\W/,
  /"commonest"\s*:\s*\[|"marks"\s*:\s*\[[^[\]]*\],\s*"said"\s*:/,
];

/** A student can read UTF-16 that lacks its mark, so code is also searched with each mark added. */
const BYTE_ORDER_MARKS = [[], [0xff, 0xfe], [0xfe, 0xff]];

/** Returns the rest of a sentence about the file, or null. */
async function searchFile(path: string, bytes: Buffer, depth: number): Promise<string | null> {
  if (depth > MAX_DEPTH) return null;
  // Without its zero bytes, ASCII text is the same in every common encoding.
  const ascii = bytes.toString('latin1').replaceAll('\0', '');
  const isPage = PAGE_SCRIPT.test(path);
  if (ascii.includes(RELEASED_ANSWER) || (!isPage && hasModelAnswer(ascii))) {
    return 'has the model answers of the course “semester”';
  }
  if (isPage) return null;
  if (REPORTS.some((report) => report.test(ascii))) {
    return 'is a report of “grade”, which gives answers away';
  }
  if (ascii.includes(PACK_FORMAT) && /["']solutions["']\s*:/.test(ascii)) {
    return 'is a course with its solutions';
  }
  if (/solution/i.test(ascii) && listSolutionMarkers(ascii).length > 0) {
    return 'has code with a marked solution';
  }
  for (const mark of ascii.includes('.assignment(') ? BYTE_ORDER_MARKS : []) {
    const text = decodeLoosely(Buffer.concat([Buffer.from(mark), bytes]));
    const found = text.includes('.assignment(') ? await searchAssignments(text) : null;
    if (found !== null) return found;
  }
  for await (const [name, content] of listContents(bytes, ascii)) {
    const found = await searchFile(name, content, depth + 1);
    if (found !== null) return `contains ${name}, which ${found}`;
  }
  return null;
}

/** @param text a pack or a protocol's source */
async function searchAssignments(text: string): Promise<string | null> {
  const { gradeSource } = await import('../../grading/grade-source.ts');
  const isSolved = async (source: string) => (await checkStarter(source, gradeSource)) !== null;
  const solved = 'whose code passes the grader as it is';
  const read = readPack(text);
  if (!read.ok) return (await isSolved(text)) ? `is an assignment ${solved}` : null;
  const steps = read.value.pack.steps.filter((step) => 'source' in step);
  for (const [source, title] of new Map(steps.map((step) => [step.source, step.title]))) {
    if (await isSolved(source)) return `has the step ${quoted(title)}, ${solved}`;
  }
  return null;
}

/** Lists the files of an archive, and the code and courses in a text's links. */
async function* listContents(bytes: Buffer, text: string): AsyncGenerator<[string, Buffer]> {
  for (const [, field, packed = ''] of text.matchAll(/[?&;](code|packed)=(\d+\.[\w-]+)/g)) {
    const unpacked = field === 'code' ? unpackCode(packed) : unpackText(packed, MAX_PACK_SIZE);
    if (unpacked.ok) yield ['a link', Buffer.from(unpacked.value)];
  }
  if (bytes[0] === 0x1f && bytes[1] === 0x8b)
    yield ['a compressed file', decompress(gunzipSync, bytes)];
  if (!isZip(bytes)) return;
  const read = async (start: number, end: number) => bytes.subarray(start, end);
  const file = { path: '', size: bytes.length, read };
  const entries = await listZip(file, MAX_ENTRIES);
  if (!entries.ok) yield* salvageZip(bytes);
  for (const entry of (entries.ok && entries.value) || []) {
    if (entry.size > MAX_BYTES) continue;
    const content = await unzipEntry(file, entry, { entries: MAX_ENTRIES, bytes: MAX_BYTES });
    if (content.ok) yield [entry.name, Buffer.from(content.value)];
  }
}

const ZIP_ENTRY = 'PK\x03\x04';

/** Other tools open an archive whose directory is damaged, so its entries are searched too. */
function* salvageZip(bytes: Buffer): Generator<[string, Buffer]> {
  let at = 0;
  for (let found = 0; found < MAX_ENTRIES && at >= 0 && at + 30 < bytes.length; found++) {
    const start = at + 30 + bytes.readUInt16LE(at + 26) + bytes.readUInt16LE(at + 28);
    yield ['a file', decompress(inflateRawSync, bytes.subarray(start))];
    at = bytes.indexOf(ZIP_ENTRY, start);
  }
}

/** Returns nothing for a file that is damaged or too large. */
function decompress(inflate: typeof gunzipSync, bytes: Buffer): Buffer {
  try {
    return inflate(bytes, { maxOutputLength: MAX_BYTES });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return Buffer.alloc(0);
  }
}
