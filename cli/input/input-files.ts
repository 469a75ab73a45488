/** Files, folders and standard input for the readers of other tools' formats. */
import { closeSync, createReadStream, openSync, readdirSync, readSync } from 'node:fs';
import { realpathSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { ok, err, errIn, type Result } from '../../sim-core/base/result.ts';
import { toInputFile } from '../../sim-core/formats/imports/given.ts';
import {
  INPUT_TOO_LARGE,
  MAX_FILES,
  MAX_INPUT_BYTES,
} from '../../sim-core/formats/imports/limits.ts';
import type { InputFile } from '../../sim-core/formats/imports/source.ts';
import { describeReadError, STANDARD_INPUT, type InputStream } from './input.ts';
import { matchPaths } from './wildcard.ts';

/** A pipe has no known size. After `bytes`, reading stops unless `mayContinue` allows more. */
export interface PipeLimit {
  readonly bytes: number;
  readonly error: string;
  mayContinue(start: InputFile): boolean;
}

/** Returns a file, or the files in a folder. Only pipes are read at once. */
export async function listFiles(
  name: string,
  standard: InputStream,
  limit?: PipeLimit,
): Promise<Result<readonly InputFile[]>> {
  try {
    if (name === STANDARD_INPUT) return await readPipe('standard input', standard, limit);
    const stats = statSync(name);
    if (stats.isDirectory()) return ok(walkFolder(name));
    if (stats.isFile()) return ok([openLazily(name, stats.size)]);
    return await readPipe(name, createReadStream(name), limit);
  } catch (error) {
    return err(describeReadError(error));
  }
}

/** Returns the files of all names. Windows shells pass `*.json` on unexpanded. */
export async function listAllFiles(
  names: readonly string[],
  standard: InputStream,
): Promise<Result<readonly InputFile[]>> {
  const lists: (readonly InputFile[])[] = [];
  for (const name of new Set(names)) {
    const paths = matchPaths(name);
    if (paths.length === 0) return err(`No file matches ${printable(name)}.`);
    for (const path of paths) {
      const files = await listFiles(path, standard);
      if (!files.ok) return errIn(describeSource(path), files);
      lists.push(files.value);
    }
  }
  return ok(lists.flat());
}

export function describeSource(file: string): string {
  return file === STANDARD_INPUT ? 'standard input' : printable(file);
}

/** Runs work that reads files, and turns a file that cannot be read into an error message. */
export function catchReadError<Value>(work: () => Result<Value>): Result<Value> {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    return err(describeReadError(error));
  }
}

async function readPipe(
  name: string,
  input: InputStream,
  limit?: PipeLimit,
): Promise<Result<readonly InputFile[]>> {
  const chunks: Uint8Array[] = [];
  const collect = (): InputFile => toInputFile(name, Buffer.concat(chunks));
  let length = 0;
  for await (const chunk of input) {
    const before = length;
    chunks.push(typeof chunk === 'string' ? Buffer.from(chunk) : chunk);
    length += chunk.length;
    const isCrossing = limit && before <= limit.bytes && limit.bytes < length;
    if (isCrossing && !limit.mayContinue(collect())) return err(limit.error);
    if (MAX_INPUT_BYTES < length) return err(INPUT_TOO_LARGE);
  }
  return ok([collect()]);
}

/** Visits each folder once. Links come last, so that `store/latest` does not rename its run. */
function walkFolder(root: string): InputFile[] {
  const files: InputFile[] = [];
  const visited = new Set<string>();
  const folders = [root];
  const links = new Array<string>();
  // One file beyond the limit is enough for the readers to refuse the folder.
  while (files.length <= MAX_FILES) {
    const folder = folders.pop() ?? links.pop();
    if (folder === undefined) break;
    const real = realpathSync(folder);
    if (visited.has(real)) continue;
    visited.add(real);
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name);
      const stats = entry.name.startsWith('.') ? null : catchReadError(() => ok(statSync(path)));
      if (!stats?.ok) continue; // Hidden, or a link that leads nowhere.
      if (stats.value.isFile()) files.push(openLazily(path, stats.value.size));
      if (stats.value.isDirectory()) (entry.isSymbolicLink() ? links : folders).push(path);
    }
  }
  return files;
}

function openLazily(path: string, size: number): InputFile {
  const read = (length: number): Uint8Array => {
    const buffer = Buffer.alloc(Math.min(length, size));
    const descriptor = openSync(path, 'r');
    try {
      let filled = 0;
      for (let count = 1; count > 0 && filled < buffer.length; filled += count) {
        count = readSync(descriptor, buffer, filled, buffer.length - filled, filled);
      }
      return buffer.subarray(0, filled);
    } finally {
      closeSync(descriptor);
    }
  };
  return { name: path.replaceAll(sep, '/'), size, read };
}
