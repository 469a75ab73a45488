/** Errors with the codes that Node gives them, and checks of arguments. */
import { host } from './host.ts';

export type Callback = (...args: unknown[]) => unknown;

export function createError(code: string, message: string, Kind: ErrorConstructor = Error): Error {
  return Object.assign(new Kind(message), { code });
}

export function createTypeError(name: string, expected: string, value: unknown): Error {
  const message = `The "${name}" argument must be ${expected}. Received ${describe(value)}`;
  return createError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export function createRangeError(name: string, expected: string, value: unknown): Error {
  const message = `The value of "${name}" is out of range. It must be ${expected}.`;
  return createError('ERR_OUT_OF_RANGE', `${message} Received ${String(value)}`, RangeError);
}

export function createMissingError(name: string): Error {
  return createError('ERR_MISSING_ARGS', `The "${name}" argument must be specified`, TypeError);
}

export function createAbortError(cause?: unknown): Error {
  const error = new Error('The operation was aborted', cause === undefined ? {} : { cause });
  return Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' });
}

export function checkFunction(value: unknown, name: string): asserts value is Callback {
  if (typeof value !== 'function') throw createTypeError(name, 'of type function', value);
}

export function checkNumber(value: unknown, name: string): asserts value is number {
  if (typeof value !== 'number') throw createTypeError(name, 'of type number', value);
}

export function checkRange(
  value: unknown,
  name: string,
  min: number,
  max = Infinity,
): asserts value is number {
  checkNumber(value, name);
  if (value >= min && value <= max) return;
  throw createRangeError(name, max === Infinity ? `>= ${min}` : `>= ${min} && <= ${max}`, value);
}

export function checkBoolean(value: unknown, name: string): asserts value is boolean {
  if (typeof value !== 'boolean') throw createTypeError(name, 'of type boolean', value);
}

export function checkOptions(value: unknown): void {
  if (!isObject(value) || Array.isArray(value))
    throw createTypeError('options', 'of type object', value);
}

/** Converts as Node's template literals do. Unlike `String`, it throws on a symbol. */
export function toText(value: unknown): string {
  if (typeof value === 'symbol') throw new TypeError('Cannot convert a Symbol value to a string');
  return String(value);
}

export function isFunction(value: unknown): value is Callback {
  return typeof value === 'function';
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function describe(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  if (isFunction(value)) return `function ${value.name}`;
  if (isObject(value)) return `an instance of ${value.constructor?.name ?? 'Object'}`;
  return `type ${typeof value} (${host.load('util').inspect(value)})`;
}
