/** Sketch files for `open`, `convert` and `judge`. Their readers load only if a file may be one. */
import { ok, type Result } from '../../sim-core/base/result.ts';
import { findCandidate } from '../../sim-core/sketches/files/candidate.ts';
import type { SketchFile } from '../../sim-core/sketches/files/read.ts';
import type { ImportOptions, InputFile } from '../../sim-core/formats/imports/source.ts';
import { catchReadError } from './input-files.ts';

/** The value is null unless the files are one sketch. */
export async function findSketch(
  files: readonly InputFile[],
  options: ImportOptions,
): Promise<Result<SketchFile | null>> {
  const candidate = catchReadError(() => ok(findCandidate(files, options)));
  if (!candidate.ok) return candidate;
  if (candidate.value === null) return ok(null);
  const { readSketchFile } = await import('../../sim-core/sketches/files/read.ts');
  return readSketchFile(candidate.value) ?? ok(null);
}
