/** Errors for invalid input, as distinct from internal errors. */
import { quoted } from '../sim-core/base/text/quoted.ts';
import type { Details, ErrorCode, Result } from '../sim-core/base/result.ts';

/** Invalid input. The message is written for the user who supplied it. */
export class InputError extends Error {
  override readonly name = 'InputError';
  readonly code: ErrorCode;
  /** The line of the mistake in a protocol or a file, from 1. */
  readonly line: number | undefined;
  /** The file of that line, if the protocol imports it. */
  readonly file: string | undefined;

  constructor(message?: string, options: Details & { readonly cause?: unknown } = {}) {
    super(message, options);
    this.code = options.code ?? 'invalid-input';
    this.line = options.line;
    this.file = options.file;
  }
}

export function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new InputError(result.error, result);
  return result.value;
}

/** Returns `count` if it is an integer from 1 to `max`, and throws otherwise. */
export function validateCount(option: string, count: number, max: number): number {
  if (Number.isInteger(count) && count >= 1 && count <= max) return count;
  throw new InputError(
    `${option} should be a whole number from 1 to ${max}, not ${quoted(count)}.`,
  );
}
