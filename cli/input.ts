/** Reading text from a file or standard input, with a size limit. */
import { createReadStream, readFileSync, statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { encodingOf, NO_TEXT } from '../sim-core/base/encoding.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { LONGEST_HISTORY, TOO_LONG } from '../sim-core/exchange/history-file.ts';

/** A stream of chunks. */
export type Input = AsyncIterable<Uint8Array | string>;

/** The file name that means standard input. */
export const STANDARD_INPUT = '-';

export async function readInput(file: string, standard: Input): Promise<Result<string>> {
  if (file === STANDARD_INPUT) return readText(standard);
  try {
    const about = await stat(file);
    if (about.isDirectory()) return wrong('This is a folder, not a file.');
    if (LONGEST_HISTORY < about.size) return wrong(TOO_LONG);
    return await readText(createReadStream(file));
  } catch (error) {
    return wrong(whyUnread(error));
  }
}

export function isFile(name: string): boolean {
  // `statSync` throws for a link that is longer than the longest file name.
  try {
    return statSync(name).isFile();
  } catch {
    return false;
  }
}

export function isFolder(name: string): boolean {
  try {
    return statSync(name).isDirectory();
  } catch {
    return false;
  }
}

/** Reads a small text file synchronously. */
export function readSmall(file: string, most: number): Result<string> {
  // UTF-16 takes two bytes per character.
  const bytes = readBytes(file, 2 * most + 2, `The file is larger than ${most} bytes.`);
  return bytes.ok ? decoded(bytes.value) : bytes;
}

/** @param tooLarge the error for a file of more than `max` bytes */
export function readBytes(file: string, most: number, tooLarge: string): Result<Buffer> {
  try {
    return statSync(file).size <= most ? ok(readFileSync(file)) : wrong(tooLarge);
  } catch (error) {
    return wrong(whyUnread(error));
  }
}

/** A pipe has no known size, so reading stops at the limit. */
async function readText(input: Input): Promise<Result<string>> {
  const pieces: Buffer[] = [];
  let length = 0;
  for await (const piece of input) {
    pieces.push(Buffer.from(piece));
    length += piece.length;
    if (LONGEST_HISTORY < length) return wrong(TOO_LONG);
  }
  return decoded(Buffer.concat(pieces));
}

function decoded(bytes: Buffer): Result<string> {
  try {
    return ok(new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes));
  } catch {
    return wrong(NO_TEXT);
  }
}

function whyUnread(error: unknown): string {
  const { code = '' } = error as NodeJS.ErrnoException;
  const known: Readonly<Record<string, string>> = {
    ENOENT: 'The file does not exist.',
    ENOTDIR: 'The file does not exist.',
    EACCES: 'Permission to read the file was denied.',
    EISDIR: 'This is a folder, not a file.',
  };
  return known[code] ?? `The input cannot be read (${code}).`;
}
