/** Validation of the files that a caller passes to `judge` and `convert`. */
import { quoted } from '../sim-core/base/text/quoted.ts';
import { toInputFile } from '../sim-core/formats/imports/given.ts';
import { findCandidate } from '../sim-core/sketches/files/candidate.ts';
import { readSketchFile, type SketchFile } from '../sim-core/sketches/files/read.ts';
import type { ImportOptions, InputFile } from '../sim-core/formats/imports/source.ts';
import type { FileContent, NamedFile } from './files.ts';
import { InputError, unwrap } from './input-error.ts';

export const MAX_STEPS = 1_000_000_000;

export function toInputFiles(given: FileContent | readonly NamedFile[]): InputFile[] {
  const files = Array.isArray(given) ? given : [{ name: 'input', content: given }];
  return files.map((file: Partial<Record<keyof NamedFile, unknown>> | null) => {
    const { name, content } = file ?? {};
    const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
    if (typeof name === 'string' && bytes instanceof Uint8Array) return toInputFile(name, bytes);
    const forms = 'text, a Uint8Array, or a list of {name, content}';
    throw new InputError(`Files should be ${forms}, not ${quoted(given)}.`);
  });
}

/** Returns null unless the files are one sketch. */
export function findSketch(files: readonly InputFile[], options: ImportOptions): SketchFile | null {
  const candidate = findCandidate(files, options);
  const sketch = candidate && readSketchFile(candidate);
  return sketch && unwrap(sketch);
}
