/** The text of a file, or of standard input: never more of it than can be used. */
import { createReadStream, readFileSync, statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { encodingOf, NO_TEXT } from '../sim-core/base/encoding.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { LONGEST_HISTORY, TOO_LONG } from '../sim-core/exchange/history-file.ts';

/** Bytes, piece by piece. */
export type Input = AsyncIterable<Uint8Array | string>;

/** As a file's name. */
export const STANDARD_INPUT = '-';

export async function readInput(file: string, standard: Input): Promise<Result<string>> {
  if (file === STANDARD_INPUT) return readText(standard);
  try {
    const about = await stat(file);
    if (about.isDirectory()) return wrong('It is a folder, and not a file.');
    if (LONGEST_HISTORY < about.size) return wrong(TOO_LONG);
    return await readText(createReadStream(file));
  } catch (error) {
    return wrong(whyUnread(error));
  }
}

/** Whether there is a file of this name. */
export function isFile(name: string): boolean {
  // A link may be longer than any name.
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

/** A small file, at once. */
export function readSmall(file: string, most: number): Result<string> {
  // In UTF-16 a text has twice the bytes.
  const bytes = readBytes(file, 2 * most + 2, `It has more than ${most} bytes.`);
  return bytes.ok ? decoded(bytes.value) : bytes;
}

/** @param tooLarge the error for a file of more than `most` bytes */
export function readBytes(file: string, most: number, tooLarge: string): Result<Buffer> {
  try {
    return statSync(file).size <= most ? ok(readFileSync(file)) : wrong(tooLarge);
  } catch (error) {
    return wrong(whyUnread(error));
  }
}

/** A pipe does not tell its size: more than there may be is not read to the end. */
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
    ENOENT: 'There is no such file.',
    ENOTDIR: 'There is no such file.',
    EACCES: 'It may not be read.',
    EISDIR: 'It is a folder, and not a file.',
  };
  return known[code] ?? `It cannot be read (${code}).`;
}
