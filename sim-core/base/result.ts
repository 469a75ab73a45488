/**
 * The result of parsing user input, such as typed text, a link or a dropped file. Invalid input is
 * not a bug, so it is parsed at the boundary and does not throw. The error is a message for the
 * user, or the data to build one. A message may quote any text, so decisions read only the details.
 */
import { describeLine, locateLine } from './source-line.ts';

export type Result<T, E = string> =
  | { readonly ok: true; readonly value: T }
  | ({ readonly ok: false } & Problem<E> & ManualLink);

export interface ManualLink {
  /** The page of the manual that the message names, such as `guide/live`. `err` drops it. */
  readonly manual?: string | undefined;
}

/** docs/reference/api.md explains each code. */
export const ERROR_CODES = [
  'invalid-input',
  'missing-file',
  'syntax-error',
  'api-misuse',
  'exception',
  'sandbox-limit',
  'script-limit',
  'invalid-reply',
  'not-repeatable',
  'no-violation',
  'other-violation',
  'not-shrinkable',
  'live-limit',
] as const;

export type ErrorCode = (typeof ERROR_CODES)[number];

/** An error without a code is `invalid-input`. */
export interface Details<Code = ErrorCode> {
  readonly code?: Code | undefined;
  /** The line in the user's file, from 1. */
  readonly line?: number | undefined;
  /** Present if the line is in a file that a protocol imports. */
  readonly file?: string | undefined;
}

/** An error as plain data, which can leave a sandbox or a worker. */
export interface Problem<E = string> extends Details {
  readonly error: E;
}

export function ok<T>(value: T): Result<T, never> {
  return { ok: true, value };
}

/**
 * @param error the error message for the user, as a complete sentence
 * @param details to reword another error, pass that error
 */
export function err(error: string | Problem, details?: Details): { readonly ok: false } & Problem {
  return { ok: false, ...toProblem(error), ...getDetails(details) };
}

/** Names the place of an error, such as a file, and keeps its details. */
export function errIn(place: string, problem: Problem): { readonly ok: false } & Problem {
  return err(`In ${place}: ${problem.error}`, problem);
}

export function toProblem(from: string | Problem): Problem {
  return typeof from === 'string' ? { error: from } : { error: from.error, ...getDetails(from) };
}

/** Picks the code and the place of an error or a verdict. An unknown line, 0, is omitted. */
export function getDetails<Code>({ code, line, file }: Details<Code> = {}): {
  code?: Code;
  line?: number;
  file?: string;
} {
  return {
    ...(code ? { code } : {}),
    ...(line ? locateLine(line) : {}),
    ...(file ? { file } : {}),
  };
}

export function withLine(line: number, message: string, code?: ErrorCode): Problem {
  const error = line === 0 ? message : `${describeLine(line, 'Line')}: ${message}`;
  return toProblem({ error, code, line });
}

/** Carries a problem out of nested calls, to the function that returns it as a result. */
export class ProblemError extends Error {
  readonly result: Result<never>;

  constructor(message: string, details?: Details) {
    super(message);
    this.result = err(message, details);
  }
}
