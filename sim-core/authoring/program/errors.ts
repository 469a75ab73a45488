/** Errors in a user's protocol, and the source lines that they point to. */
import { formatAlternatives } from '../../base/text/format.ts';
import { nearest } from '../../base/text/nearest.ts';
import { withLine, type ErrorCode, type Problem } from '../../base/result.ts';
import { describeLine, getLineBase, isInPackage } from '../../base/source-line.ts';

/** A mistake in the use of the API. Its message says what happened and what to do. */
export class UsageError extends Error {
  /** The source line, or 0 if the stack trace has it. */
  readonly line: number;
  readonly code: ErrorCode;

  constructor(message: string, line = 0, code: ErrorCode = 'api-misuse') {
    super(message);
    this.line = line;
    this.code = code;
  }
}

/** @param fallbackLine used if the error has no line in the file */
export function describeError(error: unknown, file: string, fallbackLine = 0): Problem {
  const isUsage = error instanceof UsageError;
  const inner = (isUsage && error.line) || (listFrameLines(file, error)[0] ?? fallbackLine);
  // The user can change the call of a package, but not the package.
  const line = isInPackage(inner) ? findLine(file, error) || inner : inner;
  const origin = line === inner ? '' : ` This happens${inLine(inner)}.`;
  if (isUsage) return withLine(line, error.message + origin, error.code);
  // Packages such as zod throw messages of many lines.
  const thrown = describeThrown(error);
  const message = SCRIPT_LINES.has(file) ? thrown.replace(/\s*\n\s*/g, ' ') : thrown;
  return withLine(line, message + origin + adviseOnGlobal(error, message), 'exception');
}

const MACHINE_ERRORS = new WeakSet<object>();

/** Notes that an application's code threw the error, so an unknown name is probably a global. */
export function blameMachine(error: unknown): unknown {
  if (error instanceof Error) MACHINE_ERRORS.add(error);
  return error;
}

export function isBlamed(error: Error): boolean {
  return MACHINE_ERRORS.has(error);
}

function adviseOnGlobal(error: unknown, message: string): string {
  if (HOST_GLOBAL.test(message)) return ` A protocol has no browser. Set ${SUBSTITUTE}`;
  const isMissing = /^ReferenceError: \S+ is not defined/.test(message);
  return isMissing && MACHINE_ERRORS.has(Object(error))
    ? ` If it is a global, set ${SUBSTITUTE}`
    : '';
}

const HOST_NAMES =
  'window|document|navigator|location|indexedDB|Intl|Audio\\w*|Blob|File|FormData|WebSocket|' +
  'Worker|Notification|Text..coder|atob|btoa|\\w+Storage|Abort\\w+|URL\\w*|\\w+AnimationFrame';
const HOST_GLOBAL = new RegExp(`^ReferenceError: '?(?:${HOST_NAMES})\\b`);
const SUBSTITUTE = 'a substitute on globalThis, in a file that you import first.';

/** Returns " in line 8", or nothing if the line is unknown. */
export function inLine(line: number): string {
  return line === 0 ? '' : ` in ${describeLine(line)}`;
}

/** Returns the innermost line of the user's own code in the error's stack trace, or 0. */
export function findLine(file: string, error?: unknown): number {
  return listFrameLines(file, error ?? new Error()).find((line) => !isInPackage(line)) ?? 0;
}

/** The origins of a script's lines, in order: a file or '', and the steps between its lines. */
export type LineOrigins = readonly (readonly [file: string, steps: readonly number[]])[];

/** Returns the source line (`base/source-line.ts`) for each line of a script, from index 1. */
export function listLines(origins: LineOrigins): number[] {
  const lines = [0];
  for (const [file, steps] of origins) {
    let line = file === '' ? 0 : getLineBase(file);
    for (const step of steps) lines.push((line += step));
  }
  return lines;
}

/** The lines of each script that has several files. Its name is a hash of its source. */
export const SCRIPT_LINES: Map<string, readonly number[]> = new Map();

function listFrameLines(file: string, error: unknown): number[] {
  if (file === '') return [];
  const lines = SCRIPT_LINES.get(file);
  const frames = listFrames(error).filter((frame) => frame.file === file);
  return frames.map(({ line }) => (lines ? (lines[line] ?? 0) : line)).filter((line) => line > 0);
}

/** Returns the file that called the caller of this function. */
export function findCallingFile(): string {
  return listFrames(new Error())[2]?.file ?? '';
}

/** Suggests the nearest name, or else lists the names. */
export function suggestName(written: string, names: readonly string[]): string {
  const near = nearest(written, names);
  if (near !== null) return `Did you mean “${near}”?`;
  if (names.length === 0) return 'There are none.';
  return `Use ${formatAlternatives(names.map((name) => `“${name}”`))}.`;
}

const MAX_MESSAGE_LENGTH = 300;

function describeThrown(error: unknown): string {
  // QuickJS throws null if it has no memory left for an error.
  if (error === null) return 'The code threw null, or ran out of memory.';
  const isPlain = error instanceof Error || typeof error !== 'object';
  const text = isPlain ? String(error) : 'The code threw an object that is not an Error';
  return text.slice(0, MAX_MESSAGE_LENGTH).replace(/(?<![.?!])$/, '.');
}

/** A frame is `at name (file:line:column)` or `at file:line:column`, or `name@file:line:column`. */
const FRAME = /^(?:\s*at (?:async )?(?:[^(]* \()?|[^@\s]*@)(.+?):(\d+)(?::\d+)?\)?$/;

function listFrames(error: unknown): { readonly file: string; readonly line: number }[] {
  if (!(error instanceof Error)) return [];
  // V8 starts the stack with the message, whose lines may look like frames.
  const stack = (error.stack ?? '').replace(`: ${error.message}\n`, '\n');
  return stack.split('\n').flatMap((text) => {
    const [, file, line] = FRAME.exec(text) ?? [];
    return file === undefined ? [] : [{ file, line: Number(line) }];
  });
}
