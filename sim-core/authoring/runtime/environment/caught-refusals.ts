/**
 * Errors that only Lightcone raises, such as for `Math.random` or a missing `URL`. Code that
 * catches one takes a branch that it never takes in production, so the error still fails the step.
 * Compiled code reports each error that leaves the block of a `try`.
 */
import { blameMachine, describeError, isBlamed, UsageError } from '../../program/errors.ts';
import { noteSubstitute } from '../../program/substitutes.ts';
import { FailedImportError, NodeModuleError, UncarriedError } from './failed-imports.ts';

/** The globals that Node and browsers both have. */
const UNIVERSAL = new RegExp(
  '^(?:URL\\w*|atob|btoa|Text..coder|Intl|Abort\\w+|Blob|File|FormData|Headers|Request|Response|' +
    '(?:Custom|Message)?Event|EventTarget|DOMException|\\w+Channel|\\w+Stream|WebAssembly|' +
    'WebSocket|clearTimeout|clearInterval|Atomics|Iterator)$',
);

const IMPORT_ERRORS = [FailedImportError, NodeModuleError, UncarriedError];

/** The first refusal of the current step or claim. */
export const caught = { refusal: null as Error | null };

/** A package may try an import, or a global that only some runtimes have. */
export function noteCaughtInStep(error: unknown, isPackage: boolean): void {
  if (!(error instanceof Error)) return;
  const isOwn = error instanceof UsageError || isBlamed(error) || findGlobal(error) !== '';
  if (!(isPackage ? isNeverReal(error) : isOwn)) return;
  caught.refusal ??= error;
  if (findGlobal(error) !== '') blameMachine(error);
}

/** As the files load, any code may try these. */
export function noteCaughtInLoad(error: unknown): void {
  if (!(error instanceof Error) || !isNeverReal(error)) return;
  const name = findGlobal(error);
  if (name !== '') blameMachine(error);
  const describe = (): string =>
    `The file catches an error that only Lightcone raises. ${describeError(error, '').error}`;
  noteSubstitute(name || 'catch', describe, true);
}

export function throwCaught(): void {
  if (caught.refusal !== null) throw caught.refusal;
}

function isNeverReal(error: Error): boolean {
  if (error instanceof UsageError) return !IMPORT_ERRORS.some((kind) => error instanceof kind);
  return UNIVERSAL.test(findGlobal(error));
}

/** Returns the name of the missing global, or the empty string. Only the message has it. */
function findGlobal(error: Error): string {
  if (!(error instanceof ReferenceError)) return '';
  return /^'?([\w$]+)'? is not defined/.exec(error.message)?.[1] ?? '';
}
