/** A browser's file as the input of a reader. Only a worker can read it synchronously. */
import type { InputFile } from '../../../sim-core/formats/imports/source.ts';

/** The worker's global scope, which the DOM types do not declare. */
const scope = globalThis as unknown as {
  readonly FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer };
};

export function toInputFile(file: File): InputFile {
  const read = (length: number): Uint8Array =>
    new Uint8Array(new scope.FileReaderSync().readAsArrayBuffer(file.slice(0, length)));
  return { name: file.name, size: file.size, read };
}
