/** Reader of spans. */
import { err, type Result } from '../../base/result.ts';
import type { ReportProgress, Source, TextFile } from '../source.ts';

export interface SpanFile extends TextFile {
  readonly format: 'otlp' | 'jaeger' | 'zipkin';
}

export function readSpans(_files: readonly SpanFile[], _report: ReportProgress): Result<Source> {
  return err('This format cannot be read yet.');
}
