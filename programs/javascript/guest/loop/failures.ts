/** Uncaught exceptions, unhandled rejections and exits, with the events of `process` for each. */
import { end, hasEnded, stop } from '../core/ending.ts';
import { createError, isObject } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { EventEmitter } from '../core/emitter.ts';

/** The object that `modules/process.ts` completes. */
export const processEvents: EventEmitter & { exitCode?: unknown } = new EventEmitter();

/** These globals must be absent, because packages that find them use them. */
const FOREIGN_GLOBAL = /^ReferenceError: (Deno|Bun|localStorage) is not def/;

const MAX_TEXT_LENGTH = 300;

let isExiting = false;

export function reportException(error: unknown, origin = 'uncaughtException'): void {
  if (hasEnded()) return;
  const foreign = FOREIGN_GLOBAL.exec(readStack(error))?.[1];
  if (foreign) return end('unsupported', foreign, readStack(error));
  try {
    processEvents.emit('uncaughtExceptionMonitor', error, origin);
    if (!processEvents.emit('uncaughtException', error, origin)) crash(error);
  } catch (thrown) {
    crash(thrown);
  }
}

export function reportRejection(reason: unknown, promise: Promise<unknown>): void {
  if (hasEnded()) return;
  if (processEvents.listenerCount('rejectionHandled') > 0)
    return end('unsupported', 'the event rejectionHandled', readStack(reason));
  try {
    if (processEvents.emit('unhandledRejection', reason, promise)) return;
  } catch (thrown) {
    return reportException(thrown);
  }
  if (readStack(reason) !== '') return reportException(reason, 'unhandledRejection');
  const message = `A promise was rejected with ${describe(reason)}, and nothing handled it.`;
  const error = createError('ERR_UNHANDLED_REJECTION', message);
  reportException(
    Object.assign(error, { name: 'UnhandledPromiseRejection' }),
    'unhandledRejection',
  );
}

export function exit(code?: unknown): never {
  if (code !== undefined) processEvents.exitCode = code;
  emitExit();
  return stop('crash', `exited with code ${Number(processEvents.exitCode ?? 0)}`);
}

function emitExit(): void {
  if (isExiting) return;
  isExiting = true;
  processEvents.emit('exit', Number(processEvents.exitCode ?? 0));
}

function crash(error: unknown): void {
  if (hasEnded()) return;
  const stack = readStack(error);
  processEvents.exitCode = 1;
  try {
    emitExit();
  } catch {
    // Node ignores this error too, and reports the first.
  }
  if (hasEnded()) return;
  host.write(2, `${stack === '' ? 'Uncaught ' : ''}${inspect(error, 80)}\n`);
  end('crash', `threw ${describe(error)}`, stack);
}

function describe(error: unknown): string {
  let text: string;
  try {
    text = error instanceof Error ? Error.prototype.toString.call(error) : inspect(error, Infinity);
  } catch {
    text = inspect(error, Infinity);
  }
  const line = text.replace(/\s*\n\s*/g, ' ').trim();
  return line.length > MAX_TEXT_LENGTH ? `${line.slice(0, MAX_TEXT_LENGTH)}…` : line;
}

/** A thrown value can run the program's code, and so throw again, whenever it is read. */
function inspect(value: unknown, breakLength: number): string {
  try {
    return host.load('util').inspect(value, { breakLength });
  } catch {
    return 'a value that cannot be printed';
  }
}

function readStack(error: unknown): string {
  try {
    return isObject(error) && 'stack' in error ? String(error.stack) : '';
  } catch {
    return '';
  }
}
