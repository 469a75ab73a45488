/**
 * Assertions. A broken invariant is a bug in Lightcone, so it throws and only the outermost
 * boundary catches it. For invalid user input, see `result.ts`.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(`Broken invariant: ${message}`);
}

/** Ends an exhaustive switch. An unhandled case is a compile error. */
export function unreachable(value: never): never {
  throw new Error(`Broken invariant: no case for ${String(value)}`);
}
