/** Reader of histories. */
import { err, type Result } from '../../base/result.ts';
import type { ReportProgress, Source, TextFile } from '../source.ts';

export type HistorySyntax = 'edn' | 'json' | 'lines' | 'lightcone';

export function readHistory(
  _file: TextFile,
  _syntax: HistorySyntax,
  _report: ReportProgress,
): Result<Source> {
  return err('This format cannot be read yet.');
}
