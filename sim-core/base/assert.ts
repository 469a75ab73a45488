/**
 * Assertions. A broken invariant is a bug in Lightcone, so it throws and only the outermost
 * boundary catches it. For invalid user input, see `result.ts`.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw createError(message);
}

/** Ends an exhaustive switch. An unhandled case is a compile error. */
export function unreachable(value: never): never {
  throw createError(`no case for ${String(value)}`);
}

/** Returns null unless an assertion threw the error. A field outlasts a copy, unlike a class. */
export function getBrokenInvariant(error: unknown): string | null {
  return error instanceof Error && 'invariant' in error ? String(error.invariant) : null;
}

function createError(invariant: string): Error {
  return Object.assign(new Error(`Broken invariant: ${invariant}`), { invariant });
}
