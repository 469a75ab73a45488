/** Standard input as a short text, for the commands that take a link or a run file. */
import { readSync } from 'node:fs';
import { decodeFileText } from '../../sim-core/base/text/file-text.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { MAX_RUN_FILE_SIZE } from '../../sim-core/spec/run-file.ts';

/** A character takes at most three bytes, and so does a byte order mark. */
const MAX_BYTES = 3 * MAX_RUN_FILE_SIZE + 3;
const RETRY_MS = 10;

let cached: Result<string> | null = null;

/** A command may run twice (see `withScenarios` in main.ts), but a pipe can be read only once. */
export function readStandardInput(): Result<string> {
  cached ??= read();
  return cached;
}

function read(): Result<string> {
  const buffer = Buffer.alloc(MAX_BYTES + 1);
  let length = 0;
  for (;;) {
    const count = readChunk(buffer, length);
    if (!count.ok) return count;
    if (count.value === 0) break;
    length += count.value;
    if (length > MAX_BYTES) return err(`The input has more than ${MAX_RUN_FILE_SIZE} characters.`);
  }
  return decodeFileText(buffer.subarray(0, length));
}

/** Returns the number of bytes read, and 0 at the end. */
function readChunk(buffer: Buffer, offset: number): Result<number> {
  for (;;) {
    try {
      return ok(readSync(0, buffer, offset, buffer.length - offset, null));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Windows reports the end of a pipe as an error.
      if (code === 'EOF') return ok(0);
      if (code !== 'EAGAIN') return err(`The input cannot be read (${code}).`);
      // A non-blocking pipe has no data yet.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
    }
  }
}
