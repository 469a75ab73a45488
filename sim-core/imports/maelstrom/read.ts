/** Reader of Maelstrom runs. */
import { err, type Result } from '../../base/result.ts';
import type { BinaryFile, ReportProgress, Source, TextFile } from '../source.ts';

export interface MaelstromFiles {
  readonly history: TextFile | null;
  readonly results: TextFile | null;
  readonly journals: readonly BinaryFile[];
}

export function readMaelstrom(_files: MaelstromFiles, _report: ReportProgress): Result<Source> {
  return err('This format cannot be read yet.');
}
