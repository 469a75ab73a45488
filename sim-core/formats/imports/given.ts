/** Files and options as the terminal and the library receive them. */
import { isObject } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import type { ImportOptions, InputFile } from './source.ts';

export function toInputFile(name: string, bytes: Uint8Array): InputFile {
  return { name, size: bytes.length, read: (length) => bytes.subarray(0, length) };
}

/** An object has the initial values by key. Any other value is the initial value of every key. */
export function toInitialOptions(initial: Json | undefined): ImportOptions {
  if (initial === undefined) return {};
  return isObject(initial) ? { initialByKey: initial } : { initial };
}
