/** Reading of small files, with a size limit. */
import { readFileSync, statSync } from 'node:fs';
import { decodeFileText } from '../../sim-core/base/text/file-text.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';

/** A stream of chunks. */
export type InputStream = AsyncIterable<Uint8Array | string>;

/** The file name that means standard input. */
export const STANDARD_INPUT = '-';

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
export function readSmallFile(file: string, max: number): Result<string> {
  // UTF-16 takes two bytes per character.
  const bytes = readBytes(file, 2 * max + 2, `The file is larger than ${max} bytes.`);
  return bytes.ok ? decodeFileText(bytes.value) : bytes;
}

/** @param tooLarge the error for a file of more than `max` bytes */
export function readBytes(file: string, max: number, tooLarge: string): Result<Buffer> {
  try {
    return statSync(file).size <= max ? ok(readFileSync(file)) : err(tooLarge);
  } catch (error) {
    return err(describeReadError(error));
  }
}

export function describeReadError(error: unknown): string {
  const { code = '' } = error as NodeJS.ErrnoException;
  const known: Readonly<Record<string, string>> = {
    ENOENT: 'The file does not exist.',
    ENOTDIR: 'The file does not exist.',
    EACCES: 'Permission to read the file was denied.',
    EISDIR: 'This is a folder, not a file.',
  };
  return known[code] ?? `The input cannot be read (${code}).`;
}
