/** Errors with the codes that Node gives them, and checks of arguments. */

export type Callback = (...args: unknown[]) => unknown;

export function createError(code: string, message: string, Kind: ErrorConstructor = Error): Error {
  return Object.assign(new Kind(message), { code });
}

export function createTypeError(name: string, expected: string, value: unknown): Error {
  const received = value === undefined || value === null ? String(value) : `type ${typeof value}`;
  const message = `The "${name}" argument must be ${expected}. Received ${received}`;
  return createError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export function createAbortError(cause?: unknown): Error {
  const error = new Error('The operation was aborted', cause === undefined ? {} : { cause });
  return Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' });
}

export function checkFunction(value: unknown, name: string): asserts value is Callback {
  if (typeof value !== 'function') throw createTypeError(name, 'of type function', value);
}

export function isFunction(value: unknown): value is Callback {
  return typeof value === 'function';
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
