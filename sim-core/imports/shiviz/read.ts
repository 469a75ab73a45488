/** Reader of ShiViz logs. */
import { err, type Result } from '../../base/result.ts';
import type { ReportProgress, Source, TextFile } from '../source.ts';

export function readShiviz(_files: readonly TextFile[], _report: ReportProgress): Result<Source> {
  return err('This format cannot be read yet.');
}
