/**
 * Output files (`--out`, `init`). An output replaces only an empty file, or an earlier output that
 * is unchanged. Its last field shows that, with the hash of the rest of the text. A file is written
 * whole or not at all.
 */
import { createHash, randomUUID } from 'node:crypto';
import { accessSync, constants, lstatSync, mkdirSync, readFileSync, readlinkSync } from 'node:fs';
import { chmodSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { catchInterrupts } from './interrupts.ts';

/** Returns why the file must not or cannot be written, or null. It creates the file's folder. */
export function checkOutput(file: string): string | null {
  try {
    const existing = statSync(file, { throwIfNoEntry: false });
    // The final rename would replace anything at that path, even a device.
    if (file === '' || /[/\\]$/.test(file) || existing?.isFile() === false)
      return `“${printable(file)}” cannot be written, because it is not a file. Name a file.`;
    if (existing && existing.size > 0 && !isUnchangedOutput(file, existing.size)) {
      const problem = 'already exists, and may hold your own work or edits';
      return `${printable(file)} ${problem}. Name another file, or delete this one first.`;
    }
    const folder = dirname(followLinks(file));
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
    if (existing) accessSync(file, constants.W_OK);
    return null;
  } catch (error) {
    return `${describeFailure(file, error)} Name another file.`;
  }
}

/** Checks again, because the file may have changed during the work. Returns the error, or null. */
export function writeOutput(file: string, text: string): string | null {
  const refusal = checkOutput(file);
  if (refusal !== null) return refusal;
  const target = followLinks(file);
  const existing = statSync(target, { throwIfNoEntry: false });
  const unfinished = join(dirname(target), `.lightcone-${randomUUID()}.unfinished`);
  const interrupts = catchInterrupts();
  try {
    writeFileSync(unfinished, text, { flush: true });
    if (existing) chmodSync(unfinished, existing.mode);
    renameSync(unfinished, target);
    return null;
  } catch (error) {
    rmSync(unfinished, { force: true });
    const state = existing ? 'The earlier file is unchanged.' : 'No file was created.';
    return `${describeFailure(file, error)} ${state} Free some space, or name another file.`;
  } finally {
    interrupts.release();
  }
}

/**
 * Adds the hash to a recording. A null field counts as absent there, so no version's reader reports
 * it as unknown.
 */
export function sealRecording(text: string): string {
  const json = text.trimEnd();
  return `${json.replace(/\n\}$/, `,\n  "sha256:${hashJson(json)}": null\n}`)}\n`;
}

/** A character has the same hash as its escape, because a shard escapes all but ASCII. */
export function hashJson(json: string): string {
  const text = json.replace(/\\u([\da-f]{4})|\\\\/g, (pair, code?: string) =>
    code === undefined ? pair : String.fromCharCode(Number.parseInt(code, 16)),
  );
  return createHash('sha256').update(text).digest('hex');
}

/** The last field of a shard or of a recording. */
const SEAL = /(?:,"sha256":"([\da-f]{64})"|,\n {2}"sha256:([\da-f]{64})": null)(\n?\})\n$/;

/** An output was one string, so it is smaller than this. */
const MAX_OUTPUT_BYTES = 500_000_000;

function isUnchangedOutput(file: string, size: number): boolean {
  const text = size < MAX_OUTPUT_BYTES ? readFileSync(file, 'utf8') : '';
  const seal = SEAL.exec(text);
  return seal !== null && (seal[1] ?? seal[2]) === hashJson(text.slice(0, seal.index) + seal[3]);
}

/** A symbolic link stays, and its target is written, even if that does not exist yet. */
function followLinks(file: string): string {
  if (!lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink()) return file;
  return followLinks(resolve(realpathSync(dirname(file)), readlinkSync(file)));
}

function describeFailure(file: string, error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return `${printable(file)} cannot be written (${code ?? message}).`;
}
