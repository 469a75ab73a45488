/**
 * The result of parsing user input, such as typed text, a link or a dropped file. Invalid input is
 * not a bug, so it is parsed at the boundary and does not throw. The error is a message for the
 * user, or the data to build one.
 */
export type Result<T, E = string> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: E };

export function ok<T>(value: T): Result<T, never> {
  return { ok: true, value };
}

/** @param error the error message for the user, as a complete sentence */
export function err(error: string): { readonly ok: false; readonly error: string } {
  return { ok: false, error };
}
