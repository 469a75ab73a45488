/** File input: decodes a file, detects its kind, and returns its entries. */
import {
  decodeFileText,
  EMPTY_FILE_ERROR,
  ENCODING_ERROR,
} from '../../../sim-core/base/text/file-text.ts';
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import { MAX_SUBMISSION_SIZE } from '../../../sim-core/teaching/submission.ts';
import { MAX_PACK_SIZE } from '../../../sim-core/teaching/pack.ts';
import { readAnswers } from '../../../sim-core/teaching/read-answers.ts';
import { detectFormat } from '../../../sim-core/teaching/parse-helpers.ts';
import { extractCode, readCode } from './code.ts';
import { readCsv } from './csv.ts';
import { NO_LINK, type Entry } from './entry.ts';
import { classifyFile } from './file-kinds.ts';
import { isHtml, readHtml, toPlainText } from './html.ts';
import { readJsonExport } from './json-export.ts';
import { findLinks, type SubmissionResult } from './links.ts';
import { unfoldMail } from './mail.ts';
import { readLines, splitLines } from './text.ts';

/** In bytes. A table may have the links of a whole class. */
export const MAX_FILE_BYTES = 20_000_000;

/** More zero bytes than this at the start of a file are not padding. */
const FEW_ZEROS = 8;

export const TOO_LARGE =
  `This file is larger than ${MAX_FILE_BYTES / 1_000_000} MB, the limit for a table or a log. ` +
  `An answers file has at most ${MAX_SUBMISSION_SIZE} characters, and a pack ${MAX_PACK_SIZE}.`;

export const NOT_TEXT =
  'This is not a text file. Ask for the file or the link that Lightcone saved.';

/** True for a PDF, and for data with a run of zero bytes, which text has in no encoding. */
export function isBinary(bytes: Uint8Array): boolean {
  const start = String.fromCharCode(...bytes.subarray(0, 1000));
  return start.startsWith('%PDF') || (hasManyZeros(start) && start.includes('\0\0\0\0'));
}

/** Every line of the result ends with `\n`. An empty file is no error here. */
export function decodeFile(bytes: Uint8Array): Result<string> {
  const text = decodeFileText(bytes);
  if (!text.ok) return text.error === EMPTY_FILE_ERROR ? ok('') : text;
  if (hasManyZeros(text.value)) return err(ENCODING_ERROR);
  // Fixed-width exports pad with NUL, and text copied from a chat may be in a Markdown fence.
  const cleaned = text.value.replaceAll('\0', '').replaceAll(/\r\n?/g, '\n');
  return ok(cleaned.replaceAll(/^```\w*$/gm, ''));
}

function hasManyZeros(text: string): boolean {
  return text.slice(0, 1000).split('\0').length > FEW_ZEROS;
}

/** True if the text is a single Lightcone file, and not an export that contains such files. */
export function isOwnFormat(text: string): boolean {
  if (!/^\s*(?:\{|\/[/*])/.test(text) || /\}\s*\n\s*\{/.test(text.replaceAll(/\n[ \t]+/g, ' '))) {
    return false;
  }
  try {
    return /^\s*lightcone-/i.test(String((JSON.parse(text) as { format?: unknown }).format));
  } catch {
    return detectFormat(text) !== null;
  }
}

/** The result is never empty: a file without a submission has one entry with an error. */
export function readEntries(text: string, file: string): readonly Entry[] {
  const whole = (submission: SubmissionResult): Entry => ({
    where: '',
    owner: {},
    handIns: [submission],
  });
  if (text.trim() === '') return [whole(err(EMPTY_FILE_ERROR))];
  if (classifyFile(file) === 'script') return [whole(readCode(text))];
  if (isOwnFormat(text)) return [{ ...whole(readAnswers(text)), typedName: findName(text) }];
  const pasted = findPastedCode(text, file);
  if (pasted !== null) return [whole(readCode(pasted)), ...findOverlooked(text, [])];
  const structured = readStructure(text, file);
  const entries = [...structured, ...findOverlooked(text, structured)];
  if (entries.some(({ handIns }) => handIns.length > 0)) return entries;
  return [whole(/^\s*\{/.test(text) || /\.json$/i.test(file) ? readAnswers(text) : NO_LINK)];
}

/** The name is near the start, so a file that was cut off still says whose it is. */
function findName(text: string): string | undefined {
  return /"version":\s*\d+,\s*"name":\s*"([^"\\]{1,100})"/.exec(text.slice(0, 500))?.[1];
}

/** Finds code in a text file or a page. In a table, it belongs to a row instead. */
function findPastedCode(text: string, file: string): string | null {
  if (/\.(?:[ct]sv|jsonl?)$/i.test(file) || /^\s*[{[]|<t[dh][\s>]/i.test(text)) return null;
  const isPage = /<\/(?:p|div|pre|body)>|<br ?\/?>/i.test(text) && text.includes('.role');
  return extractCode(isPage ? toPlainText(text) : text);
}

function readStructure(encoded: string, file: string): readonly Entry[] {
  const exported = readJsonExport(encoded);
  if (exported) return exported;
  if (/^\s*(?:\[\s*)?\{\s*"/.test(encoded)) {
    const error = 'This file is not valid JSON. Only its links are read, without names.';
    const entries = readLines(splitLines(encoded));
    return entries.length === 0
      ? []
      : [{ where: '', owner: {}, handIns: [err(error)] }, ...entries];
  }
  const text = unfoldMail(encoded);
  const startsWithTag = /^\s*<[!?a-z]/i.test(text) && isHtml(text);
  if (startsWithTag || /\.html?$/i.test(file)) return readHtml(text);
  const table = readCsv(text, /\.[ct]sv$/i.test(file));
  return table ?? (isHtml(text) ? readHtml(text) : readLines(splitLines(text)));
}

/** Finds submissions in parts of a file that its reader skips, such as a saved page's scripts. */
function findOverlooked(text: string, entries: readonly Entry[]): readonly Entry[] {
  const toKey = (read: SubmissionResult) =>
    read.ok ? JSON.stringify([read.value.handed, read.value.source]) : '';
  const seen = new Set(entries.flatMap(({ handIns }) => handIns.map(toKey)));
  return findLinks(text.split('\n'))
    .filter(({ read }) => read.ok && !seen.has(toKey(read)))
    .map(({ first, read }) => ({ where: `line ${first + 1}`, owner: {}, handIns: [read] }));
}
