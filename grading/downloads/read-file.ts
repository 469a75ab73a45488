/** File input: decodes a file, detects its kind, and returns its entries. */
import { strFromU8, strToU8 } from 'fflate';
import { detectBomEncoding } from '../../sim-core/base/encoding.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { MAX_SUBMISSION_SIZE } from '../../sim-core/teaching/submission.ts';
import { MAX_PACK_SIZE } from '../../sim-core/teaching/pack.ts';
import { readAnswers } from '../../sim-core/teaching/read-answers.ts';
import { detectFormat } from '../../sim-core/teaching/parse-helpers.ts';
import { extractCode, readCode } from './code.ts';
import { readCsv } from './csv.ts';
import { NO_LINK, type Entry } from './entry.ts';
import { classifyFile } from './file-kinds.ts';
import { isHtml, readHtml, toPlainText } from './html.ts';
import { readJsonExport } from './json-export.ts';
import { findLinks, type SubmissionResult } from './links.ts';
import { decodeMail } from './mail.ts';
import { readLines, splitLines } from './text.ts';

/** In bytes. A table may have the links of a whole class. */
export const MAX_FILE_BYTES = 20_000_000;

/** More zero bytes than this at the start of a file mean UTF-16 or binary data. */
const FEW_ZEROS = 8;

export const TOO_LARGE =
  `This file is larger than ${MAX_FILE_BYTES / 1_000_000} MB, the limit for a table or a log. ` +
  `An answers file has at most ${MAX_SUBMISSION_SIZE} characters, and a pack ${MAX_PACK_SIZE}.`;

export const NOT_TEXT =
  'This is not a text file. Ask for the file or the link that Lightcone saved.';

/** Reads UTF-8, UTF-16 or Windows-1252. Every line of the result ends with `\n`. */
export function decodeFile(bytes: Uint8Array): Result<string> {
  const start = strFromU8(bytes.subarray(0, 4), true);
  const text = decodeText(bytes).replace(/^\ufeff/, '');
  if (start === '%PDF' || text.slice(0, 1000).split('\0').length > FEW_ZEROS) {
    return err(NOT_TEXT);
  }
  // Fixed-width exports pad with NUL, and text copied from a chat may be in a Markdown fence.
  const cleaned = text.replaceAll('\0', '').replaceAll(/\r\n?/g, '\n');
  return ok(cleaned.replaceAll(/^```\w*$/gm, ''));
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
  if (text.trim() === '') return [whole(err('This file is empty.'))];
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
  const text = decodeMail(encoded);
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

/** Decodes line by line, so that one Windows-1252 row does not garble the UTF-8 names of others. */
function decodeText(bytes: Uint8Array): string {
  const encoding = detectEncoding(bytes);
  if (encoding !== 'utf-8') return new TextDecoder(encoding).decode(bytes);
  const decoder = new TextDecoder();
  const whole = decoder.decode(bytes);
  if (!whole.includes('\ufffd')) return whole;
  return strFromU8(bytes, true).replaceAll(/[^\r\n]+/g, (line) => {
    const decoded = decoder.decode(strToU8(line, true));
    if (!decoded.includes('\ufffd') || line.includes('\xef\xbf\xbd')) return decoded;
    return line.replaceAll(/[\x80-\x9f]/g, (byte) => WINDOWS_1252[byte.charCodeAt(0) - 0x80]!);
  });
}

/** Bytes 0x80 to 0x9f. The TextDecoder of some Node versions decodes them as ISO 8859-1. */
const WINDOWS_1252 = '€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ';

/**
 * Detects UTF-16 by its byte order mark or by counting zero bytes. The first letter is not enough,
 * because a letter outside ASCII may have no zero byte.
 */
function detectEncoding(bytes: Uint8Array): string {
  const stated = detectBomEncoding(bytes);
  if (stated !== 'utf-8') return stated;
  const countZeros = (parity: number) => {
    return bytes.subarray(0, 400).filter((byte, index) => byte === 0 && index % 2 === parity)
      .length;
  };
  const even = countZeros(0);
  const odd = countZeros(1);
  if (even + odd <= FEW_ZEROS) return 'utf-8';
  return odd > 10 * even ? 'utf-16le' : even > 10 * odd ? 'utf-16be' : 'utf-8';
}
