/** `DOMException`, the error of Node's web APIs. */
import { isObject, toText } from '../core/errors.ts';
import { host } from '../core/host.ts';

/** The position of a name is its code. */
const NAMES = `- IndexSize - HierarchyRequest WrongDocument InvalidCharacter - NoModificationAllowed
  NotFound NotSupported InUseAttribute InvalidState Syntax InvalidModification Namespace
  InvalidAccess - TypeMismatch Security Network Abort URLMismatch QuotaExceeded Timeout
  InvalidNodeType DataClone`;

export class DOMException extends Error {
  readonly #name: string;

  constructor(message = '', options: string | { name?: string; cause?: unknown } = 'Error') {
    super(message, isObject(options) ? options : undefined);
    this.#name = toText(isObject(options) ? (options.name ?? 'Error') : options);
  }

  override get name(): string {
    return #name in this ? this.#name : 'DOMException';
  }

  get code(): number {
    const code = NAMES.split(/\s+/).findIndex((name) => `${name}Error` === this.#name);
    return Math.max(0, code);
  }
}

/** Adds constants such as `ABORT_ERR`, which only a program reads. */
export function completeDomException(): typeof DOMException {
  for (const [key, value] of Object.entries(host.getGlobal('DOMException')))
    for (const target of [DOMException, DOMException.prototype])
      Object.defineProperty(target, key, { value });
  return DOMException;
}
