/** Errors for invalid input, as distinct from internal errors. */
import { quoted } from '../sim-core/base/quoted.ts';
import type { Result } from '../sim-core/base/result.ts';

/** Invalid input. The message is written for the user who supplied it. */
export class InputError extends Error {
  override readonly name = 'InputError';
}

export function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new InputError(result.error);
  return result.value;
}

/** Returns `count` if it is an integer from 1 to `max`, and throws otherwise. */
export function countOf(option: string, count: number, most: number): number {
  if (Number.isInteger(count) && count >= 1 && count <= most) return count;
  throw new InputError(
    `${option} should be a whole number from 1 to ${most}, not ${quoted(count)}.`,
  );
}
